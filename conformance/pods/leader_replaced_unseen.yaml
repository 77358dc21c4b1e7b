description: 'R14: the watch has missed the deletion of the leader, whose new pod is already the primary'
store: kubernetes
phases:
  - {at: 0s, lock: {holder: pg1, revision: 10}, answers: {pg1: timeout, pg2: timeout},
     keys: {pg1: {role: primary, state: running, host: 127.0.1.1}, pg2: {role: replica, state: running, host: 127.0.1.2}},
     pods: {pg1: {ip: 127.0.1.1}, pg2: {ip: 127.0.1.2}}, expect: {route: open pg1, select: {replica: [pg2]}}}
  - {at: 5s, keys: {pg1: {role: primary, state: running, host: 127.0.1.3}}, pods: {pg1: {ip: 127.0.1.3}},
     expect: {route: open pg1, cut: [pg1], events: [cut]}}
