#include "unit/directories/observer.hpp"

#include <sstream>

namespace patroni::testing::directories {
namespace {

std::optional<std::size_t> true_cluster(const World& world, const ClusterStatus& status) {
    for (const auto& [cluster, plan] : world.clusters()) {
        if (plan.scope != status.scope) {
            continue;
        }
        // Without a response, only Patroni's keys beside the directory can show a cluster.
        if (!status.system_identifier ||
            status.system_identifier == World::system_identifier(cluster)) {
            return cluster;
        }
    }
    return std::nullopt;
}

std::optional<MemberId> true_member(const World& world, const Row& row) {
    const DiscoveredMember& discovered = row.health.discovered;
    if (row.has_responded) {
        return world.member_at(discovered.api.value().address);
    }
    if (!discovered.registrator_id.empty()) {
        return world.member_with_id(discovered.registrator_id);
    }
    for (const auto& [member, container] : world.containers()) {
        const std::string name = member.patroni_name();
        if (member.cluster == row.shown_in &&
            (row.health.name == name || row.health.name == name + "@?" ||
             row.health.patroni_name == name)) {
            return member;
        }
    }
    return std::nullopt;
}

}  // namespace

Observation Observer::look() {
    add_evidence();
    Observation seen{.report = status(), .evidence = evidence_};
    for (const ClusterStatus& shown : seen.report.clusters) {
        const auto cluster = true_cluster(world_, shown);
        if (cluster) {
            seen.clusters[*cluster] = shown;
        }
        for (const MemberHealth& health : shown.members) {
            Row row{.health = health,
                    .member = {},
                    .shown_in = cluster,
                    .has_responded = health.observed_at && !health.error,
                    .is_leader = shown.leader() == &health};
            row.member = true_member(world_, row);
            seen.rows.push_back(std::move(row));
        }
    }
    return seen;
}

StatusReport Observer::status() {
    ClientOptions options;
    if (client_ && kind_ == ClientKind::saved_runs) {
        options.known = known_from_json(known_to_json(client_->known())).value();
    }
    if (!client_ || kind_ != ClientKind::long_running) {
        client_.emplace(world_.seeds(), options);
    }
    try {
        return client_->status(k_ample_time);
    } catch (const Failure& failure) {
        if (failure.error().kind == ErrorKind::not_found && world_.directory().empty()) {
            return {};
        }
        throw;
    }
}

void Observer::add_evidence() {
    if (kind_ == ClientKind::first_run) {
        evidence_ = {};
    }
    for (const auto& [id, entry] : world_.directory()) {
        evidence_.listed.insert(entry);
    }
    for (const auto& [member, container] : world_.containers()) {
        if (world_.is_listed_alive(member)) {
            evidence_.responded.insert(container.registration);
            evidence_.last[member] = container.registration;
        }
    }
}

std::string describe(const StatusReport& report) {
    std::ostringstream out;
    for (const ClusterStatus& cluster : report.clusters) {
        out << "  " << to_line(cluster) << " [" << cluster.system_identifier.value_or("") << "]\n";
        for (const MemberHealth& member : cluster.members) {
            out << "    " << member.name << " id=" << member.discovered.registrator_id
                << " patroni_name=" << member.patroni_name << ' ' << to_string(member.role);
            for (const std::string& reason : member.reasons) {
                out << ' ' << reason;
            }
            out << '\n';
        }
        for (const ClusterProblem& problem : cluster.problems) {
            out << "    " << problem.kind << ": " << problem.message << '\n';
        }
    }
    for (const Problem& problem : report.problems) {
        out << "  " << problem.kind << ": " << problem.where << '\n';
    }
    return out.str();
}

}  // namespace patroni::testing::directories
