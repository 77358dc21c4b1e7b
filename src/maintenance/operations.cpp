#include "base/deadline_after.hpp"
#include "base/logging.hpp"
#include "change/catch_up.hpp"
#include "change/member_trust.hpp"
#include "change/plan.hpp"
#include "change/plan_match.hpp"
#include "maintenance/change_client.hpp"
#include "maintenance/plan_check.hpp"

#include <patroni/operations.hpp>

#include <optional>
#include <utility>

namespace patroni {
namespace {

using std::chrono::milliseconds;

template <class T>
using OnResult = Callback<void(Result<T>)>;

/// Calls `second(plan, done)` with the result of `first(on_plan)`. Both return an Operation.
template <class T, class First, class Second>
Operation with_plan(First first, Second second, OnResult<T> done) {
    struct Steps {
        Operation present;
        bool is_cancelled = false;
    };
    const auto steps = std::make_shared<Steps>();
    steps->present = first([steps, second = std::move(second),
                            done = std::move(done)](Result<OperationPlan> plan) mutable {
        if (!plan) {
            return done(std::move(plan).error());
        }
        if (steps->is_cancelled) {
            return done(cancelled_early());
        }
        steps->present = second(*std::move(plan), std::move(done));
    });
    return Operation([steps] {
        steps->is_cancelled = true;
        steps->present.cancel();
    });
}

}  // namespace

class [[gnu::visibility("hidden")]] Operations::Impl {
public:
    Impl(Runtime* runtime, Seeds seeds, OperationsOptions options)
        : client(runtime, seeds, options),
          seeds_(std::move(seeds)),
          user_(options.member.user),
          reading_{.client = {.member_tls = std::move(options.member.tls),
                              .uses_member_names = true,
                              .log = log_of(options.member)}} {
        make_reader();
    }

    const OwningProcess& owner() const noexcept { return client.owner(); }

    Operation prepare(std::string scope, Action action, std::optional<int> group,
                      OnResult<OperationPlan> done) {
        const auto read = [&](OnResult<OperationPlan> next) {
            return client.read_plan(std::move(scope), std::move(action), group, std::move(next));
        };
        const auto check = [this](OperationPlan plan, OnResult<OperationPlan> next) {
            return check_plan(client, *reader_, std::move(plan), {}, std::move(next));
        };
        return only_for(owner(), with_plan<OperationPlan>(
                                     [&](OnResult<OperationPlan> next) {
                                         return with_plan<OperationPlan>(read, check,
                                                                         std::move(next));
                                     },
                                     [this](OperationPlan plan, OnResult<OperationPlan> next) {
                                         return check_receivers(std::move(plan), std::move(next));
                                     },
                                     std::move(done)));
    }

    Operation execute(OperationPlan plan, OnResult<OperationResult> done) {
        const auto wait = [&](OnResult<OperationPlan> next) {
            return check_receivers(std::move(plan), std::move(next));
        };
        auto send = [this, was_refused = plan.refusal.has_value()](OperationPlan checked,
                                                                   OnResult<OperationResult> next) {
            if (checked.refusal && !was_refused) {
                return explain_refusal(std::move(checked), std::move(next));
            }
            return client.send(std::move(checked), std::move(next));
        };
        return only_for(owner(), with_plan<OperationResult>(wait, send, std::move(done)));
    }

    template <class T, class Start>
    T block(Start start) {
        return client.block<T>(std::move(start), [this] { make_reader(); });
    }

    ChangeClient client;

private:
    void make_reader() { reader_.emplace(client.loop().runtime(), seeds_, reading_); }

    /// The last check of `prepare`, and the first one of `execute`.
    Operation check_receivers(OperationPlan plan, OnResult<OperationPlan> done) {
        return client.loop().begin<OperationPlan>(
            std::move(done), [this, plan = std::move(plan)](OnResult<OperationPlan> next) mutable {
                if (auto trusted = change::check_trust(seeds_, user_, plan); !trusted) {
                    next(std::move(trusted).error());
                    return Operation();
                }
                if (plan.refusal || !plan.leader_request) {
                    next(std::move(plan));
                    return Operation();
                }
                return change::await_catch_up(
                    client.io(), plan, change::catch_up_timeout(plan, k_longest_timeout),
                    [checked = plan,
                     next = std::move(next)](Result<change::CatchUp> result) mutable {
                        if (!result) {
                            return next(std::move(result).error());
                        }
                        change::apply_catch_up(*result, checked);
                        next(std::move(checked));
                    });
            });
    }

