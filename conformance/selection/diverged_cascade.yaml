description: After a restore, a replica that streams from a diverged one gets no reads, even after that one is rebuilt
phases:
  - at: 0s
    lock: {holder: pg1, revision: 10}
    position: 9000000
    keys:
      pg2: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 9000000, replay_lsn: 9000000, replication_state: streaming}
      pg3: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 9000000, replay_lsn: 9000000, replication_state: streaming, tags: {replicatefrom: pg2}}
    answers:
      pg1: {role: primary, timeline: 1, xlog: {location: 9000000}}
    expect: {select: {replica: [pg2, pg3]}}
  - at: 10s
    position: 1000000
    history: [[1, 1000000, no recovery target specified]]
    keys:
      pg2: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 9000000, replay_lsn: 9000000, replication_state: in archive recovery}
    answers:
      pg1: {role: primary, timeline: 2, xlog: {location: 1000000}}
    expect: {select: {replica: [pg1]}}
  - at: 60s
    keys:
      pg2: {role: replica, state: running, version: 4.1.5, timeline: 2, xlog_location: 1000000, replay_lsn: 1000000, replication_state: streaming}
    expect: {select: {replica: [pg2]}}
