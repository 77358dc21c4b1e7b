description: 'R13: writes wait from dcs_last_seen + ttl - loop_wait'
store: none
phases:
  - {at: 0s, config: {ttl: 20, loop_wait: 4}, overview: {leader: pg1, timeline: 1},
     answers: {pg1: {role: primary, dcs_silence: 3s}, pg2: {role: replica, dcs_silence: 1s}}, expect: {route: open pg1}}
  - {at: 10s, answers: {pg1: {role: primary, dcs_silence: 3s}}, expect: {route: open pg1}}
  - {at: 10.1s, answers: {pg1: refused}, expect: {route: open pg1}}
  - {at: 22.9s, expect: {route: open pg1, cut: []}}
  - {at: 23.1s, expect: {route: hold, cut: [pg1], why: its leader lock can expire}}
  - {at: 28s, overview: {}, expect: {route: hold, why: its leader lock has expired}}
  - {at: 30s, overview: {leader: pg2, timeline: 2}, answers: {pg2: {role: primary}}, expect: {route: open pg2, cut: []}}
