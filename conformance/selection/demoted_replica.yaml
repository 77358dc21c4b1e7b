description: The role that was seen later counts, in a response or in a member key
phases:
  - at: 0s
    lock: {holder: pg1, revision: 10}
    keys: {pg2: {role: replica, state: running, xlog_location: 1000000}}
    answers: {pg1: {role: primary}}
    expect: {select: {replica: [pg2]}}
  - {at: 5s, answers: {pg2: {role: primary}}, expect: {select: {replica: [pg1]}}}
  - {at: 6s, answers: {pg2: timeout}}
  - {at: 15s, keys: {pg2: {role: replica, state: running, xlog_location: 1000100}}, expect: {select: {replica: [pg2]}}}
  - {at: 20s, answers: {pg2: {role: replica}}}
  - {at: 25s, keys: {pg2: {role: primary, state: running}}, expect: {select: {replica: [pg1]}}}