    /// A candidate cannot catch up if the leader has changed, which is then the better reason.
    Operation explain_refusal(OperationPlan plan, OnResult<OperationResult> done) {
        const std::string scope = plan.scope;
        done = user_callback(client.loop().runtime(), std::move(done));
        return client.io().read(scope, [plan = std::move(plan), done = std::move(done)](
                                           Result<std::vector<Cluster>> clusters) mutable {
            OperationResult result;
            result.outcome = *plan.refusal;
            if (clusters) {
                plan.refusal.reset();
                Cluster now = change::pick_cluster(*std::move(clusters), plan.scope, plan.group);
                result.outcome =
                    change::find_mismatch(plan, std::move(now)).value_or(result.outcome);
            }
            done(std::move(result));
        });
    }

    Seeds seeds_;
    std::string user_;
    ClusterReader::Options reading_;
    std::optional<ClusterReader> reader_;  ///< Always set.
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
    return change::make_plan(seen, std::move(action));
}

OperationPlan Operations::prepare(std::string_view scope, Action action, std::optional<int> group) {
    return impl_->block<OperationPlan>([&](Callback<void(Result<OperationPlan>)> done) {
        impl_->prepare(std::string(scope), std::move(action), group, std::move(done));
    });
}

OperationResult Operations::execute(const OperationPlan& plan) {
    return impl_->block<OperationResult>([&](Callback<void(Result<OperationResult>)> done) {
        impl_->execute(plan, std::move(done));
    });
}

Outcome Operations::verify(const OperationPlan& plan, const OperationResult& result,
                           milliseconds timeout) {
    return impl_->block<Outcome>([&](Callback<void(Result<Outcome>)> done) {
        impl_->client.verify(plan, result, timeout, std::move(done));
    });
}

LeaderResult Operations::change_leader(LeaderRequest request, milliseconds timeout) {
    return impl_->block<LeaderResult>([&](Callback<void(Result<LeaderResult>)> done) {
        impl_->client.change_leader(std::move(request), timeout, std::move(done));
    });
}

Reply<RawRequest::Data> Operations::ask(const Origin& member, const RawRequest& request,
                                        milliseconds timeout) {
    using Data = Reply<RawRequest::Data>;
    return impl_->block<Data>([&](Callback<void(Result<Data>)> done) {
        impl_->client.ask(member, request, timeout, std::move(done));
    });
}

Operation Operations::start_prepare(std::string_view scope, Action action, std::optional<int> group,
                                    Callback<void(Result<OperationPlan>)> done) {
    impl_->client.loop().check_start(done);
    return impl_->prepare(std::string(scope), std::move(action), group, std::move(done));
}

Operation Operations::start_execute(const OperationPlan& plan,
                                    Callback<void(Result<OperationResult>)> done) {
    impl_->client.loop().check_start(done);
    return impl_->execute(plan, std::move(done));
}

Operation Operations::start_verify(const OperationPlan& plan, const OperationResult& result,
                                   milliseconds timeout, Callback<void(Result<Outcome>)> done) {
    impl_->client.loop().check_start(done);
    return impl_->client.verify(plan, result, timeout, std::move(done));
}

Operation Operations::start_watch(const OperationPlan& plan,
                                  Callback<void(std::shared_ptr<const Cluster>)> on_change) {
    impl_->client.loop().check_start(on_change);
    return impl_->client.watch(plan, std::move(on_change));
}

Operation Operations::start_change_leader(LeaderRequest request,
                                          Callback<void(Result<LeaderResult>)> done) {
    impl_->client.loop().check_start(done);
    return impl_->client.change_leader(std::move(request), milliseconds(0), std::move(done));
}

Operation Operations::start_ask(const Origin& member, const RawRequest& request,
                                Callback<void(Result<Reply<RawRequest::Data>>)> done) {
    impl_->client.loop().check_start(done);
    return impl_->client.ask(member, request, milliseconds(0), std::move(done));
}

}  // namespace patroni
