# Patroni 0.90 has one flat file
ttl: 10
loop_wait: 1
scope: $scope
restapi:
  listen: 127.0.0.1:$rest_port
  connect_address: 127.0.0.1:$rest_port
  auth: 'admin:s3cret'
$restapi_extra
etcd:
  scope: $scope
  ttl: 10
  host: $etcd_address
postgresql:
  name: $name
  scope: $scope
  listen: 127.0.0.1:$postgres_port
  connect_address: 127.0.0.1:$postgres_port
  data_dir: $data_dir
  maximum_lag_on_failover: 1048576
  use_slots: true
  pgpass: $folder/$name.pgpass
  initdb:
  - encoding: UTF8
  - locale: C
  pg_hba:
  - host replication all 127.0.0.1/32 md5
  - host all all 127.0.0.1/32 md5
  - local all all trust
  replication:
    username: replicator
    password: rep-pass
    network: 127.0.0.1/32
  superuser:
    username: postgres
    password: super-pass
  admin:
    username: admin
    password: admin
  recovery_conf: {}
  parameters:
    archive_mode: 'off'
    wal_level: hot_standby
    max_wal_senders: 5
    wal_keep_segments: 8
    max_replication_slots: 5
    hot_standby: 'on'
    unix_socket_directories: $folder
    dynamic_shared_memory_type: mmap
    fsync: 'off'
    shared_buffers: 8MB
    wal_retrieve_retry_interval: 100ms
