description: A replica that was not queried during a short loss of the DCS stays without its key too
phases:
  - at: 0s
    lock: {holder: pg1, revision: 10}
    keys: {pg2: {role: replica, state: running}}
    answers: {pg1: {role: primary}, pg2: {role: replica}}
    expect: {select: {replica: [pg2]}}
  - {at: 60s, store: lost}
  - {at: 62s, store: back}
  - {at: 63s, keys: {pg2: gone}, expect: {select: {replica: [pg2]}}}
  - {at: 72s, expect: {select: {replica: [pg1]}}}
