// Members can publish addresses that work only inside their own network.
#pragma once

#include "base/redirect.hpp"

#include <patroni/status.hpp>

#include <optional>

namespace patroni::topology {

/// The addresses that the other servers use for a member; see Redirect.
inline std::optional<Origin> published_api(const MemberHealth& member) {
    return patroni::published_api(member.discovered.api);
}
inline std::optional<HostPort> published_postgres(const MemberHealth& member) {
    return patroni::published_postgres(member.discovered.api, member.postgres);
}

}  // namespace patroni::topology
