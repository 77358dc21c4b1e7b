description: 'Only Patroni of the primary is killed: its member key expires together with the lock, and its sessions are closed immediately'
phases:
  - {at: 0s, lock: {holder: pg1, revision: 10}, keys: {pg1: {role: primary, state: running}, pg2: {role: replica, state: running}}, answers: {pg1: {role: primary, state: running}},
     expect: {route: open pg1}}
  - {at: 30s, lock: none, keys: {pg1: gone}, answers: {pg1: timeout}, expect: {cut: [pg1], events: [lock_lost, cut]}}
  - {at: 30.2s, lock: {holder: pg2, revision: 30}, answers: {pg2: {role: primary, state: running}},
     expect: {route: open pg2, events: [lock_moved, writable]}}
