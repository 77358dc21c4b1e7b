description: 'R2: in failsafe mode the keys of a working primary expire too; a Patroni that refuses connections is not working'
phases:
  - {at: 0s, lock: {holder: pg1, revision: 10}, config: {failsafe_mode: true}, keys: {pg1: {role: primary, state: running}, pg2: {role: replica, state: running}}, answers: {pg1: {role: primary, state: running}},
     expect: {route: open pg1}}
  - {at: 30s, lock: none, keys: {pg1: gone}, answers: {pg1: refused}, expect: {route: hold, cut: [pg1]}}
