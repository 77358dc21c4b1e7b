description: 'Without a DCS: a primary reports cluster_unlocked a moment before failsafe mode is active'
store: none
phases:
  - {at: 0s, config: {failsafe_mode: true}, overview: {leader: pg1, timeline: 1},
     answers: {pg1: {role: primary}, pg2: {role: replica}}, expect: {route: open pg1}}
  - {at: 10s, answers: {pg1: {role: primary, cluster_unlocked: true}}, expect: {route: open pg1}}
  - {at: 12s, answers: {pg1: {role: primary, cluster_unlocked: true, failsafe_mode_is_active: true}}}
  - {at: 60s, expect: {route: open pg1, generation: {pg1: 1}}}
