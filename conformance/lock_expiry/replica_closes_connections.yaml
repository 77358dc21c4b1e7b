description: 'R13: a replica that closes each connection may be running'
store: none
phases:
  - {at: 0s, config: {ttl: 20, loop_wait: 4}, overview: {leader: pg1, timeline: 1},
     answers: {pg1: {role: primary, timeline: 1, dcs_silence: 3s}, pg2: {role: replica, dcs_silence: 1s}}, expect: {route: open pg1}}
  - {at: 5s, answers: {pg2: closed}}
  - {at: 60s, answers: {pg1: refused}}
  - {at: 75s, expect: {route: hold, cut: [pg1]}}
  - {at: 600s, expect: {route: hold}}
