description: 'R14: a finished pod has no server, whatever it has published'
store: kubernetes
phases:
  - {at: 0s, lock: {holder: pg1, revision: 10}, answers: {pg1: timeout, pg2: timeout},
     keys: {pg1: {role: primary, state: running, host: pg1}, pg2: {role: replica, state: running, host: pg2}},
     pods: {pg1: {ip: 127.0.1.1}, pg2: {ip: 127.0.1.2}}, expect: {route: open pg1, select: {replica: [pg2]}}}
  - {at: 5s, pods: {pg2: {fault: Evicted, stopped: true}}, expect: {route: open pg1, events: [member_left], select: {replica or_primary=false: []}}}
  - {at: 6s, pods: {pg1: {fault: Evicted, stopped: true}}, expect: {route: hold, cut: [pg1], why: Evicted}}
