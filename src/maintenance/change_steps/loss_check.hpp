#pragma once

#include "change_rules/loss_evidence.hpp"
#include "change_steps/requests.hpp"
#include "transport/loop_timer.hpp"

#include <chrono>
#include <memory>
#include <optional>
#include <string>

namespace patroni::change_steps {

/// Observes a switchover or failover, and then compares the last position of the old primary with
/// the switch point. Create it before the request is sent: while other steps run the loop, it polls
/// the old primary until that stops being one, or fails to respond.
class LossCheck {
public:
    /// `reported` is `CatchUp::primary`. `plan` must outlive this object.
    LossCheck(Requests& requests, const OperationPlan& plan,
              const std::optional<change_rules::WalPosition>& reported);
    ~LossCheck() { stop_polls(); }
    LossCheck(const LossCheck&) = delete;
    LossCheck& operator=(const LossCheck&) = delete;

    /// Pass every state of a watch of the DCS, if the source is one.
    void on_cluster(const Cluster& now) { evidence_.on_cluster(now); }
    /// Waits for the switch point, at most `timeout`. After a cancellation, the result has what is
    /// known.
    change_rules::DataLoss finish(const std::string& new_leader, std::chrono::milliseconds timeout);

private:
    void poll_later();
    void poll();
    void stop_polls();
    void read_switch_point(const std::string& new_leader, std::chrono::milliseconds timeout);
    void read_last_position();

    Requests& requests_;
    const OperationPlan& plan_;
    const PublishedMember* old_primary_;  ///< nullptr if it does not respond.
    change_rules::LossEvidence evidence_;
    transport::LoopTimer timer_;
    Operation poll_;
    /// Reset at the end of the polls, because a cancelled one still has a result.
    std::shared_ptr<const bool> is_polling_ = std::make_shared<bool>(true);
};

}  // namespace patroni::change_steps
