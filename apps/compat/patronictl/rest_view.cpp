#include "patronictl/rest_view.hpp"

#include "codec/json.hpp"
#include "patronictl/patronictl_failure.hpp"
#include "patronictl/schedule.hpp"

#include <patroni/types/problem_kind.hpp>

#include <algorithm>
#include <chrono>
#include <functional>
#include <iterator>
#include <utility>
#include <vector>

namespace patronictl {
namespace {

using patroni::Value;

/// The member in the form of its member key. Fields without a value are missing.
DcsMember dcs_member(const patroni::PublishedMember& member) {
    const auto bytes = [](const std::optional<patroni::Lsn>& lsn) {
        return lsn ? Value(static_cast<std::int64_t>(lsn->bytes())) : Value();
    };
    Value data = Value::object(
        {{"role", member.role_reported},
         {"state", member.state_reported.empty() ? Value() : member.state},
         {"conn_url", member.postgres ? "postgres://" + member.postgres->text() : Value()},
         {"api_url", member.api ? member.api->text() + "/patroni" : Value()},
         {"timeline", member.timeline ? *member.timeline : Value()},
         {"xlog_location", bytes(member.position)},
         {"receive_lsn", bytes(member.receive_lsn)},
         {"replay_lsn", bytes(member.replay_lsn)},
         {"pending_restart", member.pending_restart},
         {"pause", member.paused},
         {"pending_restart_reason", member.pending_restart_reason},
         {"scheduled_restart", member.scheduled_restart},
         {"tags", member.tags},
         {"site", member.site.empty() ? Value() : member.site},
         {"version", member.patroni_version.empty() ? Value() : member.patroni_version}});
    std::erase_if(*data.if_object(), [](const auto& field) { return field.second.is_null(); });
    return {member.name, 0, std::move(data)};
}

/// `needs_config`: the command uses the configuration.
DcsCluster dcs_cluster(const patroni::Cluster& seen, bool needs_config) {
    DcsCluster cluster;
    for (const auto& problem : seen.problems) {
        if (needs_config && problem.kind == "config_unread") {
            throw Fail(problem.message);  // An empty configuration would be wrong.
        }
        if (seen.config.is_null() && problem.kind == patroni::problem_kind::bad_value) {
            cluster.config_fault = problem.message;
        }
    }
    cluster.initialize = seen.initialize;
    cluster.config = seen.config;
    std::ranges::transform(seen.members, std::back_inserter(cluster.members), dcs_member);
    if (seen.leader) {
        const DcsMember* leader = cluster.find(*seen.leader);
        const patroni::PublishedMember* member = seen.find(*seen.leader);
        cluster.leader = leader != nullptr ? *leader : DcsMember{*seen.leader};
        cluster.leader_lsn = member != nullptr ? member->position : std::nullopt;
    }
    if (const auto& planned = seen.scheduled_switchover) {
        cluster.failover = {planned->from, planned->to, iso_of_stored(planned->at), planned->site};
    }
    if (seen.sync && !seen.sync->leader.empty()) {
        cluster.sync = seen.sync;
    }
    return cluster;
}

/// The timeline history, from the first member that returns it. Throws Fail if none does.
Value::Array read_history(const std::vector<patroni::Origin>& members,
                          const patroni::MemberOptions& options, std::chrono::milliseconds limit) {
    const auto end = std::chrono::steady_clock::now() + limit;
    std::string reason = "no member has a REST API";
    for (std::size_t index = 0; index < members.size(); ++index) {
        // A hung member leaves time for the others.
        const auto left =
            std::chrono::ceil<std::chrono::milliseconds>(end - std::chrono::steady_clock::now());
        const auto timeout = index + 1 < members.size() ? left / 2 : left;
        try {
            const auto reply =
                patroni::Member(members[index], options)
                    .call(patroni::RawRequest{.target = "/history"},
                          {.timeout = std::max(timeout, std::chrono::milliseconds(1))});
            const auto rows = patroni::codec::parse_json(reply.body);
            if (reply.status == 200 && rows && rows->if_array() != nullptr) {
                return *rows->if_array();
            }
            reason = members[index].text() + " has responded with HTTP " +
                     std::to_string(reply.status) + ", and without a history";
        } catch (const patroni::Failure& failure) {
            reason = to_line(failure.error());
        }
    }
    throw Fail("The history cannot be read: " + reason + ". Use the DCS as the source");
}

}  // namespace

std::string scope_of(const std::string& path) {
    const std::string directory = path.substr(0, path.size() - 1);
    return directory.substr(directory.rfind('/') + 1);
}

DcsCluster view_of_members(const patroni::Cluster& seen, const std::string& path,
                           const patroni::MemberOptions& options, bool needs_config) {
    DcsCluster cluster = dcs_cluster(seen, needs_config);
    cluster.path = path;
    std::vector<patroni::Origin> apis;
    for (const auto& member : seen.members) {
        if (member.api) {
            apis.push_back(*member.api);
        }
    }
    cluster.read_history = std::bind_front(read_history, std::move(apis), options);
    return cluster;
}

}  // namespace patronictl
