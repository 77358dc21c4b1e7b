description: 'R14: a replica whose pod was deleted while the API server was away gets no reads'
store: kubernetes
phases:
  - {at: 0s, lock: {holder: pg1, revision: 10}, answers: {pg1: timeout, pg2: timeout},
     keys: {pg1: {role: primary, state: running, host: 127.0.1.1}, pg2: {role: replica, state: running, host: 127.0.1.2}},
     pods: {pg1: {ip: 127.0.1.1}, pg2: {ip: 127.0.1.2}}, expect: {route: open pg1, select: {replica: [pg2]}}}
  - {at: 5s, store: lost, answers: {pg1: {role: primary}, pg2: {role: replica}}}
  - {at: 8s, store: back, keys: {pg2: gone}, expect: {route: open pg1, select: {replica or_primary=false: []}}}
