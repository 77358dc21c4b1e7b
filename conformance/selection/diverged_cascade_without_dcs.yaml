description: Without the history, a replica that streams from one on an old timeline gets no reads
store: none
phases:
  - at: 0s
    overview: {leader: pg1, timeline: 2}
    answers:
      pg1: {role: primary, timeline: 2, xlog: {location: 9000000}}
      pg2: {role: replica, timeline: 1, xlog: {received_location: 3000000, replayed_location: 3000000}, replication_state: in archive recovery}
      pg3: {role: replica, timeline: 1, xlog: {received_location: 3000000, replayed_location: 3000000}, replication_state: streaming, tags: {replicatefrom: pg2}}
  - at: 1s
    expect: {select: {replica: [pg1]}}
