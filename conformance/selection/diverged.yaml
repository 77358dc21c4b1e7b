description: After a restore, a replica stays excluded when the primary passes it, and when it tries to stream
phases:
  - at: 0s
    lock: {holder: pg1, revision: 10}
    position: 9000000
    keys:
      pg2: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 9000000, replay_lsn: 9000000, replication_state: streaming}
    answers:
      pg1: {role: primary, timeline: 1, xlog: {location: 9000000}}
    expect: {select: {replica: [pg2]}}
  - at: 10s
    position: 1000000
    keys:
      pg2: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 9000000, replay_lsn: 9000000}
    answers:
      pg1: {role: primary, timeline: 2, xlog: {location: 1000000}}
    expect: {select: {replica: [pg1], replica max_lag=1MB: [pg1], any: [pg1]}}
  - at: 20s
    position: 10000000
    keys:
      pg2: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 9000000, replay_lsn: 9000000, replication_state: streaming}
    answers:
      pg1: {role: primary, timeline: 2, xlog: {location: 10000000}}
    expect: {select: {replica: [pg1]}}
  - at: 30s
    keys:
      pg2: {role: replica, state: running, version: 4.1.5, timeline: 2, xlog_location: 10000000, replay_lsn: 10000000, replication_state: streaming}
    expect: {select: {replica: [pg2]}}
