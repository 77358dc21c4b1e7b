#pragma once

#include "codec/roster_types.hpp"
#include "observe/grouping.hpp"
#include "requests/dispatcher.hpp"
#include "rest/member_access.hpp"
#include "status/progress_questions.hpp"

#include <patroni/types/callback.hpp>
#include <patroni/types/operation.hpp>

#include <vector>

namespace patroni {

/// Sends `GET /patroni` for each of `questions`, which is not empty. A replica that stays in doubt
/// gets it again after one second, and after two. Notes the results in `observations`, and calls
/// `done`. The deadline of `access` can leave a result unknown. The references must live until
/// then.
Operation check_progress(requests::Dispatcher& dispatcher, rest::MemberAccess access,
                         const std::vector<RosterEntry>& members,
                         std::vector<observe::Observation>& observations, SamplesByAddress& samples,
                         std::vector<ProgressQuestion> questions, Callback<void()> done);

}  // namespace patroni
