#pragma once

#include "change_steps/change_leader.hpp"
#include "change_steps/send_plan.hpp"
#include "change_steps/verification.hpp"

#include <chrono>
#include <string>
#include <utility>

namespace patroni::testing {

/// The steps of a change one by one, so that a test can act between them. Each throws Failure.
class SingleSteps {
public:
    /// `limits` are those of `execute` and `change_leader`.
    explicit SingleSteps(Seeds seeds, change_steps::RequestLimits limits = {})
        : seeds_(std::move(seeds)), limits_(std::move(limits)) {}

    OperationPlan prepare(std::string scope, Action action, AcceptedRisks accept = {}) const {
        const RunOptions options{.scope = std::move(scope), .accept = accept, .dry_run = true};
        return std::visit([&](auto& task) { return Maintenance(seeds_).run(task, options).plan; },
                          action);
    }

    change_rules::OperationResult execute(const OperationPlan& plan) const {
        if (plan.refusal) {
            return {*plan.refusal, {}, {}};
        }
        change_steps::StepLoop loop({});
        change_steps::Requests requests(loop, seeds_, {}, limits_);
        return change_steps::send_plan(requests, plan).value();
    }

    Outcome verify(const OperationPlan& plan, const change_rules::OperationResult& result,
                   std::chrono::milliseconds timeout) const {
        change_steps::StepLoop loop({});
        change_steps::Requests requests(loop, seeds_, {}, limits_);
        return change_steps::verify_plan(requests, plan, result, timeout);
    }

    change_rules::LeaderResult change_leader(const change_rules::LeaderRequest& request) const {
        change_steps::StepLoop loop({});
        change_steps::Requests requests(loop, seeds_, {}, limits_);
        const auto timeout = requests.member_timeout(change_steps::call_of(request).timeout);
        return change_steps::change_leader(requests, request, timeout).value();
    }

    http_protocol::Response ask(const Origin& member, const RawRequest& request,
                                const MemberOptions& options = {}) const {
        change_steps::StepLoop loop({});
        change_steps::Requests requests(loop, seeds_, options, limits_);
        http_protocol::Request http;
        http.method = request.method;
        http.target = request.target;
        http.body = request.body;
        return requests.send(member, std::move(http), std::chrono::seconds(30)).value();
    }

private:
    Seeds seeds_;
    change_steps::RequestLimits limits_;
};

}  // namespace patroni::testing
