description: 'R2: in a paused cluster no replica stops following, whatever expires'
phases:
  - {at: 0s, lock: {holder: pg1, revision: 10}, config: {pause: true}, keys: {pg1: {role: primary, state: running}, pg2: {role: replica, state: running}}, answers: {pg1: {role: primary, state: running}},
     expect: {route: open pg1}}
  - {at: 30s, lock: none, keys: {pg1: gone}, answers: {pg1: refused}, expect: {route: open pg1, cut: []}}
  - {at: 60s, expect: {route: open pg1, cut: []}}
