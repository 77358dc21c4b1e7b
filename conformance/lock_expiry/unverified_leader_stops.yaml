description: 'R13: an unverified leader that hangs or stops holds writes, until it has been running for an HA loop'
store: none
phases:
  - {at: 0s, config: {ttl: 20, loop_wait: 4}, overview: {leader: pg1, timeline: 1},
     answers: {pg1: {role: primary, timeline: 1, dcs_silence: 3s}, pg2: {role: replica, dcs_silence: 1s}}, expect: {route: open pg1}}
  - {at: 5s, answers: {pg1: error, pg2: error}}
  - {at: 300s, answers: {pg1: error}, expect: {route: open pg1}}
  - {at: 301s, answers: {pg1: silent}}
  - {at: 313s, expect: {route: hold, cut: [pg1]}}
  - {at: 400s, answers: {pg1: error}, expect: {route: hold}}
  - {at: 403s, expect: {route: hold}}
  - {at: 415s, expect: {route: open pg1}}
  - {at: 500s, answers: {pg1: refused}}
  - {at: 513s, expect: {route: hold, cut: [pg1]}}
