description: 'R13: no member is promoted in a paused cluster'
store: none
phases:
  - {at: 0s, config: {ttl: 20, loop_wait: 4}, overview: {leader: pg1, timeline: 1},
     answers: {pg1: {role: primary, dcs_silence: 3s}, pg2: {role: replica, dcs_silence: 1s}}, expect: {route: open pg1}}
  - {at: 10s, answers: {pg1: {role: primary, dcs_silence: 3s}}, expect: {route: open pg1}}
  - {at: 10.1s, answers: {pg1: refused}, expect: {route: open pg1}}
  - {at: 15s, answers: {pg2: {role: replica, pause: true}}}
  - {at: 28s, overview: {}}
  - {at: 90s, expect: {route: open pg1, generation: {pg1: 1}}}
