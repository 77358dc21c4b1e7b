description: Reads continue without a primary and during a change of timeline, even ahead of the published position
phases:
  - at: 0s
    lock: {holder: pg1, revision: 10}
    position: 1000000
    keys:
      pg2: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 1000000, replay_lsn: 1000000, replication_state: streaming}
      pg3: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 1000000, replay_lsn: 1000000, replication_state: streaming}
    answers:
      pg1: {role: primary, timeline: 1, xlog: {location: 1000000}}
    expect: {select: {replica: [pg2, pg3]}}
  - at: 10s
    lock: none
    keys:
      pg1: gone
      pg2: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 2000000, replay_lsn: 2000000, replication_state: streaming}
      pg3: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 2000000, replay_lsn: 2000000}
    answers:
      pg1: refused
    expect: {select: {replica max_lag=1MB: [pg2, pg3]}}
  - at: 11s
    lock: {holder: pg2, revision: 30}
    answers:
      pg2: {role: primary, timeline: 2, xlog: {location: 2000100}}
    expect: {select: {replica max_lag=1MB: [pg3]}}
  - at: 21s
    keys:
      pg3: {role: replica, state: running, version: 4.1.5, timeline: 2, xlog_location: 2000100, replay_lsn: 2000100, replication_state: streaming}
    expect: {select: {replica max_lag=1MB: [pg3]}}
