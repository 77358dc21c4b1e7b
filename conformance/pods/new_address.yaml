description: 'R14: both pods get new addresses, and keep their old annotations'
store: kubernetes
phases:
  - {at: 0s, lock: {holder: pg1, revision: 10}, answers: {pg1: timeout, pg2: timeout},
     keys: {pg1: {role: primary, state: running, host: 127.0.1.1}, pg2: {role: replica, state: running, host: 127.0.1.2}},
     pods: {pg1: {ip: 127.0.1.1}, pg2: {ip: 127.0.1.2}}, expect: {route: open pg1, select: {replica: [pg2]}}}
  - {at: 5s, pods: {pg1: {ip: 127.0.1.3}, pg2: {}}, expect: {route: hold, cut: [pg1], why: no longer has the address 127.0.1.1, select: {any: []}}}
  - {at: 6s, pods: {pg2: {ip: 127.0.1.4}}, answers: {pg1: {role: primary}}, expect: {route: hold, select: {any: []}}}
  - {at: 9s, keys: {pg1: {role: primary, state: running, host: 127.0.1.3}, pg2: {role: replica, state: running, host: 127.0.1.4}},
     expect: {route: open pg1, select: {replica: [pg2]}}}
