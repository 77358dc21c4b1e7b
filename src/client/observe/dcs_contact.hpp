#pragma once

#include <patroni/error.hpp>
#include <patroni/status.hpp>
#include <patroni/types/member_status.hpp>
#include <patroni/types/timestamp.hpp>
#include <patroni/types/url.hpp>
#include <patroni/types/value.hpp>

#include <chrono>
#include <cstdint>
#include <optional>

namespace patroni::observe {

// Without the DCS, `GET /cluster`, `/config` and `/history` each block one of Patroni's five REST
// threads for `retry_timeout`, even after the client has left. The leader's `POST /failsafe` then
// gets no thread, and the leader demotes itself. `GET /patroni` shows when that can happen.

/// Patroni has `GET /cluster` since 1.6.1.
bool has_cluster_route(const MemberStatus& status);

/// The time since the member last reached the DCS. nullopt before Patroni 2.1.2, which has no limit
/// on its threads.
std::optional<std::chrono::seconds> dcs_silence(const MemberStatus& status, WallTime now);

/// True if the member may have noticed the loss of its DCS. Patroni reports `cluster_unlocked` also
/// after it has failed to read it.
bool sees_no_lock(const MemberStatus& status);

/// True if the member has reached its DCS since it reported `before` as `dcs_last_seen`. Patroni
/// before 2.1.2 does not report that, so the leader lock must suffice.
bool has_new_dcs_contact(const MemberStatus& status, std::optional<std::int64_t> before);

/// True if a status gives any reason to send none of these requests to the members.
bool may_lack_dcs(const ClusterStatus& cluster);

/// What one response shows about the member's contact with its DCS.
struct DcsContact {
    WallTime seen_at{};                                ///< The time of the response.
    std::optional<std::chrono::seconds> silence = {};  ///< See `dcs_silence`.
    bool may_have_noticed_loss = false;                ///< See `sees_no_lock`.

    /// In whole seconds. nullopt if the member does not report it.
    std::optional<WallTime> reached_at() const;
};
DcsContact dcs_contact_of(const MemberStatus& status, WallTime seen_at);

/// True if the member has missed an HA loop. `config` is the dynamic configuration, or null.
///
/// A caller that `can_retry` acts on that alone. Any other one also needs the member to have
/// noticed the loss. That takes up to `retry_timeout` longer, but is certain even if `loop_wait` is
/// unknown.
bool has_lost_dcs(const DcsContact& contact, const Value& config, bool can_retry);
bool has_lost_dcs(const MemberStatus& status, const Value& config, WallTime now, bool can_retry);

/// The reason why `GET /cluster` was not sent to this member.
Error cluster_not_requested(const Origin& member, const DcsContact& contact);

}  // namespace patroni::observe
