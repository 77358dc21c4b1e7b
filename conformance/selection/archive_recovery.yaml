description: A replica that reads an archive gets reads if no other member matches, within the lag limit
phases:
  - at: 0s
    lock: {holder: pg1, revision: 10}
    position: 9000000
    keys:
      pg2: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 9000000, replay_lsn: 9000000, replication_state: streaming}
      pg3: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 1000000, replay_lsn: 1000000, replication_state: in archive recovery}
    answers:
      pg1: {role: primary, timeline: 1, xlog: {location: 9000000}}
    expect: {select: {replica: [pg2], replica max_lag=1MB: [pg2]}}
  - at: 10s
    keys:
      pg2: {role: replica, state: running, version: 4.1.5, timeline: 1, xlog_location: 9000000, replay_lsn: 9000000, replication_state: in archive recovery}
    answers:
      pg1: refused
    expect: {select: {replica: [pg1], replica or_primary=false: [pg2, pg3], replica or_primary=false max_lag=1MB: [pg2]}}
  - at: 30s
    lock: none
    keys: {pg1: gone}
    expect: {select: {replica: [pg2], replica max_lag=1MB: [pg2]}}
