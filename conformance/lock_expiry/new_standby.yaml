description: 'R13: a standby that has just connected holds no writes if it cannot be promoted'
store: none
phases:
  - {at: 0s, config: {ttl: 20, loop_wait: 4}, overview: {leader: pg1, timeline: 1},
     answers: {pg1: {role: primary, dcs_silence: 3s}, pg2: {role: replica, dcs_silence: 6s, tags: {nofailover: true}}},
     expect: {route: open pg1}}
  - {at: 10s, answers: {pg1: {role: primary, dcs_silence: 3s, replication: [{application_name: pg2}]}}}
  - {at: 10.1s, answers: {pg1: refused, pg2: refused}}
  - {at: 90s, expect: {route: open pg1, generation: {pg1: 1}}}
