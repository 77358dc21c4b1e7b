description: The cluster is removed from the DCS; its last leader does not report that it is primary
phases:
  - {at: 0s, lock: {holder: pg1, revision: 10}, answers: {pg1: {role: primary, state: running}},
     expect: {route: open pg1}}
  - {at: 5s, lock: none, keys: {pg1: gone}, config: {}, answers: {pg1: timeout}, expect: {route: hold, cut: [pg1]}}
  - {at: 7s, expect: {route: hold}}
