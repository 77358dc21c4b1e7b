description: 'R14: a change of the pod does not make its annotation newer than a refused connection'
store: kubernetes
phases:
  - {at: 0s, lock: {holder: pg1, revision: 10}, answers: {pg1: timeout, pg2: timeout},
     keys: {pg1: {role: primary, state: running, host: pg1}, pg2: {role: replica, state: running, host: pg2}},
     pods: {pg1: {ip: 127.0.1.1}, pg2: {ip: 127.0.1.2}}, expect: {route: open pg1, select: {replica: [pg2]}}}
  - {at: 5s, connections: {pg1: refused}, expect: {route: hold}}
  - {at: 6s, pods: {pg1: {ip: 127.0.1.1, fault: CrashLoopBackOff, stopped: true}}, expect: {route: hold}}
  - {at: 9s, keys: {pg1: {role: primary, state: running, xlog_location: 100}}, pods: {pg1: {ip: 127.0.1.1}}, expect: {route: open pg1}}
