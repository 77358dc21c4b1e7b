description: 'Without a DCS: once GET /cluster has decided, only it can give the lock to a replica that was promoted by hand'
store: none
phases:
  - {at: 0s, overview: {leader: pg1, timeline: 1}, answers: {pg1: {role: primary, timeline: 1, dcs_silence: 1s}, pg2: {role: replica, timeline: 1, dcs_silence: 1s}},
     expect: {route: open pg1}}
  - {at: 10s, answers: {pg2: {role: primary, timeline: 2, dcs_silence: 1s}}}
  - {at: 30s, answers: {pg1: {role: primary, timeline: 1, dcs_silence: 16s}}, expect: {route: open pg1}}
  - {at: 35s, answers: {pg1: {role: primary, state: restarting, dcs_silence: 1s}}, expect: {route: hold}}
  - {at: 45s, answers: {pg1: {role: primary, timeline: 1, dcs_silence: 1s}}}
  - {at: 55s, expect: {route: open pg1, generation: {pg1: 1, pg2: 1}}}
  - {at: 60s, overview: {leader: pg2, timeline: 2}, answers: {pg1: {role: replica, timeline: 1, dcs_silence: 1s}}}
  - {at: 70s, expect: {route: open pg2}}
