#include "maintenance/change_client.hpp"

#include "base/deadline_after.hpp"
#include "base/logging.hpp"
#include "base/operation_of.hpp"
#include "base/text.hpp"
#include "change/change_leader.hpp"
#include "change/execution.hpp"
#include "change/member_view.hpp"
#include "change/plan.hpp"
#include "change/server_versions.hpp"
#include "change/verification.hpp"
#include "client/member_reader.hpp"
#include "client/runtime_impl.hpp"
#include "codec/dcs_values.hpp"
#include "rest/member_api.hpp"
#include "rest/send.hpp"

#include <patroni/capability.hpp>

#include <algorithm>
#include <optional>

namespace patroni {
namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

constexpr milliseconds k_default_timeout{30'000};

std::string groups_of(const std::vector<Cluster>& clusters) {
    std::vector<std::string> groups;
    for (const Cluster& cluster : clusters) {
        if (cluster.group) {
            groups.push_back(std::to_string(*cluster.group));
        }
    }
    return joined(groups);
}

/// `groups` has the groups of a Citus cluster if none was chosen.
OperationPlan make_plan(const std::string& scope, const std::string& groups, const Cluster& seen,
                        Action action) {
    auto plan = change::make_plan(seen, std::move(action));
    // A Citus cluster can also have keys of its own beside its groups.
    const bool needs_group = std::holds_alternative<RemoveCluster>(plan.action) ||
                             (plan.refusal && plan.refusal->reason == Reason::no_cluster);
    if (needs_group && !groups.empty()) {
        plan.refusal.emplace();
        plan.refusal->kind = OutcomeKind::rejected;
        plan.refusal->reason = Reason::no_cluster;
        plan.refusal->message =
            in_quotes(scope) + " is a Citus cluster: choose one of its groups (" + groups + ")";
    }
    if (!scope.empty()) {
        plan.scope = scope;
    }
    return plan;
}

/// True for a change of PostgreSQL parameters. Without a patch, the change is still to be written.
bool needs_versions(const Action& action) {
    const auto* change = std::get_if<ChangeConfig>(&action);
    return change != nullptr &&
           (change->patch.is_null() || change->patch.find("postgresql") != nullptr);
}

Error without_store() {
    return {.kind = ErrorKind::unsupported,
            .message = "this change needs access to the DCS: use the DCS as the source"};
}

milliseconds timeout_of(std::string_view method, std::string_view target) {
    const Capability* row = find_capability(method, target.substr(0, target.find('?')));
    return row ? row->timeout : k_default_timeout;
}

}  // namespace

ChangeClient::ChangeClient(Runtime* runtime, Seeds seeds, OperationsOptions options)
    : loop_(runtime, {.log = log_of(options.member)}),
      seeds_(std::move(seeds)),
      options_(std::move(options)) {
    const OperationsOptions defaults;
    options_.store_timeout = or_default(options_.store_timeout, defaults.store_timeout);
    access_.tls = std::make_shared<const TlsSettings>(options_.member.tls);
    access_.deadlines.connect =
        std::min(or_default(options_.connect_timeout, defaults.connect_timeout), k_longest_timeout);
    access_.credentials = {options_.member.user, options_.member.password,
                           options_.member.authenticate_reads};
    access_.retry = {.more_attempts = options_.more_attempts,
                     .follow_redirects = options_.follow_redirects,
                     .user_agent = options_.user_agent};
    if (is_store(seeds_.kind)) {
        make_store();
    }
    make_io();
}

Operation ChangeClient::read_plan(std::string scope, Action action, std::optional<int> group,
                                  Callback<void(Result<OperationPlan>)> done) {
    use_scope_of_seeds(scope);
    if (store_) {
        store_->path(scope, group);  // Throws if the name is not valid.
    }
    return loop_.begin<OperationPlan>(
        std::move(done), [this, scope = std::move(scope), action = std::move(action),
                          group](Callback<void(Result<OperationPlan>)> next) mutable {
            const auto steps = std::make_shared<Operation>();
            *steps = io_.read(
                scope, [this, scope, action = std::move(action), group, steps,
                        next = std::move(next)](Result<std::vector<Cluster>> clusters) mutable {
                    if (!clusters) {
                        return next(std::move(clusters).error());
                    }
                    const std::string groups = group ? "" : groups_of(*clusters);
                    Cluster seen = change::pick_cluster(*std::move(clusters), scope, group);
                    const bool reads_versions = store_ && needs_versions(action);
                    auto plan = [steps, scope, groups, action = std::move(action),
                                 next = std::move(next)](Result<Cluster> cluster) mutable {
                        next(cluster ? Result<OperationPlan>(
                                           make_plan(scope, groups, *cluster, std::move(action)))
                                     : std::move(cluster).error());
                    };
                    if (!reads_versions) {
                        return plan(std::move(seen));
                    }
                    *steps = change::add_server_versions(io_, std::move(seen), std::move(plan));
                });
            return operation_of(steps);
        });
}

Operation ChangeClient::send(OperationPlan plan, Callback<void(Result<OperationResult>)> done) {
    return loop_.begin<OperationResult>(
        std::move(done),
        [this, plan = std::move(plan)](Callback<void(Result<OperationResult>)> next) mutable {
            return change::execute_plan(loop_.http(), access_, io_, std::move(plan),
                                        options_.member_timeout, std::move(next));
        });
}

Operation ChangeClient::verify(OperationPlan plan, OperationResult result, milliseconds timeout,
                               Callback<void(Result<Outcome>)> done) {
    const auto deadline = deadline_after(timeout);
    return loop_.begin<Outcome>(
        std::move(done), [this, plan = std::move(plan), result = std::move(result),
                          deadline](Callback<void(Result<Outcome>)> next) mutable {
            return change::verify_plan(io_, std::move(plan), result, deadline, std::move(next));
        });
}

Operation ChangeClient::watch(const OperationPlan& plan,
                              Callback<void(std::shared_ptr<const Cluster>)> on_change) {
    if (!store_) {
        return Operation();
    }
    on_change = user_callback(loop_.runtime(), std::move(on_change));
    watch_ = std::make_shared<SharedWatch>();
    return watch_store(plan.scope, plan.group,
                       [watch = watch_, on_change = std::move(on_change)](
                           const std::shared_ptr<const Cluster>& now) mutable {
                           watch->now = now;
                           if (now) {
                               on_change(now);
                           }
                           if (watch->on_verify) {
                               watch->on_verify(now);
                           }
                       });
}

Operation ChangeClient::change_leader(LeaderRequest request, milliseconds timeout,
                                      Callback<void(Result<LeaderResult>)> done) {
    use_scope_of_seeds(request.scope);
    leader_change_deadline_ = deadline_after(positive_or(timeout, k_longest_timeout));
    const auto deadline = deadline_of("POST", "/" + std::string(to_string(request.kind)),
                                      std::min(timeout, k_longest_timeout) * 3 / 4);
    return loop_.begin<LeaderResult>(
        std::move(done), [this, request = std::move(request),
                          deadline](Callback<void(Result<LeaderResult>)> next) mutable {
            return change::change_leader(loop_.http(), access_, io_, std::move(request), deadline,
                                         std::move(next));
        });
}

Operation ChangeClient::ask(Origin member, const RawRequest& request, milliseconds timeout,
                            Callback<void(Result<Reply<RawRequest::Data>>)> done) {
    using Data = Reply<RawRequest::Data>;
    protocol::Request http;
    http.method = request.method;
    http.target = request.target;
    http.body = request.body;
    const auto deadline = deadline_of(request.method, request.target, timeout);
    return loop_.begin<Data>(
        std::move(done), [this, member = std::move(member), http = std::move(http),
                          deadline](Callback<void(Result<Data>)> next) mutable {
            const auto start = steady_clock::now();
            return rest::send(
                loop_.http(), access_.to(std::move(member), deadline), std::move(http),
                [start, next = std::move(next)](Result<protocol::Response> response) mutable {
                    if (!response) {
                        return next(std::move(response).error());
                    }
                    Data reply;
                    auto clean = protocol::without_secrets(*std::move(response));
                    reply.status = clean.status;
                    reply.headers = std::move(clean.headers);
                    reply.body = std::move(clean.body);
                    reply.elapsed = std::chrono::duration_cast<std::chrono::microseconds>(
                        steady_clock::now() - start);
                    next(std::move(reply));
                });
        });
}

void ChangeClient::use_scope_of_seeds(std::string& scope) const {
    if (scope.empty()) {
        scope = seeds_.scope;
    }
}

transport::SteadyTime ChangeClient::deadline_of(std::string_view method, std::string_view target,
                                                milliseconds timeout) const {
    return deadline_after(
        positive_or(timeout, positive_or(options_.member_timeout, timeout_of(method, target))));
}

milliseconds ChangeClient::store_timeout() const {
    const auto left =
        std::chrono::ceil<milliseconds>(leader_change_deadline_ - steady_clock::now());
    return std::min(std::max(left, milliseconds(1)), options_.store_timeout);
}

void ChangeClient::make_store() {
    store_.emplace(loop_.runtime(), seeds_,
                   StoreOptions{.writable = true, .log = log_of(options_.member)});
}

void ChangeClient::make_io() {
    io_.read = [this](const std::string& scope, change::ClusterIo::OnClusters done) {
        if (!store_) {
            const auto timeout = std::min(k_members_timeout, store_timeout());
            return read_from_members(loop_.http(), seeds_,
                                     access_.to({}, steady_clock::now() + timeout), scope,
                                     std::move(done));
        }
        try {
            store_->path(scope, std::nullopt);  // Throws if the name is not valid.
        } catch (const Failure& failure) {
            return fail(failure.error(), std::move(done));
        }
        return store_->start_clusters(scope, store_timeout(), std::move(done));
    };
    if (store_) {
        io_.watch = [this](const std::string& scope, std::optional<int> group,
                           change::ClusterIo::OnClusterChanged changed) {
            return verification_watch(scope, group, std::move(changed));
        };
    }
    io_.write = [this](StoreWrite write, change::ClusterIo::OnWritten done) {
        return store_ ? store_->start_write(std::move(write), store_timeout(), std::move(done))
                      : fail(without_store(), std::move(done));
    };
    io_.remove = [this](const std::string& scope, std::optional<int> group,
                        change::ClusterIo::OnWritten done) {
        return store_ ? store_->start_remove_cluster(scope, group, store_timeout(), std::move(done))
                      : fail(without_store(), std::move(done));
    };
    io_.get_status = [this](const Origin& member, milliseconds timeout,
                            Callback<void(Result<MemberStatus>)> done) {
        rest::MemberAccess access = access_.to(member, steady_clock::now() + timeout);
        access.is_polling = true;
        return rest::get_status(loop_.http(), access, std::move(done));
    };
    io_.get_history = [this](const Origin& member, Callback<void(Result<History>)> done) {
        protocol::Request request;
        request.method = "GET";
        request.target = "/history";
        return rest::send(loop_.http(), access_.to(member, steady_clock::now() + k_members_timeout),
                          std::move(request),
                          [done = std::move(done)](Result<protocol::Response> response) mutable {
                              done(response ? codec::decode_history(response->body)
                                            : std::move(response).error());
                          });
    };
    io_.wait = [this](milliseconds pause, Callback<void()> done) {
        return loop_.http().wait(pause, std::move(done));
    };
}

Operation ChangeClient::verification_watch(const std::string& scope, std::optional<int> group,
                                           change::ClusterIo::OnClusterChanged changed) {
    if (!watch_ || !watch_->now || watch_->now->path != store_->path(scope, group)) {
        return watch_store(scope, group, std::move(changed));
    }
    watch_->on_verify = std::move(changed);
    loop_.runtime().post([watch = watch_] {
        if (watch->on_verify) {
            watch->on_verify(watch->now);
        }
    });
    return Operation([watch = watch_] { watch->on_verify = nullptr; });
}

Operation ChangeClient::watch_store(const std::string& scope, std::optional<int> group,
                                    Callback<void(std::shared_ptr<const Cluster>)> changed) {
    return store_->start_watch(
        scope, {}, [group, changed = std::move(changed)](const StoreEvent& event) mutable {
            if (event.kind == StoreEvent::Kind::ended) {
                changed(nullptr);
            } else if (event.cluster && event.group == group) {
                changed(event.cluster);
            }
        });
}

}  // namespace patroni
