description: 'Without a DCS: the leader reports that it is a standby leader'
store: none
phases:
  - {at: 0s, answers: {pg1: {role: standby_leader, state: running}}, expect: {route: refuse}}
  - {at: 10s, answers: {pg1: {role: replica, state: stopped}}, expect: {route: refuse}}
  - {at: 20s, answers: {pg1: {role: primary, state: running}}, expect: {route: open pg1}}
