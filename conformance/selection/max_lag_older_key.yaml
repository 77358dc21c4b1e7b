description: WAL that the leader has written since the last HA loop of a replica is no lag
phases:
  - at: 0s
    lock: {holder: pg1, revision: 10}
    position: 1000000
    keys:
      pg2: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 1000000, replay_lsn: 1000000, replication_state: streaming}
      pg3: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 1000000, replay_lsn: 1000000, replication_state: streaming}
    answers:
      pg1: {role: primary, timeline: 1, xlog: {location: 1000000}}
    expect: {select: {replica max_lag=1MB: [pg2, pg3]}}
  - at: 1s
    position: 9000000
    expect: {select: {replica max_lag=1MB: [pg2, pg3]}}
  - at: 10s
    keys:
      pg2: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 9000000, replay_lsn: 9000000, replication_state: streaming}
  # pg3 does not respond, so the client waits 5 s for its second sample.
  - at: 18s
    expect: {select: {replica max_lag=1MB: [pg2]}}
