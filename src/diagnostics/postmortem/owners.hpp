#pragma once

#include "postmortem/log.hpp"

namespace patroni::postmortem {

/// Gives each log its member: by its own words, by the prefix of its lines, or by its file.
/// PostgreSQL never logs the name of its member, and Patroni does so only at the level INFO. A log
/// whose member stays unknown moves to `unread`.
void name_owners(Logs& logs);

}  // namespace patroni::postmortem
