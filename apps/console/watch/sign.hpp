#pragma once

#include <patroni/status.hpp>

#include <string_view>
#include <vector>

namespace console {

/// The state of a member, as one symbol shows it.
enum class Sign {
    leader,
    other_primary,  ///< In a split brain, also an old primary that is not fenced.
    synchronous,
    asynchronous,
    unhealthy,
    gone,
};

Sign sign_of(const patroni::ClusterStatus& status, const patroni::MemberHealth& member);
/// The members whose sign is `other_primary`.
std::vector<const patroni::MemberHealth*> other_primaries(const patroni::ClusterStatus& status);
/// The word in JSON documents: "troubled".
std::string_view to_string(Sign sign) noexcept;
/// Unknown words are `unhealthy`.
Sign sign_from(std::string_view word) noexcept;
/// The word on pages: "sync standby".
std::string_view sign_name(Sign sign) noexcept;

}  // namespace console
