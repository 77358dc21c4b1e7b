description: 'R13: in failsafe mode, an old dcs_last_seen does not make one failed probe fatal'
store: none
phases:
  - {at: 0s, config: {ttl: 20, loop_wait: 4}, overview: {leader: pg1, timeline: 1},
     answers: {pg1: {role: primary, dcs_silence: 100s, failsafe_mode_is_active: true}, pg2: {role: replica, dcs_silence: 1s}}, expect: {route: open pg1}}
  - {at: 10s, answers: {pg1: {role: primary, dcs_silence: 100s, failsafe_mode_is_active: true}}, expect: {route: open pg1}}
  - {at: 10.1s, answers: {pg1: silent}, expect: {route: open pg1}}
  - {at: 21.9s, expect: {route: open pg1}}
  - {at: 22.1s, expect: {route: hold, cut: [pg1]}}
