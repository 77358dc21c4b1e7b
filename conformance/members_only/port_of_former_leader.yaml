description: 'R7: the old leader comes back as a replica while the known lock is outdated; its open port proves nothing'
store: none
phases:
  - {at: 0s, overview: {leader: pg1, timeline: 1}, answers: {pg1: {role: primary, state: running}, pg2: {role: replica, state: running}},
     expect: {route: open pg1}}
  - {at: 5s, connections: {pg1: refused}, answers: {pg1: timeout}, expect: {route: hold}}
  - {at: 10s, connections: {pg1: accepted}, expect: {route: hold}}
  - {at: 20s, expect: {route: hold}}
