description: A replica that has only published an outdated timeline gets reads again, even in an idle cluster
phases:
  - at: 0s
    lock: {holder: pg1, revision: 10}
    position: 1000100
    history: [[1, 1000000, no recovery target specified]]
    keys:
      pg2: {role: replica, state: running, timeline: 1, xlog_location: 1000100}
    answers:
      pg1: {role: primary, timeline: 2, xlog: {location: 1000100}}
    expect: {select: {replica: [pg1]}}
  - at: 10s
    keys:
      pg2: {role: replica, state: running, timeline: 2, xlog_location: 1000100}
    expect: {select: {replica: [pg2]}}
