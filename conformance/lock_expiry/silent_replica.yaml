description: 'R13: a replica that does not respond may be promoted, so a free lock still stops writes'
store: none
phases:
  - {at: 0s, config: {ttl: 20, loop_wait: 4}, overview: {leader: pg1, timeline: 1},
     answers: {pg1: {role: primary, dcs_silence: 3s}, pg2: {role: replica, tags: {nofailover: true}}, pg3: timeout},
     expect: {route: open pg1}}
  - {at: 10s, answers: {pg1: refused}}
  - {at: 27s, expect: {route: open pg1}}
  - {at: 28s, overview: {}, expect: {route: hold}}
  - {at: 30s, expect: {route: hold, cut: [pg1]}}
