description: The history tells a diverged replica from one that has not reached the new timeline
phases:
  - at: 0s
    lock: {holder: pg1, revision: 10}
    position: 9000000
    history: [[1, 2000000, no recovery target specified]]
    keys:
      pg2: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 3000000, replay_lsn: 3000000}
      pg3: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 1000000, replay_lsn: 1000000}
    answers:
      pg1: {role: primary, timeline: 2, xlog: {location: 9000000}}
    expect: {select: {replica: [pg3]}}
