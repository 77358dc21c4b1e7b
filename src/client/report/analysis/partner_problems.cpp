#include "report/analysis/partner_problems.hpp"

#include "base/text.hpp"
#include "codec/partnerships.hpp"
#include "observe/member_kind.hpp"
#include "observe/wal_position.hpp"
#include "report/analysis/severity.hpp"

#include <algorithm>
#include <utility>

namespace patroni::report {
namespace {

/// A partnership keeps its direction while both or none of the sites follow the other.
void update_partnership(const SeenCluster& own, const SeenCluster& other,
                        std::vector<Partnership>& known) {
    const bool is_follower = follows(*own.status, *other.status);
    const bool is_upstream = follows(*other.status, *own.status);
    Partnership now{*own.status->system_identifier, own.site, other.site};
    const auto earlier = std::ranges::find_if(
        known, [&](const Partnership& one) { return codec::has_same_sites(one, now); });
    if (earlier == known.end() && !is_follower && !is_upstream) {
        return;
    }
    // Without a leader, the DCS may lack the address of a primary that is still running.
    if (earlier != known.end() &&
        (own.status->leader() == nullptr || other.status->leader() == nullptr)) {
        return;
    }
    const bool keeps_direction = earlier != known.end() && is_follower == is_upstream;
    if (keeps_direction ? codec::is_same_site(earlier->follower, own.site) : is_follower) {
        std::swap(now.upstream, now.follower);
    }
    codec::add_partnership(known, std::move(now));
}

std::optional<bool> has_primary(const ClusterStatus& cluster) {
    if (!cluster.primaries_seen.empty()) {
        return true;
    }
    return cluster.standby_leader ? std::optional(false) : std::nullopt;
}

std::optional<observe::WalPosition> position_of_leader(const ClusterStatus& cluster) {
    const MemberHealth* leader = cluster.leader();
    return leader != nullptr
               ? observe::position_of(observe::last_position(*leader), leader->timeline)
               : std::nullopt;
}

std::optional<std::uint64_t> lag_behind(const ClusterStatus& standby, const ClusterStatus& source) {
    const auto reached = position_of_leader(standby);
    const auto end = position_of_leader(source);
    if (!standby.standby_leader || !reached || !end || !observe::are_comparable(*reached, *end)) {
        return std::nullopt;
    }
    // A standby that is ahead was read later, or has another history.
    const bool is_streaming =
        observe::is_stream(observe::kind_of(*standby.leader(), standby).wal_source);
    if (reached->lsn > end->lsn && !is_streaming) {
        return std::nullopt;
    }
    return lag_bytes(end->lsn, reached->lsn);
}

/// A site can have been read twice. Only a read with a leader tells something.
const ClusterStatus* find_site(const std::vector<const SeenCluster*>& copies,
                               const Partnership::Site& site) {
    const auto found = std::ranges::find_if(copies, [&](const SeenCluster* copy) {
        return codec::is_same_site(copy->site, site) && has_primary(*copy->status).has_value();
    });
    return found != copies.end() ? (*found)->status : nullptr;
}

std::vector<ClusterProblem> find_site_problems(const ClusterStatus& cluster,
                                               const ClusterStatus& partner) {
    const std::string name = "its partner " + in_quotes(partner.scope);
    if (!cluster.primaries_seen.empty() && !partner.primaries_seen.empty()) {
        return {{problem_kind::writable_partner, "",
                 name + " accepts writes too, on " + in_quotes(partner.primaries_seen.front()) +
                     ". Keep the clients away from one of the two clusters, save the commits "
                     "that only it has, and demote it"}};
    }
    if (cluster.standby_leader && partner.standby_leader && follows(cluster, partner) &&
        follows(partner, cluster)) {
        return {{problem_kind::no_writable_site, "",
                 "this cluster and " + name +
                     " follow each other, so neither accepts writes. Promote one of them"}};
    }
    return {};
}

void check_writes(ClusterStatus& cluster, const ClusterStatus& partner) {
    for (ClusterProblem& problem : find_site_problems(cluster, partner)) {
        if (cluster.has_problem(problem.kind)) {
            continue;
        }
        add_late_problem(cluster, std::move(problem));
    }
}

}  // namespace

void compare_with_partners(ClusterStatus& cluster, const Partnership::Site& site,
                           std::span<const SeenCluster> others, std::vector<Partnership>& known) {
    if (!cluster.system_identifier) {
        return;
    }
    std::vector<const SeenCluster*> copies;
    for (const SeenCluster& other : others) {
        if (other.status->system_identifier == cluster.system_identifier &&
            !codec::is_same_site(other.site, site)) {
            copies.push_back(&other);
            update_partnership({&cluster, site}, other, known);
        }
    }
    for (const Partnership& partnership : known) {
        const auto* other = codec::partner_in(partnership, *cluster.system_identifier, site);
        if (other == nullptr) {
            continue;
        }
        PartnerStatus partner{.scope = other->scope, .is_upstream = other == &partnership.upstream};
        if (const ClusterStatus* seen = find_site(copies, *other)) {
            partner.has_primary = has_primary(*seen);
            partner.lag_bytes = partner.is_upstream ? lag_behind(cluster, *seen) : std::nullopt;
            check_writes(cluster, *seen);
        }
        cluster.partners.push_back(std::move(partner));
    }
}

bool is_problem_of_partners(const ClusterProblem& problem) {
    return problem.kind == problem_kind::writable_partner ||
           problem.kind == problem_kind::no_writable_site;
}

bool is_shared_with_upstream(const ClusterStatus& cluster, const ClusterProblem& problem) {
    const bool are_primaries = problem.kind == problem_kind::writable_partner;
    return is_problem_of_partners(problem) &&
           std::ranges::any_of(cluster.partners, [&](const PartnerStatus& partner) {
               return partner.is_upstream && partner.has_primary == are_primaries;
           });
}

}  // namespace patroni::report
