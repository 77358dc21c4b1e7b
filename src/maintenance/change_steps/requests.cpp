#include "change_steps/requests.hpp"

#include "base/deadline_after.hpp"
#include "base/logging.hpp"
#include "base/operation_of.hpp"
#include "base/text.hpp"
#include "change_rules/plan.hpp"
#include "codec/member_decoder.hpp"
#include "entry_points/shared_store.hpp"
#include "listing/key_search.hpp"
#include "observe/cluster_choice.hpp"
#include "requests/dispatcher.hpp"
#include "rest/address_map.hpp"
#include "rest/send.hpp"

#include <algorithm>
#include <utility>

namespace patroni::change_steps {
namespace {

using std::chrono::milliseconds;

/// Without a response, the change goes ahead.
constexpr milliseconds k_alarm_timeout{1500};

Error without_store() {
    return {.kind = ErrorKind::unsupported,
            .message = "this change needs access to the DCS: use the DCS as the source"};
}

/// An old etcd has no v3 API.
bool lacks_api(const Error& error) {
    return error.kind == ErrorKind::unsupported || error.http_status == 404;
}

/// The requests of one poll.
struct PollRound {
    void cancel() { std::ranges::for_each(requests, &Operation::cancel); }

    PolledMembers members;
    Callback<void(Result<change_rules::Statuses>)> done;
    std::vector<Operation> requests = {};
    std::size_t ended = 0;
    change_rules::Statuses statuses = {};

