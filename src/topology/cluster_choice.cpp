#include "topology/cluster_choice.hpp"

#include "base/cluster_name.hpp"
#include "base/text.hpp"
#include "topology/member_identity.hpp"

#include <patroni/problem_kind.hpp>

#include <algorithm>

namespace patroni::topology {
namespace {

/// Two clusters of one scope usually have the same names for their members, too.
std::string member_key(const MemberHealth& member) {
    if (is_found_by_address(member.discovered)) {
        return member.discovered.notes.key;
    }
    return member.name + " " + member.discovered.api.value_or(Origin()).text();
}

bool has_running_member(const ClusterStatus& cluster) {
    return std::ranges::any_of(cluster.members, [](const MemberHealth& member) {
        return member.observed_at && member.state == "running";
    });
}

std::string namesake_text(const ClusterStatus* cluster) {
    const std::string identifier = shown_word(cluster->system_identifier.value_or("unknown"));
    const MemberHealth* leader = cluster->leader();
    if (leader == nullptr || !leader->discovered.api) {
        return identifier + " (no leader)";
    }
    return identifier + " (leader " + shown_word(leader->name) + " at " +
           leader->discovered.api->address.text() + ")";
}

Error several_of_one_scope(const Namesakes& clusters) {
    std::string message = "several clusters are named " + in_quotes(clusters.front()->scope) +
                          ", with the system identifiers " +
                          joined(clusters, " and ", namesake_text) + ". ";
    const auto& members = clusters.front()->members;
    const bool has_containers =
        std::ranges::any_of(members, is_container, &MemberHealth::discovered);
    message += has_containers
                   ? "To choose one, append ?system_identifier=NUMBER to registrator's URL"
                   : "Use a source that has the members of only one";
    if (!std::ranges::all_of(clusters,
                             [](const ClusterStatus* one) { return has_running_member(*one); })) {
        message += ". If one was removed, run patctl status with --forget for its members";
    }
    return Error{.kind = ErrorKind::config, .message = std::move(message)};
}

/// Erases the clusters with this property, unless all have it.
template <class Predicate>
void prefer_others(std::vector<ClusterStatus>& clusters, Predicate has_property) {
    if (!std::ranges::all_of(clusters, has_property)) {
        std::erase_if(clusters, has_property);
    }
}

}  // namespace

Result<ClusterStatus> select_cluster(std::vector<ClusterStatus> clusters, const std::string& name) {
    std::erase_if(clusters,
                  [&](const ClusterStatus& one) { return !selects_cluster(name, one.scope); });
    if (clusters.empty()) {
        return Error{.kind = ErrorKind::not_found,
                     .message = "there is no cluster " + escape_untrusted(name)};
    }
    prefer_others(clusters, is_only_remembered);
    std::set<std::string> scopes;
    for (const ClusterStatus& cluster : clusters) {
        scopes.insert(cluster.scope);
    }
    if (scopes.size() > 1) {
        return Error{.kind = ErrorKind::config,
                     .message = "the source has several clusters; name one: " +
                                some_scopes({scopes.begin(), scopes.end()})};
    }
    prefer_others(clusters, [](const ClusterStatus& one) {
        // With a member URL or a DCS, the other one is a member with the wrong data.
        return !one.lock_holder &&
               std::ranges::none_of(one.members, is_found_by_address, &MemberHealth::discovered);
    });
    if (clusters.size() == 1) {
        return std::move(clusters.front());
    }
    Namesakes namesakes;
    for (const ClusterStatus& cluster : clusters) {
        namesakes.push_back(&cluster);
    }
    return several_of_one_scope(namesakes);
}

std::string some_scopes(std::vector<std::string> scopes) {
    constexpr std::size_t k_max_scopes = 10;
    if (scopes.size() <= k_max_scopes) {
        return joined(scopes, ", ", in_quotes);
    }
    const std::size_t more = scopes.size() - k_max_scopes;
    scopes.resize(k_max_scopes);
    return joined(scopes, ", ", in_quotes) + " and " + std::to_string(more) + " more";
}

const ClusterStatus* ClusterChoice::choose(const Namesakes& clusters) {
    const ClusterStatus* chosen =
        identifier_.empty() ? choose_first(clusters) : choose_again(clusters);
    if (chosen == nullptr) {
        return nullptr;
    }
    refusal_.reset();
    if (chosen->system_identifier && !is_only_remembered(*chosen)) {
        identifier_ = *chosen->system_identifier;
    }
    note_members(*chosen, clusters);
    return chosen;
}

/// After a refusal, the failure of one cluster must not decide for the other one.
const ClusterStatus* ClusterChoice::choose_first(const Namesakes& clusters) {
    Namesakes candidates = clusters;
    std::erase_if(candidates, [this](const ClusterStatus* cluster) {
        return !cluster->system_identifier || (!refusal_ && is_only_remembered(*cluster));
    });
    if (candidates.size() > 1) {
        refusal_ = several_of_one_scope(candidates);
        return nullptr;
    }
    return candidates.empty() ? clusters.front() : candidates.front();
}

const ClusterStatus* ClusterChoice::choose_again(const Namesakes& clusters) {
    if (clusters.size() == 1 && !clusters.front()->system_identifier) {
        return clusters.front();  // No member with data responds.
    }
    const auto found = std::ranges::find(clusters, identifier_, &ClusterStatus::system_identifier);
    const ClusterStatus* own = found != clusters.end() ? *found : nullptr;
    for (const ClusterStatus* other : clusters) {
        if (other == own || !other->system_identifier || other->leader() == nullptr) {
            continue;
        }
        if (!is_own(*other->leader()) || (own != nullptr && own->leader() != nullptr)) {
            excluded_.insert(*other->system_identifier);
        }
        const bool has_stopped = own == nullptr || !has_running_member(*own);
        if (has_stopped && !is_excluded(*other->system_identifier) &&
            has_only_own_members(*other)) {
            return other;
        }
    }
    return own;
}

bool ClusterChoice::is_own(const MemberHealth& member) const {
    return members_.contains(member_key(member));
}

/// A stale key can lead to one member of another cluster, which then names its siblings.
bool ClusterChoice::has_only_own_members(const ClusterStatus& cluster) const {
    return !cluster.has_problem(problem_kind::unlisted_member) &&
           !cluster.has_problem(problem_kind::cluster_unread) &&
           std::ranges::all_of(cluster.members, [this](const MemberHealth& member) {
               return !member.observed_at || is_own(member);
           });
}

/// During an upgrade, some of its members already report the new identifier.
void ClusterChoice::note_members(const ClusterStatus& chosen, const Namesakes& clusters) {
    std::set<std::string> members;
    for (const ClusterStatus* cluster : clusters) {
        for (const MemberHealth& member : cluster->members) {
            // An address without a response or a name is in the cluster only by a guess.
            const bool is_placed = member.observed_at || !member.patroni_name.empty();
            if (is_own(member) || (cluster == &chosen && chosen.system_identifier && is_placed)) {
                members.insert(member_key(member));
            }
        }
    }
    members_ = std::move(members);
}

}  // namespace patroni::topology
