description: 'R16: writes continue in failsafe mode'
store: kubernetes
phases:
  - {at: 0s, config: {failsafe_mode: true}, lock: {holder: pg1, revision: 10}, answers: {pg1: timeout, pg2: timeout},
     keys: {pg1: {role: primary, state: running, revision: 12}, pg2: {role: replica, state: running}}, expect: {route: open pg1}}
  - {at: 60s, store: lost}
  - {at: 300s, expect: {route: open pg1, generation: {pg1: 1}}}
