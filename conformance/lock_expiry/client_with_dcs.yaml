description: 'R13: a client with a watch waits for the real expiry'
phases:
  - {at: 0s, config: {ttl: 20, loop_wait: 4}, lock: {holder: pg1, revision: 10},
     answers: {pg1: {role: primary, dcs_silence: 3s}, pg2: {role: replica, dcs_silence: 1s}}, expect: {route: open pg1}}
  - {at: 10.1s, answers: {pg1: refused}, expect: {route: open pg1}}
  - {at: 90s, expect: {route: open pg1, generation: {pg1: 1}}}
