description: 'R7: another member responds at the lock holder''s address, so its port and member key are ignored'
phases:
  - {at: 0s, lock: {holder: pg1, revision: 10}, answers: {pg1: stranger}, connections: {pg1: accepted}, expect: {route: hold}}
  - {at: 10s, expect: {route: hold, ask: pg1, why: its address belongs to member}}
  - {at: 11s, keys: {pg1: {role: primary, state: running}}, expect: {route: hold}}
  - {at: 12s, answers: {pg1: {role: primary, state: running}}, expect: {route: open pg1}}
