description: 'R2: the member key expires shortly after the lock, as in etcd v2'
phases:
  - {at: 0s, lock: {holder: pg1, revision: 10}, keys: {pg1: {role: primary, state: running}, pg2: {role: replica, state: running}}, answers: {pg1: {role: primary, state: running}},
     expect: {route: open pg1}}
  - {at: 30s, lock: none, answers: {pg1: timeout}, expect: {route: hold, cut: []}}
  - {at: 30.01s, keys: {pg1: gone}, expect: {cut: [pg1]}}
