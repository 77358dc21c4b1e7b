description: A replica that is too far behind does not match, nor one whose replayed position is unknown
phases:
  - at: 0s
    lock: {holder: pg1, revision: 10}
    position: 1000000
    keys:
      pg2: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 1000000, replay_lsn: 1000000, replication_state: streaming}
      pg3: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 400000, replay_lsn: 400000, replication_state: streaming}
      pg4: {role: replica, state: running, version: 3.3.11, timeline: 1, xlog_location: 1000000, replication_state: streaming}
    answers:
      pg1: {role: primary, timeline: 1, xlog: {location: 1000000}}
    expect: {select: {replica max_lag=100kB: [pg2], replica max_lag=1MB: [pg2, pg3], replica: [pg2, pg3, pg4]}}
