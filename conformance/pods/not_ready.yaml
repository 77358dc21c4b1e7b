description: 'R14: pods that are not ready keep their clients'
store: kubernetes
phases:
  - {at: 0s, lock: {holder: pg1, revision: 10}, answers: {pg1: timeout, pg2: timeout},
     keys: {pg1: {role: primary, state: running, host: 127.0.1.1}, pg2: {role: replica, state: running, host: 127.0.1.2}},
     pods: {pg1: {ip: 127.0.1.1}, pg2: {ip: 127.0.1.2}}, expect: {route: open pg1, select: {replica: [pg2]}}}
  - {at: 5s, pods: {pg1: {ip: 127.0.1.1, fault: NotReady}, pg2: {ip: 127.0.1.2, fault: NodeNotReady}},
     expect: {route: open pg1, cut: [], select: {replica: [pg2]}}}
  - {at: 20s, pods: {pg1: {ip: 127.0.1.1, fault: Terminating}}, expect: {route: open pg1, cut: []}}
