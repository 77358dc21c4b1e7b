description: 'R16: a member whose PostgreSQL refuses connections has not taken over'
store: kubernetes
phases:
  - {at: 0s, lock: {holder: pg1, revision: 10}, answers: {pg1: timeout, pg2: timeout},
     keys: {pg1: {role: primary, state: running, revision: 12}, pg2: {role: replica, state: running}}, expect: {route: open pg1}}
  - {at: 59s, connections: {pg2: refused}}
  - {at: 60s, store: lost}
  - {at: 300s, expect: {route: open pg1, generation: {pg1: 1}}}
  - {at: 301s, connections: {pg2: accepted}}
  - {at: 320s, expect: {route: hold, cut: [pg1]}}
