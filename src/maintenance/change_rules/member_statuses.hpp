#pragma once

#include <patroni/types/member_status.hpp>

#include <map>
#include <string>

namespace patroni::change_rules {

/// The responses to `GET /patroni`, by member name.
using Statuses = std::map<std::string, MemberStatus>;

}  // namespace patroni::change_rules
