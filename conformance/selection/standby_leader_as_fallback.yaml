description: Without a replica, reads go to the standby leader while its replay is within their limit
phases:
  - at: 0s
    lock: {holder: pg1, revision: 10}
    config: {standby_cluster: {host: elsewhere}}
    position: 1000000
    keys:
      pg1: {role: standby_leader, state: running, version: 4.1.5, timeline: 1, xlog_location: 1000000, replay_lsn: 1000000, replication_state: streaming}
      pg2: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 1000000, replay_lsn: 1000000, replication_state: streaming}
    expect: {select: {replica: [pg2], replica max_lag=1MB: [pg2]}}
  - at: 10s
    keys: {pg2: gone}
    expect: {select: {replica: [pg1], replica max_lag=1MB: [pg1], replica or_primary=false: []}}
  - at: 20s
    position: 9000000
    keys:
      pg1: {role: standby_leader, state: running, version: 4.1.5, timeline: 1, xlog_location: 9000000, replay_lsn: 1000000, replication_state: streaming}
  - at: 30s
    expect: {select: {replica: [pg1], replica max_lag=1MB: [], standby_leader max_lag=1MB: []}}
  - at: 40s
    keys:
      pg1: {role: standby_leader, state: running, version: 4.1.5, timeline: 1, xlog_location: 9000000, replay_lsn: 9000000, replication_state: in archive recovery}
    expect: {select: {replica max_lag=1MB: [pg1], standby_leader: [pg1], any: [pg1]}}
