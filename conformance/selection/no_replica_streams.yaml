description: If no member key shows a stream, only the response of a replica shows that it has none
phases:
  - at: 0s
    lock: {holder: pg1, revision: 10}
    position: 1000
    keys:
      pg2: {role: replica, state: running, version: 3.3.11, timeline: 1, xlog_location: 1000}
    answers:
      pg1: {role: primary, timeline: 1, xlog: {location: 1000}}
      pg2: {role: replica, server_version: 150000, timeline: 1, xlog: {received_location: 1000, replayed_location: 1000}}
    expect: {select: {replica or_primary=false max_lag=1MB: [pg2]}}
  - at: 1s
    expect: {select: {replica: [pg1], replica max_lag=1MB: [pg1], replica or_primary=false: [pg2]}}
  - at: 10s
    keys:
      pg2: {role: replica, state: running, version: 3.3.11, timeline: 1, xlog_location: 1000, replication_state: streaming}
    expect: {select: {replica: [pg2]}}
