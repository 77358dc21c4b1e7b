description: 'R14: a pause does not keep the address of a pod that is gone'
store: kubernetes
phases:
  - {at: 0s, config: {pause: true}, lock: {holder: pg1, revision: 10}, answers: {pg1: timeout, pg2: timeout},
     keys: {pg1: {role: primary, state: running, host: 127.0.1.1}, pg2: {role: replica, state: running, host: 127.0.1.2}},
     pods: {pg1: {ip: 127.0.1.1}, pg2: {ip: 127.0.1.2}}, expect: {route: open pg1, select: {replica: [pg2]}}}
  - {at: 5s, keys: {pg1: gone}, expect: {route: hold, cut: [pg1]}}
  - {at: 35s, lock: none, expect: {route: hold, why: its pod is gone}}
  - {at: 40s, store: lost, expect: {route: hold}}
