description: 'Without a DCS: a client starts beside a replica that was promoted by hand'
store: none
phases:
  - {at: 0s, overview: {leader: pg1, timeline: 1}, answers: {pg1: {role: primary, timeline: 1, dcs_silence: 1s}, pg2: {role: primary, timeline: 2, dcs_silence: 1s}}}
  - {at: 5s, expect: {route: open pg1, generation: {pg1: 1, pg2: 1}}}
