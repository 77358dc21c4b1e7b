description: While the REST API of the primary is unreachable, a replica that advances shows the lag of the others
store: none
phases:
  - at: 0s
    overview: {leader: pg1, timeline: 1}
    answers:
      pg1: {role: primary, timeline: 1, xlog: {location: 1000000}}
      pg2: {role: replica, timeline: 1, xlog: {replayed_location: 1000000}}
      pg3: {role: replica, timeline: 1, xlog: {replayed_location: 1000000}}
  - at: 1s
    answers: {pg1: timeout}
    expect: {select: {replica max_lag=1MB: [pg2, pg3]}}
  - at: 20s
    answers:
      pg2: {role: replica, timeline: 1, xlog: {replayed_location: 9000000}}
  - at: 40s
    expect: {select: {replica max_lag=1MB: [pg2]}}
