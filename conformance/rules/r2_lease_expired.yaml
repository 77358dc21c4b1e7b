description: 'R2: the lock and the member key expire together; the replicas stop following, so sessions are closed immediately'
phases:
  - {at: 0s, lock: {holder: pg1, revision: 10}, keys: {pg1: {role: primary, state: running}, pg2: {role: replica, state: running}}, answers: {pg1: {role: primary, state: running}},
     expect: {route: open pg1}}
  - {at: 30s, lock: none, keys: {pg1: gone}, answers: {pg1: timeout}, expect: {route: hold, cut: [pg1]}}
