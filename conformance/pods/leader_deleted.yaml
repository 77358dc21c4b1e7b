description: 'R14: the pod of the leader is deleted while the lease still names it, and returns with a new address'
store: kubernetes
phases:
  - {at: 0s, lock: {holder: pg1, revision: 10}, answers: {pg1: timeout, pg2: timeout},
     keys: {pg1: {role: primary, state: running, host: 127.0.1.1}, pg2: {role: replica, state: running, host: 127.0.1.2}},
     pods: {pg1: {ip: 127.0.1.1}, pg2: {ip: 127.0.1.2}}, expect: {route: open pg1, select: {replica: [pg2]}}}
  - {at: 5s, keys: {pg1: gone}, expect: {route: hold, cut: [pg1], why: its pod is gone, select: {any: [pg2]}}}
  - {at: 15s, expect: {route: hold}}
  - {at: 16s, keys: {pg1: {role: replica, state: starting, host: 127.0.1.3}}, pods: {pg1: {ip: 127.0.1.3}}, expect: {route: hold}}
  - {at: 18s, keys: {pg1: {role: primary, state: running, host: 127.0.1.3}}, expect: {route: open pg1, cut: []}}
