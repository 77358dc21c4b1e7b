description: A client that has lost its DCS does not write to a replica that was promoted by hand
phases:
  - {at: 0s, lock: {holder: pg1, revision: 10}, answers: {pg1: {role: primary, timeline: 1, dcs_silence: 1s}, pg2: {role: replica, timeline: 1, dcs_silence: 1s}}, expect: {route: open pg1}}
  - {at: 60s, store: lost, answers: {pg2: {role: primary, timeline: 2, dcs_silence: 1s}}, expect: {route: hold}}
  - {at: 70s, expect: {route: hold, events: [split]}}
  - {at: 80s, store: back, expect: {route: open pg1, generation: {pg1: 1, pg2: 1}}}
