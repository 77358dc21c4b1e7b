#pragma once

#include "postmortem/causes.hpp"
#include "postmortem/course.hpp"

#include <optional>
#include <vector>

namespace patroni::postmortem {

struct Diagnosis {
    /// Each cause that no clue excludes, the most likely first. Empty if too many are left.
    std::vector<Cause> causes = {};
    std::optional<Cause> obstacle = {};       ///< Why there was no automatic failover.
    std::vector<const Event*> evidence = {};  ///< The clues that have decided something.
};

Diagnosis diagnose(const Course& course);

}  // namespace patroni::postmortem
