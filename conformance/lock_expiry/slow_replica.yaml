description: 'R13: a replica that accepts connections but is slow stays a candidate'
store: none
phases:
  - {at: 0s, config: {ttl: 20, loop_wait: 4}, overview: {leader: pg1, timeline: 1},
     answers: {pg1: {role: primary, dcs_silence: 3s}, pg2: {role: replica, dcs_silence: 1s}}, expect: {route: open pg1}}
  - {at: 10s, answers: {pg1: {role: primary, dcs_silence: 3s}}}
  - {at: 10.1s, answers: {pg1: refused, pg2: silent}}
  - {at: 23.1s, expect: {route: hold, cut: [pg1]}}
  - {at: 200s, expect: {route: hold}}
