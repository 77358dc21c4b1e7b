description: Patroni 0.90 does not publish its loop_wait, so a replay stands still after 10 s
phases:
  - at: 0s
    lock: {holder: pg1, revision: 10}
    position: 1000
    keys:
      pg2: {role: replica, state: running, xlog_location: 1000}
      pg3: {role: replica, state: running, xlog_location: 1000}
    answers:
      pg1: {role: master, xlog: {location: 1000}, patroni: {version: '0.90'}}
      pg2: {role: replica, xlog: {received_location: 1000, replayed_location: 1000}, patroni: {version: '0.90'}}
      pg3: {role: replica, xlog: {received_location: 1000, replayed_location: 1000}, patroni: {version: '0.90'}}
    expect: {select: {replica: [pg2, pg3]}}
  - at: 10s
    position: 2000
    keys:
      pg2: {role: replica, state: running, xlog_location: 2000}
    answers:
      pg2: {role: replica, xlog: {received_location: 2000, replayed_location: 2000}, patroni: {version: '0.90'}}
      pg3: {role: replica, xlog: {received_location: 2000, replayed_location: 1000}, patroni: {version: '0.90'}}
  - at: 19s
    expect: {select: {replica: [pg2, pg3]}}
  - at: 28s
    expect: {select: {replica: [pg2]}}
