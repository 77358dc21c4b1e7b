#include "change_steps/drained_host.hpp"

#include "advice/cluster_state.hpp"
#include "base/cluster_name.hpp"
#include "base/refused.hpp"
#include "base/text.hpp"
#include "codec/member_names.hpp"
#include "observe/member_identity.hpp"
#include "report/container_problems.hpp"

#include <algorithm>
#include <utility>

namespace patroni::change_steps {
namespace {

/// Before Patroni 1.6.1, the leader lock is unknown.
bool has_unlisted_leader(const ClusterStatus& cluster) {
    if (cluster.leader() != nullptr) {
        return false;
    }
    if (cluster.lock_source == FactSource::none) {
        return std::ranges::all_of(cluster.members, advice::is_responding);
    }
    return cluster.lock_holder &&
           std::ranges::count(cluster.members, true, &MemberHealth::holds_lock) == 0;
}

}  // namespace

DrainedHost::DrainedHost(Session& session, Drain task, std::string named)
    : task_(std::move(task)), scope_(session.loop().options().scope), named_(std::move(named)) {
    session.use_member_names();
    std::string node_error;
    if (session.seeds().kind == Seeds::Kind::kubernetes) {
        node_error = find_pods(session);
        exists_ = node_error.empty();
    }
    Seeds all = session.seeds();
    if (all.kind != Seeds::Kind::api) {
        all.scope.clear();  // Other clusters can have members on the host.
    }
    Client client(std::move(all), session.client_options());
    if (session.has_dcs()) {
        add_published_members(client.discover(session.request_timeout()));
    } else {
        add_reported_members(client.status(session.request_timeout()));
    }
    if (!exists_) {
        throw Failure(Error{.kind = ErrorKind::config,
                            .message = "there is no member and no host " + name() + "; " +
                                       (node_error.empty() ? "" : node_error + "; ") +
                                       "the members are: " + escape_untrusted(joined(all_names_))});
    }
}

std::string DrainedHost::name() const {
    return escape_untrusted(task_.host);
}

bool DrainedHost::has_managed_neighbours() const {
    return !std::ranges::includes(addresses_, managed_hosts_);
}

bool DrainedHost::is_named(const std::string& cluster) const {
    return !named_.empty() && selects_cluster(named_, cluster);
}

/// Old members do not report their cluster.
bool DrainedHost::is_selected(const std::string& cluster) const {
    return (cluster.empty() || selects_cluster(scope_, cluster)) &&
           (!task_.group || ClusterName::parse(cluster).group == task_.group);
}

/// In Kubernetes, a host is a node, but members have the addresses of their pods. Returns why there
/// is no such node; empty: there is one.
std::string DrainedHost::find_pods(Session& session) {
    Seeds seeds = session.seeds();
    seeds.kubernetes.node = task_.host;
    ClientOptions options = session.client_options();
    options.known = {};  // They can be on other nodes.
    try {
        const Discovery found = Client(seeds, options).discover(session.request_timeout());
        for (const auto& member : found.members) {
            if (member.api) {
                apis_.insert(member.api->address);
            }
        }
        return {};
    } catch (const Failure& failure) {
        if (failure.error().kind != ErrorKind::not_found &&
            failure.error().kind != ErrorKind::unauthorized) {
            throw;
        }
        return failure.error().message;
    }
}

void DrainedHost::add_published_members(const Discovery& found) {
    for (const Problem& problem : found.problems) {
        if (problem.kind == "partial_view") {
            partial_view_ = problem.message;
        }
    }
    for (const auto& [name, cluster] : found.clusters) {
        const auto* member = is_named(name) ? cluster.find(task_.host) : nullptr;
        if (member != nullptr && member->api) {
            hosts_of_member_.insert(member->api->address.host);
        }
        if (member != nullptr && member->postgres) {
            hosts_of_member_.insert(member->postgres->host);
        }
    }
    for (const auto& [name, cluster] : found.clusters) {
        for (const auto& member : cluster.members) {
            all_names_.insert(member.name);
            if (has(name, member, member.api)) {
                add({name, member.name, cluster.leader == member.name}, member.api,
                    member.postgres);
            } else if (cluster.paused != true && member.api) {
                managed_hosts_.insert(member.api->address.host);
            }
        }
        for (const auto& member : cluster.gone) {
            if (has(name, member, member.api) && is_selected(name)) {
                add({name, member.name}, member.api, member.postgres);
            }
        }
    }
}

/// A name can fit one member of each cluster, if all of them are on one host.
void DrainedHost::check_name(const StatusReport& report) const {
    std::vector<codec::MemberNames> named;
    std::set<std::string> hosts;
    for (const ClusterStatus& cluster : report.clusters) {
        if (!is_selected(cluster.scope) || observe::has_only_missing_containers(cluster)) {
            continue;
        }
        codec::check_unambiguous(cluster.members, task_.host).value();
        if (const MemberHealth* member = cluster.find(task_.host);
            member != nullptr && member->discovered.api) {
            named.push_back(codec::all_names(*member));
            hosts.insert(published_api(member->discovered.api)->address.host);
        }
    }
    if (hosts.size() > 1) {
        codec::check_unambiguous(std::move(named), task_.host).value();
    }
}

void DrainedHost::add_reported_members(const StatusReport& report) {
    check_name(report);
    if (const auto hidden = std::ranges::find_if(report.problems, report::hides_container);
        hidden != report.problems.end()) {
        partial_view_ = escape_untrusted(hidden->where + ": " + hidden->message);
    }
    for (const auto& cluster : report.clusters) {
        if (observe::has_only_missing_containers(cluster)) {
            continue;
        }
        if (is_selected(cluster.scope) && has_unlisted_leader(cluster)) {
            unlisted_leaders_.push_back(cluster.scope);
        }
        if (const MemberHealth* named = cluster.find(task_.host);
            named != nullptr && named->discovered.api) {
            apis_.insert(named->discovered.api->address);  // It can be registrator's name.
        }
        for (const auto& member : cluster.members) {
            all_names_.insert(member.name);
            // A hung member can still hold the leader lock.
            const bool is_leader =
                cluster.is_led_by(member.name) || cluster.lock_holder == member.name;
            if (has(cluster.scope, member)) {
                add({.scope = cluster.scope,
                     .member = member.name,
                     .is_leader = is_leader,
                     .alias = member.discovered.alias},
                    member.discovered.api, member.postgres);
            }
        }
    }
}

void DrainedHost::add(DrainedMember member, const std::optional<Origin>& api,
                      const std::optional<HostPort>& postgres) {
    exists_ = true;
    if (api) {
        addresses_.insert(published_api(api)->address.host);
    }
    if (const auto published = published_postgres(api, postgres)) {
        addresses_.insert(published->host);
    }
    if (is_selected(member.scope)) {
        members_.push_back(std::move(member));
    } else if (member.is_leader) {
        skipped_.insert(member.scope);
    }
}

}  // namespace patroni::change_steps
