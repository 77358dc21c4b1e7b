description: A key that a hung DCS leaves unchanged does not exclude a replica that responds without a lag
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
    answers:
      pg1: {role: primary, timeline: 1, xlog: {location: 9000000}}
      pg2: {role: replica, timeline: 1, replication_state: streaming, xlog: {received_location: 9000000, replayed_location: 9000000}}
      pg3: {role: replica, timeline: 1, replication_state: streaming, xlog: {received_location: 9000000, replayed_location: 9000000}}
  - at: 15s
    expect: {select: {replica max_lag=1MB: [pg2, pg3]}}
  - at: 16s
    expect: {select: {replica max_lag=1MB: [pg2, pg3]}}
  - at: 19s
    expect: {select: {replica max_lag=1MB: [pg2, pg3]}}
