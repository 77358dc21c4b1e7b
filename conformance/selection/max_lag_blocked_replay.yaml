description: Before Patroni 4.1, only the REST API shows that a replay has stopped
phases:
  - at: 0s
    lock: {holder: pg1, revision: 10}
    position: 1000000
    keys:
      pg2: {role: replica, state: running, version: 3.3.11, timeline: 1, xlog_location: 1000000, replication_state: streaming}
    answers:
      pg1: {role: primary, timeline: 1, xlog: {location: 1000000}}
      pg2: {role: replica, timeline: 1, xlog: {received_location: 1000000, replayed_location: 1000000}, replication_state: streaming}
    expect: {select: {replica max_lag=1MB: [pg2]}}
  - at: 10s
    position: 9000000
    keys:
      pg2: {role: replica, state: running, version: 3.3.11, timeline: 1, xlog_location: 9000000, replication_state: streaming}
  - at: 17s
    expect: {select: {replica max_lag=1MB: [pg1], replica: [pg2]}}
  - at: 30s
    answers:
      pg2: {role: replica, timeline: 1, xlog: {received_location: 9000000, replayed_location: 9000000}, replication_state: streaming}
    expect: {select: {replica max_lag=1MB: [pg2]}}
