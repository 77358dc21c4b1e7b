description: 'R13: the rule also applies while the client has lost its DCS'
phases:
  - {at: 0s, config: {ttl: 20, loop_wait: 4}, lock: {holder: pg1, revision: 10},
     answers: {pg1: {role: primary, dcs_silence: 3s}, pg2: {role: replica, dcs_silence: 1s}}, expect: {route: open pg1}}
  - {at: 5s, store: lost}
  - {at: 10s, answers: {pg1: {role: primary, dcs_silence: 3s}}}
  - {at: 10.1s, answers: {pg1: refused}, expect: {route: open pg1}}
  - {at: 22.9s, expect: {route: open pg1, cut: []}}
  - {at: 23.1s, expect: {route: hold, cut: [pg1], why: its leader lock can expire}}
  - {at: 24s, store: back}
  - {at: 25s, expect: {route: open pg1}}