    void on_response(const std::string& name, Result<MemberStatus> status) {
        if (status &&
            codec::identity_mismatch(*status, members.scope, name, members.system_identifier)
                .empty()) {
            statuses.emplace(name, *std::move(status));
        }
        if (++ended == members.apis.size()) {
            done(std::move(statuses));
        }
    }
};

}  // namespace

rest::MemberAccess member_access(const MemberOptions& options, const RequestLimits& limits) {
    rest::MemberAccess access;
    access.tls = std::make_shared<const TlsSettings>(options.tls);
    access.deadlines.connect = std::min(limits.connect_timeout, k_longest_timeout);
    access.credentials = {options.user, options.password, options.authenticate_reads};
    access.retry = limits.retry;
    return access;
}

Requests::Requests(StepLoop& loop, Seeds seeds, const MemberOptions& options, RequestLimits limits,
                   std::shared_ptr<TaskContainers> containers)
    : loop_(loop),
      calls_(&loop.runtime(), {.log = options.log}),
      seeds_(std::move(seeds)),
      member_reads_{.containers = std::move(containers), .is_for_change = true},
      limits_(std::move(limits)),
      access_(member_access(options, limits_)),
      store_options_{.writable = true, .log = options.log} {
    if (is_store(seeds_.kind)) {
        store_.emplace(loop.runtime(), seeds_, store_options_);
    }
}

void Requests::prepare_for(const Action& action) {
    needs_keys_ =
        seeds_.kind == Seeds::Kind::registrator && std::holds_alternative<RemoveCluster>(action);
}

Result<void> Requests::find_keys(const std::string& scope) {
    const auto is_wanted = [this](const Cluster& cluster) {
        const std::string& chosen = seeds_.registrator_options.system_identifier;
        return !cluster.keys.empty() && (chosen.empty() || cluster.initialize == chosen);
    };
    std::optional<Store> found;
    Result<void> unread;
    for (const Seeds& source : stores_beside(seeds_, scope)) {
        Store store(loop_.runtime(), source, store_options_);
        const auto clusters = read_from(store, scope);
        if (!clusters && !lacks_api(clusters.error())) {
            unread = clusters.error();
        }
        if (!clusters || std::ranges::none_of(*clusters, is_wanted)) {
            continue;
        }
        if (found) {
            return Error{.kind = ErrorKind::conflict,
                         .message = in_quotes(scope) +
                                    " has keys in both APIs of etcd. Use etcd:// or etcd3:// as "
                                    "the source"};
        }
        found.emplace(std::move(store));
    }
    store_ = std::move(found);
    return store_ ? Result<void>() : unread;
}

Result<std::vector<Cluster>> Requests::read_groups(const std::string& scope) {
    using Clusters = std::vector<Cluster>;
    if (needs_keys_ && !store_) {
        if (auto searched = find_keys(scope); !searched) {
            return std::move(searched).error();
        }
    }
    if (!store_) {
        const auto deadline = deadline_after(std::min(k_members_timeout, limits_.store_timeout));
        return loop_.run<Clusters>([&](auto done) {
            return read_from_members(calls_.dispatcher(), seeds_, member_reads_,
                                     access_.to({}, deadline), scope, std::move(done));
        });
    }
    return read_from(*store_, scope);
}

Result<std::vector<Cluster>> Requests::read_from(Store& store, const std::string& scope) {
    if (scope.empty()) {
        return Error{
            .kind = ErrorKind::config,
            .message = "the task names no cluster. Give its scope (RunOptions::scope in C++)"};
    }
    try {
        store.path(scope, std::nullopt);
    } catch (const Failure& failure) {  // The name is not valid.
        return failure.error();
    }
    auto clusters = loop_.run<std::vector<Cluster>>([&](auto done) {
        return store.start_clusters(scope, limits_.store_timeout, std::move(done));
    });
    if (clusters) {
        for (Cluster& cluster : *clusters) {
            rest::map_addresses(seeds_, cluster);
        }
    }
    return clusters;
}

Result<Cluster> Requests::read(const std::string& scope, std::optional<int> group) {
    auto groups = read_groups(scope);
    if (!groups) {
        return std::move(groups).error();
    }
    return observe::pick_cluster(*std::move(groups), scope, group);
}

StoreAlarm Requests::read_alarm() {
    if (!store_) {
        return StoreAlarm::none;
    }
    const auto backend = open_store(calls_, seeds_);  // It shares the connection of `store_`.
    if (!backend || !(*backend)->has_alarms()) {
        return StoreAlarm::none;
    }
    const auto deadline = deadline_after(std::min(k_alarm_timeout, limits_.store_timeout / 2));
    const auto alarm = loop_.run<StoreAlarm>(
        [&](auto done) { return (*backend)->start_read_alarm(deadline, std::move(done)); });
    return alarm ? *alarm : StoreAlarm::none;
}

Result<StoreOutcome> Requests::write(StoreWrite write) {
    if (!store_) {
        return without_store();
    }
    return loop_.run<StoreOutcome>([&](auto done) {
        return store_->start_write(std::move(write), limits_.store_timeout, std::move(done));
    });
}

Result<StoreOutcome> Requests::remove(const std::string& scope, std::optional<int> group) {
    if (!store_) {
        return without_store();
    }
    return loop_.run<StoreOutcome>([&](auto done) {
        return store_->start_remove_cluster(scope, group, limits_.store_timeout, std::move(done));
    });
}

Operation Requests::start_watch(const OperationPlan& plan,
                                Callback<void(std::shared_ptr<const Cluster>)> on_change) {
    return watch_cluster(*store_, plan,
                         [seeds = seeds_, on_change = std::move(on_change)](
                             std::shared_ptr<const Cluster> now) mutable {
                             on_change(rest::with_mapped_addresses(seeds, std::move(now)));
                         });
}

Result<MemberStatus> Requests::get_status(const Origin& member) {
    return loop_.run<MemberStatus>(
        [&](auto done) { return start_get_status(member, k_probe_timeout, std::move(done)); });
}

Operation Requests::start_get_status(const Origin& member, milliseconds timeout,
                                     Callback<void(Result<MemberStatus>)> done) {
    return calls_.dispatcher().get_status(access_.to(member, deadline_after(timeout)),
                                          std::move(done));
}

change_rules::Statuses Requests::poll(const PolledMembers& members, milliseconds timeout) {
    if (members.apis.empty()) {
        return {};
    }
    auto statuses = loop_.run<change_rules::Statuses>([&](auto done) {
        const auto round = std::make_shared<PollRound>(PollRound{members, std::move(done)});
        for (const auto& member : members.apis) {
            round->requests.push_back(start_get_status(
                member.second, timeout, [round, name = member.first](Result<MemberStatus> status) {
                    round->on_response(name, std::move(status));
                }));
        }
        return operation_of(round);
    });
    return statuses ? *std::move(statuses) : change_rules::Statuses();
}

change_rules::Statuses Requests::poll(const OperationPlan& plan,
                                      const std::vector<const PublishedMember*>& members,
                                      milliseconds timeout) {
    PolledMembers polled{.scope = plan.scope,
                         .system_identifier = plan.seen.initialize.value_or("")};
    for (const PublishedMember* member : members) {
        if (member->api) {
            polled.apis.emplace(member->name, *member->api);
        }
    }
    return poll(polled, timeout);
}

Result<History> Requests::get_history(const Origin& member) {
    return loop_.run<History>([&](auto done) {
        return calls_.dispatcher().get_history(
            access_.to(member, deadline_after(k_members_timeout)), std::move(done));
    });
}

Result<void> Requests::refresh_view(const Origin& member) {
    auto response = loop_.run<rest::ClusterResponse>([&](auto done) {
        return calls_.dispatcher().get_cluster(
            access_.to(member, deadline_after(k_members_timeout)), std::move(done));
    });
    return response ? Result<void>() : Result<void>(std::move(response).error());
}

Result<Outcome> Requests::call(const Origin& member, const rest::AnyRequest& request) {
    const auto deadline = deadline_after(member_timeout(request.default_timeout()));
    auto reply = loop_.run<rest::AnyReply>([&](auto done) {
        rest::MemberCaller caller(calls_.http(), access_.to(member, deadline));
        return caller.start(request, deadline, access_.retry.more_attempts, std::move(done));
    });
    if (!reply) {
        return std::move(reply).error();
    }
    return *std::move(reply->outcome);
}

Result<http_protocol::Response> Requests::send(const Origin& member, http_protocol::Request request,
                                               milliseconds timeout) {
    return loop_.run<http_protocol::Response>([&](auto done) {
        return rest::send(calls_.http(), access_.to(member, deadline_after(timeout)),
                          std::move(request), std::move(done));
    });
}

milliseconds Requests::member_timeout(milliseconds usual) const {
    return positive_or(limits_.member_timeout, usual);
}

Operation watch_cluster(Store& store, const OperationPlan& plan,
                        Callback<void(std::shared_ptr<const Cluster>)> on_change) {
    return store.start_watch(
        plan.scope, {},
        [group = plan.group, on_change = std::move(on_change)](const StoreEvent& event) mutable {
            if (event.kind == StoreEvent::Kind::ended) {
                on_change(nullptr);
            } else if (event.cluster && event.group == group) {
                on_change(event.cluster);
            }
        });
}

}  // namespace patroni::change_steps
