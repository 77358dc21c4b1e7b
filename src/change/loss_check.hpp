#pragma once

#include "change/loss_evidence.hpp"

#include <patroni/callback.hpp>
#include <patroni/operation.hpp>

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>

namespace patroni::change {

/// Observes a switchover or failover, and then compares the last position of the old primary with
/// the switch point. Start it before the request is sent. `io` must outlive its requests.
class LossCheck : public std::enable_shared_from_this<LossCheck> {
public:
    /// `reported` is `CatchUp::primary`.
    LossCheck(const ClusterIo& io, OperationPlan plan, const std::optional<WalPosition>& reported);

    /// Polls the old primary until it stops being one, or fails to respond.
    void start();
    /// Pass every state of a watch of the DCS, if the source is one.
    void on_cluster(const Cluster& now) { evidence_.on_cluster(now); }
    /// Waits for the switch point, at most `timeout`. The result is never an Error:
    /// after a cancellation, it has what is known.
    Operation finish(std::string new_leader, std::chrono::milliseconds timeout,
                     Callback<void(Result<DataLoss>)> done);
    void cancel();

private:
    void poll_later();
    void poll();
    void find_switch_point();
    void find_switch_point_later(std::chrono::milliseconds delay);
    void read_history(const Origin& leader);
    void read_last_position();

    const ClusterIo& io_;
    const OperationPlan plan_;
    const PublishedMember* old_primary_;  ///< nullptr if it does not respond.
    LossEvidence evidence_;
    bool is_polling_ = false;
    Operation poll_;

    std::string new_leader_;
    std::chrono::steady_clock::time_point deadline_;
    Callback<void(Result<DataLoss>)> done_;
    int history_reads_ = 0;
    std::optional<std::int64_t> dcs_last_seen_;  ///< Of the new leader at the last of them.
    bool cancelled_ = false;
    Operation step_;
};

}  // namespace patroni::change
