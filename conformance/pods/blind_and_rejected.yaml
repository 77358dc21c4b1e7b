description: 'R16: a firewall that rejects connections hides a failover too'
store: kubernetes
phases:
  - {at: 0s, lock: {holder: pg1, revision: 10}, answers: {pg1: refused, pg2: refused},
     keys: {pg1: {role: primary, state: running, revision: 12}, pg2: {role: replica, state: running}}, expect: {route: open pg1}}
  - {at: 60s, store: lost}
  - {at: 79.9s, expect: {route: open pg1, cut: []}}
  - {at: 80.1s, expect: {route: hold, cut: [pg1], why: a failover would go unnoticed}}
  - {at: 300s, expect: {route: hold}}
  - {at: 301s, answers: {pg1: {role: primary}}, expect: {route: open pg1}}
