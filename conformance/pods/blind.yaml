description: 'R16: without the API server and the REST APIs, writes wait from the earliest expiry'
store: kubernetes
phases:
  - {at: 0s, lock: {holder: pg1, revision: 10}, answers: {pg1: timeout, pg2: timeout},
     keys: {pg1: {role: primary, state: running, revision: 12}, pg2: {role: replica, state: running}}, expect: {route: open pg1}}
  - {at: 60s, store: lost}
  - {at: 79.9s, expect: {route: open pg1, cut: []}}
  - {at: 80.1s, expect: {route: hold, cut: [pg1], why: a failover would go unnoticed}}
  - {at: 200s, connections: {pg2: refused}}
  - {at: 300s, expect: {route: hold}}
  - {at: 301s, store: back}
  - {at: 302s, expect: {route: open pg1}}
