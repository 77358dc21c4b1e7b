description: 'R14: the other pod shows that members publish the address of their pod'
store: kubernetes
phases:
  - {at: 0s, lock: {holder: pg1, revision: 10}, answers: {pg1: timeout, pg2: timeout},
     keys: {pg1: {role: primary, state: running, host: 127.0.1.1}, pg2: {role: replica, state: running, host: 127.0.1.2}},
     pods: {pg1: {ip: 127.0.1.1}, pg2: {ip: 127.0.1.4}}, expect: {route: open pg1, select: {replica or_primary=false: []}}}
  - {at: 5s, keys: {pg2: {role: replica, state: running, host: 127.0.1.4}}, expect: {select: {replica: [pg2]}}}
