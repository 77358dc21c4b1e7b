description: Reads leave a replica whose data is older than their limit, although it advances
phases:
  - at: 0s
    lock: {holder: pg1, revision: 10}
    position: 1000
    keys:
      pg2: {role: replica, state: running, version: 4.1.5, timeline: 1, replication_state: streaming, xlog_location: 1000, replay_lsn: 1000}
    answers:
      pg1: {role: primary, timeline: 1, xlog: {location: 1000}}
    expect: {select: {replica: [pg2], replica max_lag_seconds=15: [pg2]}}
  - at: 10s
    position: 2000
    keys:
      pg2: {role: replica, state: running, version: 4.1.5, timeline: 1, replication_state: streaming, xlog_location: 2000, replay_lsn: 1010}
  - at: 20s
    position: 3000
    keys:
      pg2: {role: replica, state: running, version: 4.1.5, timeline: 1, replication_state: streaming, xlog_location: 3000, replay_lsn: 1020}
    expect: {select: {replica: [pg2], replica max_lag_seconds=15: [pg2]}}
  - at: 30s
    position: 4000
    keys:
      pg2: {role: replica, state: running, version: 4.1.5, timeline: 1, replication_state: streaming, xlog_location: 4000, replay_lsn: 1030}
    expect: {select: {replica: [pg2], replica max_lag_seconds=15: [pg1]}}
  - at: 40s
    position: 5000
    keys:
      pg2: {role: replica, state: running, version: 4.1.5, timeline: 1, replication_state: streaming, xlog_location: 5000, replay_lsn: 1040}
  - at: 50s
    position: 6000
    keys:
      pg2: {role: replica, state: running, version: 4.1.5, timeline: 1, replication_state: streaming, xlog_location: 6000, replay_lsn: 1050}
  - at: 60s
    position: 7000
    keys:
      pg2: {role: replica, state: running, version: 4.1.5, timeline: 1, replication_state: streaming, xlog_location: 7000, replay_lsn: 1060}
  - at: 70s
    position: 8000
    keys:
      pg2: {role: replica, state: running, version: 4.1.5, timeline: 1, replication_state: streaming, xlog_location: 8000, replay_lsn: 1070}
    expect: {select: {replica: [pg2]}}
  - at: 80s
    position: 9000
    keys:
      pg2: {role: replica, state: running, version: 4.1.5, timeline: 1, replication_state: streaming, xlog_location: 9000, replay_lsn: 1080}
    expect: {select: {replica: [pg1], replica or_primary=false: [pg2], replica max_lag_seconds=600: [pg2]}}
  - at: 90s
    position: 9000
    keys:
      pg2: {role: replica, state: running, version: 4.1.5, timeline: 1, replication_state: streaming, xlog_location: 9000, replay_lsn: 9000}
    expect: {select: {replica: [pg2], replica max_lag_seconds=15: [pg2]}}
