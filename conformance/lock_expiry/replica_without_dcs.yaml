description: 'R13: a replica that does not reach the DCS is not promoted'
store: none
phases:
  - {at: 0s, config: {ttl: 20, loop_wait: 4}, overview: {leader: pg1, timeline: 1},
     answers: {pg1: {role: primary, dcs_silence: 3s}, pg2: {role: replica, dcs_silence: 25s}}, expect: {route: open pg1}}
  - {at: 10s, answers: {pg1: {role: primary, dcs_silence: 3s}}, expect: {route: open pg1}}
  - {at: 10.1s, answers: {pg1: refused}, expect: {route: open pg1}}
  - {at: 90s, expect: {route: open pg1, generation: {pg1: 1}}}
