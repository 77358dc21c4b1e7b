description: 'Without a DCS: a higher timeline outvotes a primary that no longer reaches the DCS'
store: none
phases:
  - {at: 0s, overview: {leader: pg1, timeline: 1}, answers: {pg1: {role: primary, timeline: 1, dcs_silence: 1s}, pg2: {role: replica, timeline: 1, dcs_silence: 1s}},
     expect: {route: open pg1}}
  - {at: 10s, answers: {pg1: {role: primary, timeline: 1, dcs_silence: 30s}, pg2: {role: primary, timeline: 2, dcs_silence: 1s}},
     expect: {route: open pg2, cut: [pg1]}}
