description: 'zookeeper: a member that releases the lock loses its own node for a moment'
store: zookeeper
phases:
  - {at: 0s, lock: {holder: pg1, revision: 10}, answers: {pg1: {role: primary, state: running}, pg2: {role: replica, state: running}},
     expect: {route: open pg1}}
  - {at: 5s, lock: none, keys: {pg1: gone}, answers: {pg1: {role: primary, state: stopping}},
     expect: {route: hold, cut: [pg1]}}
  - {at: 5.2s, lock: {holder: pg2, revision: 30}, answers: {pg2: {role: primary, state: running}},
     expect: {route: open pg2}}
