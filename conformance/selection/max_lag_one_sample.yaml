description: One member key above the limit moves no reads. A second sample decides, or the lack of one
phases:
  - at: 0s
    lock: {holder: pg1, revision: 10}
    position: 1000000
    keys:
      pg2: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 1000000, replay_lsn: 1000000, replication_state: streaming}
      pg3: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 1000000, replay_lsn: 1000000, replication_state: streaming}
      pg4: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 1000000, replay_lsn: 1000000, replication_state: streaming}
    answers:
      pg1: {role: primary, timeline: 1, xlog: {location: 1000000}}
    expect: {select: {replica max_lag=1MB: [pg2, pg3, pg4]}}
  - at: 10s
    keys:
      pg2: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 9000000, replay_lsn: 5000000, replication_state: streaming}
      pg3: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 9000000, replay_lsn: 5000000, replication_state: streaming}
      pg4: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 9000000, replay_lsn: 5000000, replication_state: streaming}
    expect: {select: {replica max_lag=1MB: [pg2, pg3, pg4]}}
  - at: 12s
    answers:
      pg2: {role: replica, timeline: 1, xlog: {received_location: 9000000, replayed_location: 9000000}, replication_state: streaming}
      pg3: {role: replica, timeline: 1, xlog: {received_location: 9000000, replayed_location: 5000000}, replication_state: streaming}
    expect: {select: {replica max_lag=1MB: [pg2, pg4]}}
  - at: 17s
    expect: {select: {replica max_lag=1MB: [pg2]}}
