description: 'R13: errors of running members stop no write, even during a quick restart'
store: none
phases:
  - {at: 0s, config: {ttl: 20, loop_wait: 4}, overview: {leader: pg1, timeline: 1},
     answers: {pg1: {role: primary, timeline: 1, dcs_silence: 3s}, pg2: {role: replica, dcs_silence: 1s}}, expect: {route: open pg1}}
  - {at: 5s, answers: {pg1: error, pg2: error}}
  - {at: 300s, answers: {pg1: error}, expect: {route: open pg1}}
  - {at: 301s, answers: {pg1: refused}}
  - {at: 304s, answers: {pg1: error}}
  - {at: 600s, expect: {route: open pg1, generation: {pg1: 1}}}
