description: 'R14: a request shows that a replica is hung. Its annotation stays, but it gets no reads until it responds'
store: kubernetes
phases:
  - {at: 0s, lock: {holder: pg1, revision: 10}, position: 1000, answers: {pg1: {role: primary, xlog: {location: 1000}}, pg2: {role: replica, replication_state: streaming, xlog: {replayed_location: 1000}}},
     keys: {pg1: {role: primary, state: running}, pg2: {role: replica, state: running, xlog_location: 1000}},
     pods: {pg1: {ip: 127.0.1.1}, pg2: {ip: 127.0.1.2}}, expect: {select: {replica: [pg2]}}}
  - {at: 5s, position: 9000, connections: {pg2: silent}, pods: {pg2: {ip: 127.0.1.2, fault: NotReady}}, expect: {select: {replica: [pg2]}}}
  - {at: 45s, expect: {select: {replica: [pg1]}}}
  - {at: 90s, expect: {select: {replica: [pg1]}}}
  - {at: 91s, connections: {pg2: accepted}, answers: {pg2: {role: replica, replication_state: streaming, xlog: {replayed_location: 9000}}},
     keys: {pg2: {role: replica, state: running, xlog_location: 9000}}}
  - {at: 99s, expect: {select: {replica: [pg2]}}}
