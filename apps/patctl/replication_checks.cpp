// The part of ClusterChanger that protects commits when a primary is replaced.
#include "patctl/cluster_changer.hpp"

#include <algorithm>
#include <utility>

namespace patctl {
namespace {

using patroni::change::CatchUp;
using patroni::change::DataLoss;
using std::chrono::milliseconds;

/// With --anyway, the positions are needed only for a warning, and for the report of a loss.
constexpr milliseconds k_forced_timeout{1000};

milliseconds time_left(const OperationLoop& loop) {
    return std::max(milliseconds(1), std::chrono::ceil<milliseconds>(
                                         loop.deadline() - std::chrono::steady_clock::now()));
}

}  // namespace

patroni::Result<void> ClusterChanger::check_replication(patroni::OperationPlan& plan) {
    if (plan.refusal || !plan.leader_request) {
        return {};
    }
    OperationLoop& loop = access_.loop();
    // With --timeout, the change itself needs the other half.
    milliseconds timeout = options_.has_timeout ? time_left(loop) / 2 : milliseconds::max();
    // In other commands, --anyway is for other checks.
    const bool accepts_loss =
        options_.anyway && std::holds_alternative<patroni::FailOver>(plan.action);
    if (accepts_loss) {
        timeout = std::min(timeout, k_forced_timeout);
    }
    auto result = loop.run<CatchUp>([&](auto done) {
        return patroni::change::await_catch_up(operations_->io(), plan, timeout, std::move(done));
    });
    if (!result) {
        return std::move(result).error();
    }
    if (result->refusal && accepts_loss) {
        result->warnings.push_back(result->refusal->message);
    } else {
        plan.refusal = result->refusal;
    }
    for (const std::string& warning : result->warnings) {
        if (std::ranges::count(plan.warnings, warning) == 0) {
            plan.warnings.push_back(warning);
        }
    }
    catch_up_ = *std::move(result);
    return {};
}

/// A loss makes a switchover fail. The user of a failover has accepted it.
void ClusterChanger::report_loss(patroni::codec::OperationReport& report) {
    if (!report.outcome || !report.outcome->new_leader ||
        report.outcome->kind != patroni::OutcomeKind::done) {
        return;
    }
    patroni::Outcome& outcome = *report.outcome;
    OperationLoop& loop = access_.loop();
    const auto loss = loop.run<DataLoss>([&](auto done) {
        const auto timeout = loop.is_cancelled() ? milliseconds(0) : time_left(loop) / 2;
        return loss_check_->finish(*outcome.new_leader, timeout, std::move(done));
    });
    if (!loss || loss->kind == DataLoss::Kind::none) {
        return;
    }
    outcome.message += (outcome.message.empty() ? "" : "; ") + loss->message;
    if (loss->kind != DataLoss::Kind::lost) {
        return;
    }
    if (std::holds_alternative<patroni::FailOver>(report.plan.action)) {
        print_warning(terminal_, loss->message);
    } else if (outcome.reason == patroni::Reason::none) {
        outcome.reason = patroni::Reason::data_lost;
    }
}

}  // namespace patctl
