description: 'Without a DCS: a replica is promoted by hand, and GET /cluster confirms the primary, even while that is slow'
store: none
phases:
  - {at: 0s, overview: {leader: pg1, timeline: 1}, answers: {pg1: {role: primary, timeline: 1, dcs_silence: 1s}, pg2: {role: replica, timeline: 1, dcs_silence: 1s}},
     expect: {route: open pg1}}
  - {at: 10s, answers: {pg2: {role: primary, timeline: 2, dcs_silence: 1s}}}
  - {at: 15s, expect: {route: open pg1, events: [not_writable, writable], cut: [], select: {any: [pg1]}}}
  - {at: 20s, answers: {pg1: timeout}, expect: {route: open pg1}}
  - {at: 23s, answers: {pg1: {role: primary, timeline: 1, dcs_silence: 1s}}}
  - {at: 120s, expect: {route: open pg1, generation: {pg1: 1, pg2: 1}}}
