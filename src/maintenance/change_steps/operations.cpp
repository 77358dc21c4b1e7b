// Operations offers the steps of Maintenance one by one.
#include "base/deadline_after.hpp"
#include "base/logging.hpp"
#include "change_rules/plan.hpp"
#include "change_steps/change_leader.hpp"
#include "change_steps/changer.hpp"
#include "change_steps/kept_connection.hpp"
#include "change_steps/task_threads.hpp"
#include "change_steps/verification.hpp"
#include "entry_points/runtime_impl.hpp"
#include "rest/send.hpp"

#include <patroni/operations.hpp>
#include <patroni/types/capability.hpp>

#include <algorithm>
#include <functional>
#include <memory>
#include <optional>
#include <utility>

namespace patroni {
namespace {

using change_steps::Changer;
using change_steps::KeptConnection;
using change_steps::Session;
using std::chrono::milliseconds;
using RawReply = Reply<RawRequest::Data>;

/// A step throws Failure.
template <class T>
struct Step {
    std::function<T(Session&)> run;
    milliseconds timeout{0};  ///< 0: only its requests have limits.
    bool is_dry_run = false;
};

Step<OperationPlan> prepare_step(std::string_view scope, Action action, std::optional<int> group) {
    const auto run = [scope = std::string(scope), action = std::move(action),
                      group](Session& session) {
        Changer changer(session);
        ChangeReport report;
        report.plan = changer.plan(scope, group, action).value();
        change_rules::refuse_ambiguous_names(report.plan, action);
        changer.check(report).value();
        return std::move(report.plan);
    };
    return {.run = run, .is_dry_run = true};
}

Step<OperationResult> execute_step(const OperationPlan& plan) {
    return {[plan](Session& session) {
        session.check_trust(plan).value();
        ChangeReport report;
        report.plan = plan;
        return Changer(session).execute(report).value();
    }};
}

Step<Outcome> verify_step(const OperationPlan& plan, const OperationResult& result,
                          milliseconds timeout) {
    return {[plan, result, timeout](Session& session) {
        if (result.outcome.reason == Reason::switchover_failed) {
            return result.outcome;  // Patroni has given up, so no other leader will appear.
        }
        Outcome outcome = change_steps::verify_plan(session.requests(), plan, result, timeout);
        change_rules::set_new_leader_alias(outcome, plan.seen);
        return outcome;
    }};
}

/// The member gets three quarters of `timeout`. The rest is for the DCS, which is needed if the
/// member does not respond.
Step<LeaderResult> change_leader_step(LeaderRequest request, milliseconds timeout) {
    timeout = std::clamp(timeout, milliseconds(0), k_longest_timeout);
    const auto run = [request = std::move(request), timeout](Session& session) mutable {
        if (request.scope.empty()) {
            request.scope = session.seeds().scope;
        }
        change_steps::Requests& requests = session.requests();
        const milliseconds usual = requests.member_timeout(change_steps::call_of(request).timeout);
        return change_steps::change_leader(requests, request, positive_or(timeout * 3 / 4, usual))
            .value();
    };
    return {run, timeout};
}

change_steps::RequestLimits limits_of(const OperationsOptions& options) {
    const change_steps::RequestLimits defaults;
    return {.store_timeout = or_default(options.store_timeout, defaults.store_timeout),
            .member_timeout = options.member_timeout,
            .connect_timeout = or_default(options.connect_timeout, defaults.connect_timeout),
            .retry = {.more_attempts = options.more_attempts,
                      .follow_redirects = options.follow_redirects,
                      .user_agent = options.user_agent}};
}

milliseconds usual_timeout(const RawRequest& request) {
    constexpr milliseconds k_of_unknown_request{30'000};
    const std::string_view target = request.target;
    const Capability* row = find_capability(request.method, target.substr(0, target.find('?')));
    return row != nullptr ? row->timeout : k_of_unknown_request;
}

RawReply reply_of(http_protocol::Response response, transport::SteadyTime begun) {
    auto clean = http_protocol::without_secrets(std::move(response));
    RawReply reply;
    reply.status = clean.status;
    reply.headers = std::move(clean.headers);
    reply.body = std::move(clean.body);
    reply.elapsed = std::chrono::duration_cast<std::chrono::microseconds>(
        std::chrono::steady_clock::now() - begun);
    return reply;
}

}  // namespace

class [[gnu::visibility("hidden")]] Operations::Impl {
public:
    Impl(Runtime* runtime, Seeds seeds, OperationsOptions options)
        : loop(runtime, {.log = log_of(options.member)}),
          seeds_(std::move(seeds)),
          limits_(limits_of(options)),
          member_(std::move(options.member)),
          access_(change_steps::member_access(member_, limits_)) {
        if (is_store(seeds_.kind)) {
            store_.emplace(loop.runtime(), seeds_, StoreOptions{.log = log_of(member_)});
        }
    }

