description: A diverged replica gets no reads before the primary has responded
store: none
phases:
  - at: 0s
    overview: {leader: pg1, timeline: 2}
    answers:
      pg1: timeout
      pg2: {role: replica, timeline: 1, xlog: {replayed_location: 3000000}}
      pg3: {role: replica, timeline: 2, xlog: {replayed_location: 9000000}, replication_state: streaming}
  - at: 5s
    expect: {select: {replica: [pg3]}}
