description: A responsive replica stays for one loop_wait without its key when the DCS has returned
phases:
  - at: 0s
    lock: {holder: pg1, revision: 10}
    keys: {pg2: {role: replica, state: running}, pg3: {role: replica, state: running}, pg4: {role: replica, state: running}}
    answers: {pg1: {role: primary}, pg2: {role: replica}, pg3: {role: replica}, pg4: {role: replica}}
    expect: {select: {replica: [pg2, pg3, pg4]}}
  - {at: 10s, store: lost}
  - {at: 50s, answers: {pg4: refused}}
  - {at: 60s, store: back}
  - {at: 61s, keys: {pg2: gone, pg3: gone, pg4: gone}, expect: {select: {replica: [pg2, pg3]}}}
  - {at: 63s, keys: {pg2: {role: replica, state: running}}, expect: {select: {replica: [pg2, pg3]}}}
  - {at: 70s, expect: {select: {replica: [pg2]}}}
