#include "maintenance/plan_check.hpp"

#include "base/operation_of.hpp"
#include "change/checks.hpp"

#include <memory>
#include <string>
#include <utility>

namespace patroni {
namespace {

class PlanCheck : public std::enable_shared_from_this<PlanCheck> {
public:
    PlanCheck(const change::ClusterIo& io, ClusterReader& reader, OperationPlan plan,
              PlanCheckOptions options, Callback<void(Result<OperationPlan>)> done)
        : io_(io),
          reader_(reader),
          plan_(std::move(plan)),
          options_(options),
          done_(std::move(done)) {}

    void start() { change::needs_checks(plan_) ? read(&plan_.seen) : done_(std::move(plan_)); }

    void cancel() {
        is_cancelled_ = true;
        step_.cancel();
    }

private:
    std::string cluster() const {
        return plan_.group ? plan_.scope + "/" + std::to_string(*plan_.group) : plan_.scope;
    }

    void read(const Cluster* published) {
        if (is_cancelled_) {
            return on_status({});
        }
        step_ = reader_.status(cluster(), options_.status_timeout, published,
                               [self = shared_from_this()](Result<ClusterStatus> now) {
                                   self->on_status(std::move(now));
                               });
    }

    void on_status(Result<ClusterStatus> now) {
        if (is_cancelled_) {
            return done_(cancelled_early());
        }
        if (now) {
            plan_.status = *std::move(now);
        } else if (!plan_.status) {
            plan_.findings.push_back(
                {.kind = Finding::Kind::not_checked,
                 .severity = Finding::Severity::note,
                 .message = "the members were not checked: " + to_line(now.error())});
            return done_(std::move(plan_));
        }
        auto findings = change::check_change(plan_, *plan_.status, options_.is_announced);
        const auto delay = reader_.delay(cluster());
        if (change::waits_for_stream(findings, *plan_.status) &&
            std::chrono::steady_clock::now() + delay < begun_ + options_.reconnect_time) {
            step_ = io_.wait(delay, [self = shared_from_this()] { self->read(nullptr); });
            return;
        }
        change::add_findings(plan_, std::move(findings));
        done_(std::move(plan_));
    }

    const change::ClusterIo& io_;
    ClusterReader& reader_;
    OperationPlan plan_;
    PlanCheckOptions options_;
    Callback<void(Result<OperationPlan>)> done_;
    std::chrono::steady_clock::time_point begun_ = std::chrono::steady_clock::now();
    Operation step_;
    bool is_cancelled_ = false;
};

}  // namespace

Operation check_plan(ChangeClient& client, ClusterReader& reader, OperationPlan plan,
                     PlanCheckOptions options, Callback<void(Result<OperationPlan>)> done) {
    return client.loop().begin<OperationPlan>(
        std::move(done), [&client, &reader, plan = std::move(plan),
                          options](Callback<void(Result<OperationPlan>)> next) mutable {
            const auto check = std::make_shared<PlanCheck>(client.io(), reader, std::move(plan),
                                                           options, std::move(next));
            check->start();
            return operation_of(check);
        });
}

}  // namespace patroni
