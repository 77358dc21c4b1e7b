description: 'R13: in synchronous mode, no other replica is promoted'
store: none
phases:
  - {at: 0s, config: {ttl: 20, loop_wait: 4, synchronous_mode: true}, overview: {leader: pg1, timeline: 1},
     answers: {pg1: {role: primary, dcs_silence: 3s}, pg2: {role: replica, dcs_silence: 1s}}, expect: {route: open pg1}}
  - {at: 10s, answers: {pg1: {role: primary, dcs_silence: 3s}}, expect: {route: open pg1}}
  - {at: 10.1s, answers: {pg1: refused}, expect: {route: open pg1}}
  - {at: 28s, overview: {}}
  - {at: 90s, expect: {route: open pg1, generation: {pg1: 1}}}
