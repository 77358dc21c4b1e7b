description: 'Without a DCS: the members report the leader'
store: none
phases:
  - {at: 0s, overview: {leader: pg1, timeline: 1}, answers: {pg1: {role: primary, state: running}, pg2: {role: replica, state: running, replication_state: streaming}},
     expect: {route: open pg1, ask: pg1, select: {replica: [pg2]}}}
