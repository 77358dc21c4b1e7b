#pragma once

#include "rest/member_access.hpp"

#include <patroni/member.hpp>

namespace patroni {

/// Without a deadline: each call sets its own.
rest::MemberAccess make_member_access(Origin member, const MemberOptions& options);

}  // namespace patroni
