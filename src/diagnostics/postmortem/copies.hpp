#pragma once

#include "postmortem/log.hpp"

#include <string>
#include <vector>

namespace patroni::postmortem {

/// With the default `log_directory`, pg_basebackup and pg_rewind copy the log of the primary. This
/// removes the records that a member has not written itself, and returns the members that had any.
std::vector<std::string> remove_copies(std::vector<Log>& logs);

}  // namespace patroni::postmortem
