description: 'R11: a firewall refuses all connections to the REST API, so a refusal after a deleted leader key proves nothing'
phases:
  - {at: 0s, lock: {holder: pg1, revision: 10}, keys: {pg1: {role: primary, state: running, revision: 12}}, answers: {pg1: refused},
     expect: {route: open pg1}}
  - {at: 10s, lock: none, answers: {pg1: refused}, expect: {route: hold, cut: []}}
  - {at: 10.1s, lock: {holder: pg1, revision: 20}, expect: {route: open pg1, cut: []}}
