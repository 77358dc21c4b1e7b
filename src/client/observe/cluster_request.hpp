#pragma once

#include "observe/contacts.hpp"
#include "observe/dcs_contact.hpp"

#include <patroni/error.hpp>
#include <patroni/status.hpp>
#include <patroni/types/member_status.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/timestamp.hpp>
#include <patroni/types/url.hpp>
#include <patroni/types/value.hpp>

#include <chrono>
#include <cstddef>
#include <optional>
#include <span>
#include <vector>

namespace patroni::observe {

// Chooses the members that may get a request that needs the DCS, such as `GET /cluster`, after they
// have been sent `GET /patroni`. dcs_contact.hpp says why such a request is dangerous. The caller
// decides when it needs one.

/// A member accepts requests, but does not respond.
struct Slowness {
    WallTime since{};    ///< The start of the first run without its response.
    bool is_new = true;  ///< That is the current run.
};

/// What `GET /patroni` has shown at one address. Without any field, the member is unreachable.
struct StatusResult {
    std::optional<DcsContact> contact = {};  ///< It has responded with its status.
    bool is_leader = false;                  ///< By that status.
    /// A server has responded, but without a status. A proxy may forward only other paths.
    bool has_other_response = false;
    std::optional<Slowness> slowness = {};
    bool is_awaited = false;  ///< There is no result yet, so it may be the leader.
};

/// The `dcs_last_seen` of `status` must be by the local clock.
StatusResult status_result(const MemberStatus& status, WallTime seen_at);
/// `started_at` is the start of this run. `silent_since` is from the roster.
StatusResult status_result(const Error& error, WallTime started_at,
                           std::optional<WallTime> silent_since = std::nullopt);

/// Indices of results.
struct Recipients {
    /// In the order in which they are tried, as far as `may_try_next_member` allows.
    std::vector<std::size_t> members = {};
    /// The first member that has lost its DCS.
    std::optional<std::size_t> without_dcs = {};
    /// A slow member as the last resort, because `GET /patroni` waits for a hung PostgreSQL, but
    /// `GET /cluster` does not. If it waits for the DCS instead, each such request prolongs that.
    std::optional<std::size_t> slow = {};
};

/// True if this member would be the first recipient, so that the others need no `GET /patroni`.
bool is_leader_with_dcs(const StatusResult& result, const Value& config, bool can_retry);

/// The leader comes first: in failsafe mode it needs the threads of the replicas, but not its own.
/// A member that has lost its DCS is no recipient. After that, or beside a slow member, another one
/// must have reached the DCS an HA loop later. See `has_lost_dcs` for `config` and `can_retry`.
Recipients choose_recipients(std::span<const StatusResult> results, const Value& config,
                             bool can_retry);

/// The same for a Monitor, with indices of `members`. Its results can be hours old, so the most
/// recent one comes first. Send the request only directly after that member's response.
Recipients choose_recipients(const Contacts& contacts, std::span<const Origin> members,
                             const Value& config);

/// The first recipient after a status that has just ended.
Result<Origin> choose_recipient(const ClusterStatus& cluster);

/// False if the request may have waited for the DCS. It would block the next member too.
bool may_try_next_member(const Error& error, std::chrono::steady_clock::duration elapsed);

}  // namespace patroni::observe
