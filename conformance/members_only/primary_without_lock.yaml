description: 'Without a DCS: a primary that reports cluster_unlocked does not hold the lock'
store: none
phases:
  - {at: 0s, overview: {leader: pg1, timeline: 1}, answers: {pg1: {role: primary}, pg2: {role: replica}},
     expect: {route: open pg1}}
  - {at: 10s, answers: {pg1: {role: primary, cluster_unlocked: true}}, expect: {route: hold, kind: no_leader}}
  - {at: 11s, expect: {route: hold, cut: [pg1]}}
  - {at: 20s, answers: {pg1: {role: primary}}, expect: {route: open pg1, kind: with_leader}}
