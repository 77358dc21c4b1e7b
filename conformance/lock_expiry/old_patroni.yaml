description: 'R13: without GET /cluster and dcs_last_seen, the default timing applies, and the hold ends by itself'
store: none
phases:
  - {at: 0s, answers: {pg1: {role: master}, pg2: {role: replica}}, expect: {route: open pg1}}
  - {at: 10s, answers: {pg1: {role: master}}}
  - {at: 10.1s, answers: {pg1: refused}}
  - {at: 19.9s, expect: {route: open pg1}}
  - {at: 20.1s, expect: {route: hold, cut: [pg1]}}
  - {at: 69.9s, expect: {route: hold}}
  - {at: 75.1s, expect: {route: open pg1}}