    const OwningProcess& owner() const noexcept { return loop.owner(); }

    /// Throws Failure (config) if the DCS can have no such cluster.
    void check_name(std::string_view scope, std::optional<int> group) const {
        if (store_) {
            store_->path(scope.empty() ? seeds_.scope : scope, group);
        }
    }

    template <class T>
    T run(const Step<T>& step) {
        loop.check_blocking();
        return run(step, member_, {});
    }

    template <class T>
    Operation start(Step<T> step, Callback<void(Result<T>)> done) {
        loop.check_start(done);
        return loop.begin<T>(std::move(done),
                             [this, step = std::move(step)](Callback<void(Result<T>)> next) {
                                 return start_now(step, std::move(next));
                             });
    }

    Operation watch(const OperationPlan& plan,
                    Callback<void(std::shared_ptr<const Cluster>)> on_change) {
        if (!store_) {
            return {};
        }
        return change_steps::watch_cluster(
            *store_, plan,
            [on_change = std::move(on_change)](std::shared_ptr<const Cluster> now) mutable {
                if (now) {
                    on_change(std::move(now));
                }
            });
    }

    milliseconds timeout_of(const RawRequest& request, milliseconds timeout) const {
        return positive_or(timeout, positive_or(limits_.member_timeout, usual_timeout(request)));
    }

    Operation ask(const Origin& member, const RawRequest& request, milliseconds timeout,
                  Callback<void(Result<RawReply>)> done) {
        http_protocol::Request http;
        http.method = request.method;
        http.target = request.target;
        http.body = request.body;
        timeout = timeout_of(request, timeout);
        const auto send = [this, access = access_.to(member, deadline_after(timeout)),
                           http = std::move(http)](Callback<void(Result<RawReply>)> next) {
            return rest::send(loop.http(), access, http,
                              [begun = std::chrono::steady_clock::now(), next = std::move(next)](
                                  Result<http_protocol::Response> response) mutable {
                                  if (!response) {
                                      return next(std::move(response).error());
                                  }
                                  next(reply_of(*std::move(response), begun));
                              });
        };
        return loop.begin<RawReply>(std::move(done), send);
    }

    CallLoop loop;

private:
    template <class T>
    Operation start_now(const Step<T>& step, Callback<void(Result<T>)> done) {
        // Shared, because it is also needed if no thread can be started.
        const auto shared = std::make_shared<Callback<void(Result<T>)>>(std::move(done));
        const auto thread =
            std::make_shared<change_steps::TaskThread>(loop.runtime(), std::stop_token());
        try {
            return threads_.start<T>(
                thread,
                [this, step, member = thread->on_runtime(member_), stop = thread->stop_token()] {
                    return run(step, member, stop);
                },
                [shared](Result<T> result) { (*shared)(std::move(result)); });
        } catch (const Failure& failure) {
            (*shared)(failure.error());
            return {};
        }
    }

