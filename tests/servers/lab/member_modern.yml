scope: $scope
name: $name
restapi:
  listen: $rest_address
  connect_address: $rest_address
$authentication
$restapi_extra
$store
bootstrap:
  dcs:
    ttl: 20  # the minimum since 3.2
    loop_wait: 1
    retry_timeout: 3
$dcs_extra
    postgresql:
      use_pg_rewind: true
      use_slots: true
      parameters:
        max_connections: 50
  initdb:
  - encoding: UTF8
  - locale: C
  - wal-segsize: '1'
  - no-sync
  - data-checksums
  - auth-host: md5
  - auth-local: trust
postgresql:
  listen: $postgres_address
  connect_address: $postgres_address
  bin_dir: $bin_dir
  data_dir: $data_dir
  pgpass: $folder/$name.pgpass
  use_unix_socket: true
  basebackup:
  - checkpoint: fast
  - no-sync
  authentication:
    superuser:
      username: postgres
      password: super-pass
    replication:
      username: replicator
      password: rep-pass
    rewind:
      username: rewind_user
      password: rewind-pass
  pg_hba:
  - local all all trust
  - local replication all trust
  - host replication replicator all md5
  - host all all all md5
  parameters:
    unix_socket_directories: $folder
    dynamic_shared_memory_type: mmap  # nothing is left in /dev/shm after kill -9
    fsync: 'off'
    shared_buffers: 8MB
    min_wal_size: 2MB
    max_wal_size: 16MB
    wal_keep_size: 128MB
    autovacuum: 'off'
    wal_retrieve_retry_interval: 100ms  # the default costs 5 s when a slot is late
