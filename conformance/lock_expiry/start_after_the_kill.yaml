description: 'R13: a client that starts after the kill does not know when the lock expires'
store: none
phases:
  - {at: 0s, config: {ttl: 20, loop_wait: 4}, overview: {leader: pg1, timeline: 1}, answers: {pg1: refused, pg2: {role: replica}}}
  - {at: 1s, connections: {pg1: accepted}}
  - {at: 20s, expect: {route: hold, why: its leader lock can expire}}
  - {at: 27s, expect: {route: open pg1}}
