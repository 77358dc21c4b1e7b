description: 'R16: one REST API is enough, because it would show the failover'
store: kubernetes
phases:
  - {at: 0s, lock: {holder: pg1, revision: 10}, answers: {pg1: timeout, pg2: timeout},
     keys: {pg1: {role: primary, state: running, revision: 12}, pg2: {role: replica, state: running}}, expect: {route: open pg1}}
  - {at: 59s, answers: {pg2: {role: replica}}}
  - {at: 60s, store: lost}
  - {at: 300s, expect: {route: open pg1, generation: {pg1: 1}}}
