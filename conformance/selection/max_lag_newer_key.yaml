description: A member key without the replayed position does not readmit a replica whose replay is behind
phases:
  - at: 0s
    lock: {holder: pg1, revision: 10}
    position: 1000000
    keys:
      pg2: {role: replica, state: running, xlog_location: 1000000}
    answers:
      pg1: {role: primary}
      pg2: {role: replica, xlog: {received_location: 9000000, replayed_location: 1000000}}
    expect: {select: {replica max_lag=1MB: [pg1]}}
  - at: 2s
    keys:
      pg2: {role: replica, state: running, xlog_location: 9000000}
    expect: {select: {replica max_lag=1MB: [pg1]}}
