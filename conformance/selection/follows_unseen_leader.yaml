description: Without a DCS, a replica that follows a new leader has not diverged from the silent old one
store: none
phases:
  - at: 0s
    overview: {leader: pg1, timeline: 1}
    answers:
      pg1: {role: primary, timeline: 1, xlog: {location: 1000}}
      pg2: {role: replica, timeline: 1, tags: {noloadbalance: true}}
      pg3: {role: replica, timeline: 1, xlog: {received_location: 1000, replayed_location: 1000}, replication_state: streaming}
    expect: {select: {replica: [pg3]}}
  - at: 10s
    answers: {pg1: refused, pg2: silent}
  - at: 40s
    answers:
      pg3: {role: replica, timeline: 2, xlog: {received_location: 2000, replayed_location: 2000}}
  - at: 45s
    expect: {select: {replica: [pg3]}}
