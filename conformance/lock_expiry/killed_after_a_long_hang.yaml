description: 'R13: a Patroni whose REST API was blocked for long is killed'
store: none
phases:
  - {at: 0s, config: {ttl: 20, loop_wait: 4}, overview: {leader: pg1, timeline: 1},
     answers: {pg1: {role: primary, dcs_silence: 3s}, pg2: {role: replica, dcs_silence: 1s}}, expect: {route: open pg1}}
  - {at: 10s, answers: {pg1: silent}}
  - {at: 30s, expect: {route: hold, cut: [pg1]}}
  - {at: 100s, expect: {route: open pg1}}
  - {at: 101s, answers: {pg1: refused}, expect: {route: hold, cut: [pg1]}}
