description: 'Without a DCS: in a switchover, the new primary responds before the old one'
store: none
phases:
  - {at: 0s, answers: {pg1: {role: primary, timeline: 1, dcs_silence: 1s}, pg2: {role: replica, timeline: 1, dcs_silence: 1s}},
     expect: {route: open pg1}}
  - {at: 10s, answers: {pg2: {role: primary, timeline: 2, dcs_silence: 1s}}, expect: {route: hold}}
  - {at: 10s, answers: {pg1: {role: replica, timeline: 1, dcs_silence: 1s}}, expect: {route: open pg2, cut: [pg1]}}
