#include "base/text.hpp"
#include "cluster_settings/member_tags.hpp"
#include "codec/dcs_values.hpp"
#include "doctor/findings.hpp"
#include "doctor/log_errors.hpp"
#include "observe/member_identity.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <optional>

namespace patroni::doctor {

namespace {

constexpr std::array k_reasons = {problem_kind::not_streaming, problem_kind::other_timeline,
                                  problem_kind::lagging, problem_kind::uninitialized};

bool is_behind(const MemberHealth& member) {
    // A standby is "starting" until it has replayed enough WAL to be consistent.
    return member.state == "starting" || std::ranges::any_of(k_reasons, [&](const char* reason) {
               return member.has_reason(reason);
           });
}

std::optional<LogError> find_error(const std::vector<LogError>& log, LogArea area) {
    const auto found =
        std::ranges::find(log, area, [](const LogError& error) { return error.known->area; });
    return found != log.end() ? std::optional(*found) : std::nullopt;
}

/// A standby tries again every 5 s.
constexpr std::chrono::minutes k_recent{1};

std::optional<LogError> full_disk_of(const ServerFacts& server, const ClusterFacts& cluster) {
    auto error = find_error(cluster.log_of(server.member), LogArea::disk);
    return error && is_recent(*error, server, k_recent) ? error : std::nullopt;
}

/// Returns why the leader refuses a standby.
std::optional<LogError> refusal_of(const ServerFacts& leader, const ClusterFacts& cluster) {
    const HostFacts* host = cluster.any_configured_host();
    const std::string replication_user = host != nullptr ? host->user("replication") : "";
    for (const LogError& error : cluster.log_of(leader.member)) {
        const bool is_login = error.known->kind == "replication_password";
        if (error.known->area == LogArea::client && is_recent(error, leader, k_recent) &&
            (!is_login || error.values.front() == replication_user)) {
            return error;
        }
    }
    return std::nullopt;
}

/// Other errors of a stopped standby are from before it has stopped.
bool is_diverged(const MemberHealth& member, const ClusterFacts& cluster) {
    const auto error = find_error(cluster.log_of(member.name), LogArea::replication);
    return member.has_reason(problem_kind::not_running) && error &&
           error->known->kind == "diverged";
}

std::optional<LogError> cause_for(const MemberHealth& member, const ClusterFacts& cluster) {
    const auto log = cluster.log_of(member.name);
    auto error = find_error(log, LogArea::replication);
    const bool follows_primary =
        cluster.status.primary && cluster_settings::replicates_from(member.tags).empty();
    if (error && error->known->needs_primary && !follows_primary) {
        error.reset();
    }
    if (error && error->known->kind == "diverged") {
        // Patroni logs each failed login in this way.
        const auto rewind = find_error(log, LogArea::rewind);
        const bool names_user = rewind && rewind->values.size() > 1;
        const bool is_of_rewind =
            rewind &&
            (!names_user || rewind->values.back() == cluster.host(member.name).user("rewind"));
        return is_of_rewind ? rewind : error;
    }
    const ServerFacts* server = cluster.server(member.name);
    if (!error && server != nullptr) {
        error = full_disk_of(*server, cluster);
    }
    const ServerFacts* leader = cluster.leader();
    return error || leader == nullptr ? error : refusal_of(*leader, cluster);
}

/// The slot of a member has its name.
bool names_other_member(const LogError& error, const MemberHealth& member,
                        const ClusterFacts& cluster) {
    return std::ranges::any_of(cluster.status.members, [&](const MemberHealth& other) {
        const auto slot = codec::slot_name_from_member_name(observe::name_in_patroni(other));
        return &other != &member && contains(error.text, "slot \"" + slot + '"');
    });
}

}  // namespace

std::vector<Finding> replication_findings(const ClusterFacts& cluster) {
    std::vector<Finding> findings;
    if (cluster.status.leader() == nullptr) {
        return findings;  // The replicas cannot stream then.
    }
    for (const MemberHealth& member : cluster.status.members) {
        const auto error = is_behind(member) || is_diverged(member, cluster)
                               ? cause_for(member, cluster)
                               : std::nullopt;
        if (error) {
            findings.push_back(finding_of(*error, member.name, cluster));
        }
    }
    return findings;
}

void add_other_side(const ClusterFacts& cluster, std::vector<Finding>& findings) {
    const ServerFacts* leader = cluster.leader();
    if (leader == nullptr) {
        return;
    }
    auto error = refusal_of(*leader, cluster);
    if (!error) {
        error = find_error(cluster.log_of(leader->member), LogArea::sender);
    }
    if (!error || !is_recent(*error, *leader, k_recent)) {
        return;
    }
    for (const MemberHealth& member : cluster.status.members) {
        Finding* finding = first_cause_of(member.name, findings);
        if (finding != nullptr && member.name != leader->member &&
            !names_other_member(*error, member, cluster) &&
            (is_behind(member) || member.has_reason(problem_kind::not_running))) {
            add_evidence_line(quoted_error("log of " + escape_untrusted(leader->member), *error),
                              *finding);
        }
    }
}

}  // namespace patroni::doctor
