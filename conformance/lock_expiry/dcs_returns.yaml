description: 'R13: etcd gives the lock a new ttl when it returns, which is no renewal by Patroni'
store: none
phases:
  - {at: 0s, config: {ttl: 20, loop_wait: 4}, overview: {leader: pg1, timeline: 1},
     answers: {pg1: {role: primary, dcs_silence: 3s}, pg2: {role: replica, dcs_silence: 1s}}, expect: {route: open pg1}}
  - {at: 10s, answers: {pg1: refused, pg2: {role: replica, dcs_silence: 12s}}}
  - {at: 30s, answers: {pg2: {role: replica, dcs_silence: 1s}}, expect: {route: hold, cut: [pg1]}}
  - {at: 50s, expect: {route: hold}}
