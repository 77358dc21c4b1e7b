description: 'R13: a replica that responds with an error may take over, so no time ends the wait'
store: none
phases:
  - {at: 0s, config: {ttl: 20, loop_wait: 4}, overview: {leader: pg1, timeline: 1},
     answers: {pg1: {role: primary, timeline: 1, dcs_silence: 3s}, pg2: {role: replica, dcs_silence: 1s}}, expect: {route: open pg1}}
  - {at: 5s, answers: {pg2: error}}
  - {at: 60s, answers: {pg1: refused}, expect: {route: open pg1}}
  - {at: 75s, expect: {route: hold, cut: [pg1], why: 'pg2 may take over, but cannot be verified'}}
  - {at: 600s, expect: {route: hold}}
  - {at: 601s, overview: {leader: pg2, timeline: 2}, answers: {pg2: {role: primary, timeline: 2}}, expect: {route: open pg2}}
