# Patroni 1.0 to 2.0
scope: $scope
name: $name
restapi:
  listen: 127.0.0.1:$rest_port
  connect_address: 127.0.0.1:$rest_port
  authentication:
    username: admin
    password: s3cret
$restapi_extra
etcd:
  host: $etcd_address
bootstrap:
  dcs:
    ttl: 10
    loop_wait: 1
    retry_timeout: 3
    maximum_lag_on_failover: 1048576
    postgresql:
      use_pg_rewind: false
      use_slots: true
      parameters:
        max_connections: 50
        $keep
        wal_level: logical  # hot_standby, the default of 1.1, is what 9.6 calls replica: always a pending restart
  initdb:
  - encoding: UTF8
  - locale: C
  users:  # 1.0 fails without
    admin:
      password: admin
      options:
      - createrole
  pg_hba:
  - local all all trust
  - host replication all 127.0.0.1/32 md5
  - host all all 127.0.0.1/32 md5
postgresql:
  listen: 127.0.0.1:$postgres_port
  connect_address: 127.0.0.1:$postgres_port
  bin_dir: $bin_dir
  data_dir: $data_dir
  pgpass: $folder/$name.pgpass
  authentication:
    replication:
      username: replicator
      password: rep-pass
    superuser:
      username: postgres
      password: super-pass
  parameters:
    unix_socket_directories: $folder
    dynamic_shared_memory_type: mmap
    fsync: 'off'
    shared_buffers: 8MB
    wal_retrieve_retry_interval: 100ms
