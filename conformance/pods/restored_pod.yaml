description: 'R14: a pod is created again with its old annotation'
store: kubernetes
phases:
  - {at: 0s, lock: {holder: pg1, revision: 10}, answers: {pg1: timeout, pg2: timeout},
     keys: {pg1: {role: primary, state: running, host: 127.0.1.1}, pg2: {role: replica, state: running, host: 127.0.1.2}},
     pods: {pg1: {ip: 127.0.1.1}, pg2: {ip: 127.0.1.2}}, expect: {route: open pg1, select: {replica: [pg2]}}}
  - {at: 5s, keys: {pg1: gone, pg2: gone}, expect: {route: hold}}
  - {at: 6s, keys: {pg2: {role: replica, state: running, host: 127.0.1.2}}, pods: {pg2: {ip: 127.0.1.4}}, expect: {select: {any: []}}}