    template <class T>
    T run(const Step<T>& step, const MemberOptions& member, const std::stop_token& stop) {
        auto connection = connection_.take(seeds_);
        std::optional<Session> session;
        session.emplace(seeds_, Session::Options{.maintenance = {.member = member},
                                                 .run = {.timeout = step.timeout,
                                                         .dry_run = step.is_dry_run,
                                                         .waits = false,
                                                         .stop = stop},
                                                 .limits = limits_,
                                                 .runtime = connection->runtime});
        T result = step.run(*session);
        session.reset();  // Before another thread can get its runtime.
        connection_.keep(std::move(connection));
        return result;
    }

    Seeds seeds_;
    change_steps::RequestLimits limits_;
    MemberOptions member_;
    rest::MemberAccess access_;
    std::optional<Store> store_;  ///< For watches. It also keeps a login to Kubernetes.
    KeptConnection connection_;
    /// The last member, so that the threads end before what they use.
    change_steps::TaskThreads threads_;
};

Operations::Operations(Seeds seeds, OperationsOptions options)
    : impl_(std::make_unique<Impl>(nullptr, std::move(seeds), std::move(options))) {}
Operations::Operations(Runtime& runtime, Seeds seeds, OperationsOptions options)
    : impl_(std::make_unique<Impl>(&runtime, std::move(seeds), std::move(options))) {}
Operations::Operations(Operations&&) noexcept = default;

Operations::~Operations() {
    abandon_if_inherited(impl_);
}

Operations& Operations::operator=(Operations&& other) noexcept {
    abandon_if_inherited(impl_);
    impl_ = std::move(other.impl_);
    return *this;
}

OperationPlan Operations::plan(const Cluster& seen, Action action) {
    OperationPlan made = change_rules::make_plan(seen, action);
    change_rules::refuse_ambiguous_names(made, std::move(action));
    return made;
}

OperationPlan Operations::prepare(std::string_view scope, Action action, std::optional<int> group) {
    impl_->check_name(scope, group);
    return impl_->run(prepare_step(scope, std::move(action), group));
}

OperationResult Operations::execute(const OperationPlan& plan) {
    return impl_->run(execute_step(plan));
}

Outcome Operations::verify(const OperationPlan& plan, const OperationResult& result,
                           milliseconds timeout) {
    return impl_->run(verify_step(plan, result, timeout));
}

LeaderResult Operations::change_leader(LeaderRequest request, milliseconds timeout) {
    return impl_->run(change_leader_step(std::move(request), timeout));
}

RawReply Operations::ask(const Origin& member, const RawRequest& request, milliseconds timeout) {
    return impl_->loop.block<RawReply>(
        impl_->timeout_of(request, timeout),
        [&](milliseconds left, Callback<void(Result<RawReply>)> done) {
            impl_->ask(member, request, left, std::move(done));
        });
}

Operation Operations::start_prepare(std::string_view scope, Action action, std::optional<int> group,
                                    Callback<void(Result<OperationPlan>)> done) {
    impl_->check_name(scope, group);
    return impl_->start(prepare_step(scope, std::move(action), group), std::move(done));
}

Operation Operations::start_execute(const OperationPlan& plan,
                                    Callback<void(Result<OperationResult>)> done) {
    return impl_->start(execute_step(plan), std::move(done));
}

Operation Operations::start_verify(const OperationPlan& plan, const OperationResult& result,
                                   milliseconds timeout, Callback<void(Result<Outcome>)> done) {
    return impl_->start(verify_step(plan, result, timeout), std::move(done));
}

Operation Operations::start_watch(const OperationPlan& plan,
                                  Callback<void(std::shared_ptr<const Cluster>)> on_change) {
    impl_->loop.check_start(on_change);
    return impl_->watch(plan, std::move(on_change));
}

Operation Operations::start_change_leader(LeaderRequest request,
                                          Callback<void(Result<LeaderResult>)> done) {
    return impl_->start(change_leader_step(std::move(request), milliseconds(0)), std::move(done));
}

Operation Operations::start_ask(const Origin& member, const RawRequest& request,
                                Callback<void(Result<RawReply>)> done) {
    impl_->loop.check_start(done);
    return impl_->ask(member, request, milliseconds(0), std::move(done));
}

}  // namespace patroni
