description: 'R13: if all members close each connection, their proxy can be the cause'
store: none
phases:
  - {at: 0s, config: {ttl: 20, loop_wait: 4}, overview: {leader: pg1, timeline: 1},
     answers: {pg1: {role: primary, timeline: 1, dcs_silence: 3s}, pg2: {role: replica, dcs_silence: 1s}}, expect: {route: open pg1}}
  - {at: 5s, answers: {pg1: closed, pg2: closed}}
  - {at: 120s, expect: {route: open pg1, generation: {pg1: 1}}}
