description: 'R13: a restart of Patroni holds nothing'
store: none
phases:
  - {at: 0s, config: {ttl: 20, loop_wait: 4}, overview: {leader: pg1, timeline: 1},
     answers: {pg1: {role: primary, dcs_silence: 3s}, pg2: {role: replica, dcs_silence: 1s}}, expect: {route: open pg1}}
  - {at: 10s, answers: {pg1: {role: primary, dcs_silence: 3s}}, expect: {route: open pg1}}
  - {at: 10.1s, answers: {pg1: refused}, expect: {route: open pg1}}
  - {at: 20s, answers: {pg1: {role: primary, dcs_silence: 0s}}}
  - {at: 90s, expect: {route: open pg1, generation: {pg1: 1}}}
