description: 'R13: nothing is held until another member can be promoted'
store: none
phases:
  - {at: 0s, config: {ttl: 20, loop_wait: 4}, overview: {leader: pg1, timeline: 1},
     answers: {pg1: {role: primary, dcs_silence: 3s}, pg2: {role: replica, tags: {nofailover: true}}}, expect: {route: open pg1}}
  - {at: 10s, answers: {pg1: {role: primary, dcs_silence: 3s}}, expect: {route: open pg1}}
  - {at: 10.1s, answers: {pg1: refused}, expect: {route: open pg1}}
  - {at: 28s, overview: {}}
  - {at: 90s, expect: {route: open pg1, generation: {pg1: 1}}}
  - {at: 91s, answers: {pg2: {role: replica}}, expect: {route: hold, cut: [pg1]}}
