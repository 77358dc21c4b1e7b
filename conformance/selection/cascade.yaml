description: A replica that streams from one without a stream comes last too
phases:
  - at: 0s
    lock: {holder: pg1, revision: 10}
    position: 1000000
    keys:
      pg2: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 1000000, replay_lsn: 1000000, replication_state: streaming}
      pg3: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 1000000, replay_lsn: 1000000, replication_state: streaming, tags: {replicatefrom: pg2}}
      pg4: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 1000000, replay_lsn: 1000000, replication_state: streaming}
    answers:
      pg1: {role: primary, timeline: 1, xlog: {location: 1000000}}
    expect: {select: {replica: [pg2, pg3, pg4]}}
  - at: 10s
    keys:
      pg2: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 1000000, replay_lsn: 1000000, replication_state: in archive recovery}
    expect: {select: {replica: [pg4]}}
  - at: 20s
    keys: {pg4: gone}
    expect: {select: {replica: [pg1], replica or_primary=false: [pg2, pg3]}}
