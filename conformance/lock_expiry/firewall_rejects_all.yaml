description: 'R11: a client that no REST API has ever answered keeps its sessions when it loses the DCS'
phases:
  - {at: 0s, lock: {holder: pg1, revision: 10}, keys: {pg1: {role: primary, state: running, revision: 12}},
     answers: {pg1: refused, pg2: refused}, expect: {route: open pg1}}
  - {at: 60s, store: lost}
  - {at: 200s, expect: {route: open pg1, generation: {pg1: 1}}}
