description: 'R16: a short outage of the API server closes no session'
store: kubernetes
phases:
  - {at: 0s, lock: {holder: pg1, revision: 10}, answers: {pg1: timeout, pg2: timeout},
     keys: {pg1: {role: primary, state: running, revision: 12}, pg2: {role: replica, state: running}}, expect: {route: open pg1}}
  - {at: 60s, store: lost}
  - {at: 75s, store: back}
  - {at: 90s, store: lost}
  - {at: 105s, store: back}
  - {at: 300s, expect: {route: open pg1, generation: {pg1: 1}}}
