description: 'R3: the leader publishes the PostgreSQL address of a replica, so writes wait; a replica that publishes that of the leader stops nothing'
phases:
  - {at: 0s, lock: {holder: pg1, revision: 10}, answers: {pg1: {role: primary, state: running}},
     keys: {pg1: {role: primary, state: running, conn_url: 'postgres://pg2:5432/postgres', api_url: 'http://pg1:8008/patroni'}, pg2: {role: replica, state: running}},
     expect: {route: hold, why: its PostgreSQL address belongs to pg2}}
  - {at: 10s, keys: {pg1: {role: primary, state: running}, pg2: {role: replica, state: running, conn_url: 'postgres://pg1:5432/postgres', api_url: 'http://pg2:8008/patroni'}},
     expect: {route: open pg1}}
