// The formats of a switchover or failover request, for the REST API and for the DCS. They are those
// of patronictl, which every Patroni can read. Nothing here does I/O.
#pragma once

#include "transport/http_client.hpp"

#include <patroni/maintenance_tasks.hpp>
#include <patroni/types/store_write.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

namespace patroni::change_rules {

/// An unchecked switchover or failover.
///
/// The request goes to a member first. If no member responds, it is written to the key `failover`
/// in the DCS, which Patroni reads in each HA loop. `leader` and `replaces` prevent that write if
/// the cluster has changed since the decision.
struct LeaderRequest {
    enum class Kind {
        switchover,  ///< From a running leader, now or at a scheduled time.
        failover,    ///< To a candidate, with or without a leader. Can lose transactions.
    };

    Kind kind = Kind::switchover;
    std::string scope;
    std::optional<int> group = std::nullopt;  ///< The group of a Citus cluster.
    /// The leader at the time of the decision; nullopt if there was none. A switchover names it to
    /// Patroni. The DCS is written only while it is still the leader.
    std::optional<std::string> leader = std::nullopt;
    /// The revision of the key `failover` at the time of the decision; 0 if there was no key. That
    /// request is replaced, because a dead Patroni would never act on it. A newer request is left
    /// alone.
    std::uint64_t replaces = 0;
    /// The member to promote. nullopt or empty: Patroni chooses, which is possible only for a
    /// switchover.
    std::optional<std::string> candidate = std::nullopt;
    /// The time of a switchover in ISO 8601 with its time zone; nullopt: now.
    std::optional<std::string> scheduled_at = std::nullopt;
    /// The REST API of any member. nullopt: the request can only be written to the DCS.
    std::optional<Origin> api = std::nullopt;
};

/// The result of a LeaderRequest.
///
/// - If a member responded, `kind` is its result and `body` its full response.
/// - If no member responded and the DCS was written, `kind` is `done` or `scheduled`, with
///   `through_store`. Patroni has not acted on the request yet.
/// - If no member responded and the DCS was not written, `kind` is `unknown` if a member may have
///   received the request, otherwise `rejected`. The leader may have changed, another request may
///   exist, or the DCS could not be read.
struct LeaderResult : Outcome {
    std::string body;            ///< The member's response, untrusted.
    bool through_store = false;  ///< The request was written to the DCS instead.
    /// Why no member responded; nullopt if one did.
    std::optional<Error> member_error;
    /// The write to the DCS, if it was tried.
    std::optional<StoreOutcome> store;
    /// The cluster as read before the write to the DCS.
    std::optional<Cluster> seen;
};

/// "switchover", "failover".
std::string_view to_string(LeaderRequest::Kind kind) noexcept;

/// Any member accepts the request. A switchover goes to the leader, which must be running; a
/// failover to the candidate, because the leader may be hung. nullptr: it has no member key.
const PublishedMember* receiver_of(const OperationPlan& plan);

/// For a plan that `changes_leader`.
LeaderRequest leader_request(const OperationPlan& plan);

/// `POST /switchover` or `POST /failover`. `old`: for Patroni before 1.4, where `/failover` with a
/// leader is a switchover.
http_protocol::Request to_http(const LeaderRequest& request, bool old = false);

/// True if this Patroni has no `/switchover`, so that the `old` request must be sent.
bool is_too_old(const LeaderRequest& request, const http_protocol::Response& response);

/// The value of the key `failover` in the DCS.
std::string failover_value(const LeaderRequest& request);

struct NoWrite {
    Reason reason = Reason::none;
    std::string message;
};
/// Returns the write to the DCS after a member has not responded, or why there must be none. The
/// leader must still be the same, and the key `failover` must have no newer request. `{}` in that
/// key is none: Patroni writes it after each request.
std::variant<StoreWrite, NoWrite> decide_write(const LeaderRequest& request, const Cluster& now);

}  // namespace patroni::change_rules
