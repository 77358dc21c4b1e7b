description: A replica that reports a stream, but receives nothing, comes last after two HA loops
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
  - at: 100s
    position: 1000100
    keys:
      pg2: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 1000100, replay_lsn: 1000100, replication_state: streaming}
  - at: 119s
    expect: {select: {replica: [pg2, pg3]}}
  - at: 124s
    expect: {select: {replica: [pg2]}}
  - at: 130s
    keys:
      pg3: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 1000100, replay_lsn: 1000100, replication_state: streaming}
    expect: {select: {replica: [pg2, pg3]}}
