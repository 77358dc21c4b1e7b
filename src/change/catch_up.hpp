#pragma once

#include <patroni/callback.hpp>
#include <patroni/lsn.hpp>
#include <patroni/operation.hpp>
#include <patroni/operation_plan.hpp>

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace patroni::change {

struct ClusterIo;

struct WalPosition {
    Lsn lsn;
    std::optional<std::int64_t> timeline;  ///< Patroni >= 1.4.
};

/// The result of await_catch_up.
struct CatchUp {
    /// The position that the primary reported at the beginning; nullopt if it reported none.
    std::optional<WalPosition> primary;
    std::optional<Outcome> refusal;
    std::vector<std::string> warnings;
};

/// The member that a leader change replaces: the leader, or else a primary without the leader lock.
/// nullptr if there is none.
const PublishedMember* replaced_primary(const Cluster& seen);

/// Waits until the candidate of a switchover or failover has received the WAL that the primary has
/// now. Its state proves nothing: both ends of a dead connection report `streaming` until their
/// timeouts have passed.
///
/// - Without a named candidate, one eligible member is enough. Patroni prefers the most WAL.
/// - A failover does not wait unless the primary reports a position.
/// - If no member responds, the positions in the DCS are compared.
///
/// It waits 10 s, or one HA loop for the DCS, but never longer than `timeout`. Members get only
/// `GET /patroni`. The only Error is `cancelled`. `io` must outlive the operation.
Operation await_catch_up(const ClusterIo& io, const OperationPlan& plan,
                         std::chrono::milliseconds timeout, Callback<void(Result<CatchUp>)> done);

/// Returns how long `await_catch_up` may take for this plan, if `timeout` is available.
std::chrono::milliseconds catch_up_timeout(const OperationPlan& plan,
                                           std::chrono::milliseconds timeout);

/// Adds the warnings to the plan, and the refusal unless its action accepts the loss.
void apply_catch_up(const CatchUp& result, OperationPlan& plan);

}  // namespace patroni::change
