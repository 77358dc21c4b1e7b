#include "observe/cluster_choice.hpp"

#include "base/cluster_name.hpp"
#include "base/text.hpp"
#include "observe/life_sign.hpp"
#include "observe/member_health.hpp"
#include "observe/member_identity.hpp"

#include <algorithm>

namespace patroni::observe {
namespace {

/// Two clusters of one scope usually have the same names for their members, too.
std::string member_key(const MemberHealth& member) {
    if (is_found_by_address(member)) {
        return memory_of(member).key;
    }
    return member.name + " " + member.discovered.api.value_or(Origin()).text();
}

bool has_running_member(const ClusterRef& cluster) {
    return std::ranges::any_of(cluster.members, [](const MemberHealth& member) {
        return member.observed_at && member.state == "running";
    });
}

bool has_no_data(const ClusterRef& cluster) {
    return !cluster.system_identifier;
}

/// A listed container that is only slow or unreachable may be running.
bool has_stopped(const ClusterRef& cluster) {
    return std::ranges::all_of(cluster.members, [](const MemberHealth& member) {
        const bool is_refused = member.error && member.error->kind == ErrorKind::connect_refused;
        return is_container(member) && member.postgres_listens != true &&
               (is_missing_container(member) || is_refused);
    });
}

/// A DCS or a member URL lists one cluster of a scope. Another one is a member with the wrong data.
bool is_stray(const ClusterRef& cluster) {
    return !cluster.lock_holder && std::ranges::none_of(cluster.members, is_found_by_address);
}

std::string removal_advice(const ClusterRef& cluster) {
    return "If " + shown_word(cluster.system_identifier.value_or("it")) +
           " was removed, run patctl status with --forget " +
           escape_untrusted(shell_word(cluster.scope));
}

std::string namesake_text(const ClusterRef& cluster) {
    const std::string identifier = shown_word(cluster.system_identifier.value_or("unknown"));
    const MemberHealth* leader = cluster.leader;
    if (leader == nullptr || !leader->discovered.api) {
        return identifier + " (no leader)";
    }
    return identifier + " (leader " + shown_word(leader->name) + " at " +
           leader->discovered.api->address.text() + ")";
}

template <class Described>
Error several_of_one_scope(const std::vector<const Described*>& clusters) {
    const auto text_of = [](const Described* cluster) { return namesake_text(*cluster); };
    std::string message = "several clusters are named " + in_quotes(clusters.front()->scope) +
                          ", with the system identifiers " + joined(clusters, " and ", text_of) +
                          ". ";
    const auto& members = clusters.front()->members;
    const bool has_containers = std::ranges::any_of(members, is_container);
    message += has_containers
                   ? "To choose one, append ?system_identifier=NUMBER to registrator's URL"
                   : "Use a source that has the members of only one";
    for (const Described* cluster : clusters) {
        if (has_containers && has_no_response(*cluster)) {
            message += ". " + removal_advice(*cluster);
        }
    }
    return Error{.kind = ErrorKind::config, .message = std::move(message)};
}

/// Erases the clusters with this property, unless all have it.
template <class Described>
void prefer_others(std::vector<const Described*>& clusters,
                   bool (*has_property)(const ClusterRef&)) {
    const auto has_it = [&](const Described* cluster) { return has_property(*cluster); };
    if (!std::ranges::all_of(clusters, has_it)) {
        std::erase_if(clusters, has_it);
    }
}

/// True for a container that has never shown its cluster, and may only be slow.
bool may_be_in_other_cluster(const MemberHealth& member) {
    const MemberMemory& memory = memory_of(member);
    const bool is_refused = member.error && member.error->kind == ErrorKind::connect_refused;
    return is_container(member) && !is_missing_container(member) && !is_refused &&
           !member.observed_at && !memory.responded_at && memory.cluster_source == FactSource::none;
}

Error hidden_cluster_error(ErrorKind kind, const std::string& scope, const std::string& container) {
    return {.kind = kind,
            .message = container +
                       " has not responded, so the source may have another cluster than " +
                       in_quotes(scope) + ". Give the scope of the cluster"};
}

/// See `is_leftover`. Other keys can still name its former members.
bool has_only_named_members(const ClusterRef& cluster) {
    return std::ranges::all_of(cluster.members, [](const MemberHealth& member) {
        return member.role == Role::gone && !member.discovered.seen_at &&
               notes_of(member).named_in != NamedIn::memory;
    });
}

Result<const ClusterStatus*> find_cluster(const std::vector<ClusterStatus>& clusters,
                                          std::string_view name) {
    std::vector<const ClusterStatus*> selected;
    for (const ClusterStatus& cluster : clusters) {
        if (selects_cluster(name, cluster.scope)) {
            selected.push_back(&cluster);
        }
    }
    if (selected.empty()) {
        return Error{.kind = ErrorKind::not_found,
                     .message = "there is no cluster " + escape_untrusted(name)};
    }
    prefer_others(selected, has_only_missing_containers);
    if (name.empty()) {
        prefer_others(selected, has_only_named_members);
    }
    std::set<std::string> scopes;
    for (const ClusterStatus* cluster : selected) {
        scopes.insert(cluster->scope);
    }
    if (auto only = only_scope(scopes); !only) {
        return std::move(only).error();
    }
    prefer_others(selected, is_stray);
    prefer_others(selected, has_no_response);
    prefer_others(selected, has_no_data);
    if (selected.size() > 1) {
        return several_of_one_scope(selected);
    }
    return selected.front();
}

Result<const ClusterStatus*> find_without_doubt(const std::vector<ClusterStatus>& clusters,
                                                std::string_view name) {
    auto found = find_cluster(clusters, name);
    if (!found || !name.empty() || has_no_response(**found)) {
        return found;
    }
    if (auto doubt = doubt_of_only_scope(**found)) {
        return *std::move(doubt);
    }
    return found;
}

}  // namespace

Result<std::string> only_scope(const std::set<std::string>& scopes) {
    if (scopes.size() > 1) {
        return Error{.kind = ErrorKind::config,
                     .message = "the source has several clusters: choose one by its scope (" +
                                some_scopes({scopes.begin(), scopes.end()}) + ")"};
    }
    return scopes.empty() ? std::string() : *scopes.begin();
}

Result<std::string> only_scope(const std::map<std::string, Cluster>& clusters) {
    std::set<std::string> live;
    std::set<std::string> leftover;
    for (const auto& [name, cluster] : clusters) {
        (is_leftover(cluster) ? leftover : live).insert(ClusterName::parse(name).scope);
    }
    return only_scope(live.empty() ? leftover : live);
}

bool is_leftover(const Cluster& cluster) {
    return cluster.members.empty() && !cluster.leader &&
           std::ranges::count(cluster.gone, NamedIn::memory, &GoneMember::named_in) == 0;
}

std::optional<Error> doubt_of_only_scope(const ClusterRef& cluster) {
    for (const MemberHealth& member : cluster.members) {
        const LifeSign sign = member.error ? life_sign(*member.error) : LifeSign::hung;
        if (may_be_in_other_cluster(member) &&
            (sign == LifeSign::hung || sign == LifeSign::running)) {
            return hidden_cluster_error(ErrorKind::timeout, cluster.scope,
                                        "the container " + in_quotes(member.name));
        }
    }
    return std::nullopt;
}

std::optional<Error> doubt_of_change(const StatusReport& report, const std::string& scope) {
    const auto has_unknown_container = [](const ClusterStatus& cluster) {
        return std::ranges::any_of(cluster.members, may_be_in_other_cluster);
    };
    if (std::ranges::any_of(report.clusters, has_unknown_container) ||
        std::ranges::contains(report.problems, "unplaced_container", &Problem::kind)) {
        return hidden_cluster_error(ErrorKind::config, scope, "a container");
    }
    return std::nullopt;
}

bool has_no_response(const ClusterRef& cluster) {
    return std::ranges::none_of(
        cluster.members, [](const MemberHealth& member) { return member.observed_at.has_value(); });
}

Result<ClusterStatus> select_cluster(const std::vector<ClusterStatus>& clusters,
                                     const std::string& name) {
    auto found = find_without_doubt(clusters, name);
    if (!found) {
        return std::move(found).error();
    }
    return **found;
}

Result<ClusterStatus> select_cluster_to_change(const StatusReport& report,
                                               const std::string& name) {
    auto found = find_cluster(report.clusters, name);
    if (!found) {
        return std::move(found).error();
    }
    const ClusterStatus& cluster = **found;
    if (name.empty() && !has_no_response(cluster)) {
        if (auto doubt = doubt_of_change(report, cluster.scope)) {
            return *std::move(doubt);
        }
    }
    return cluster;
}

Cluster pick_cluster(std::vector<Cluster> clusters, const std::string& scope,
                     std::optional<int> group) {
    const auto found = std::ranges::find(clusters, group, &Cluster::group);
    if (found != clusters.end()) {
        return std::move(*found);
    }
    Cluster none;
    none.scope = scope;
    none.group = group;
    return none;
}

std::string namesake_warning(const ClusterRef& chosen, const ClusterRef& other) {
    if (other.scope != chosen.scope || other.system_identifier == chosen.system_identifier ||
        !has_no_response(other) || is_stray(other)) {
        return {};
    }
    return in_quotes(chosen.scope) + " now means the cluster " + namesake_text(chosen) +
           ", because another one of that name does not respond. " + removal_advice(other);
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

const ObservedCluster* ClusterChoice::choose(const Namesakes& clusters) {
    is_outlived_ = false;
    const ObservedCluster* chosen =
        identifier_.empty() ? choose_first(clusters) : choose_again(clusters);
    may_be_upgraded_ =
        chosen == nullptr &&
        std::ranges::any_of(clusters, [this](const auto* other) { return may_be_own(*other); });
    if (chosen == nullptr) {
        return nullptr;
    }
    refusal_.reset();
    if (chosen->system_identifier && !has_stopped(*chosen)) {
        identifier_ = *chosen->system_identifier;
    }
    note_members(*chosen, clusters);
    return chosen;
}

/// After a refusal, the failure of one cluster must not decide for the other one.
const ObservedCluster* ClusterChoice::choose_first(const Namesakes& clusters) {
    Namesakes candidates = clusters;
    prefer_others(candidates, has_no_data);
    prefer_others(candidates, is_stray);
    if (!refusal_) {
        prefer_others(candidates, has_stopped);
    }
    if (candidates.size() > 1) {
        refusal_ = several_of_one_scope(candidates);
        return nullptr;
    }
    warning_.clear();
    for (const ObservedCluster* other : clusters) {
        if (warning_.empty()) {
            warning_ = namesake_warning(*candidates.front(), *other);
        }
    }
    return candidates.front();
}

const ObservedCluster* ClusterChoice::choose_again(const Namesakes& clusters) {
    if (clusters.size() == 1 && !clusters.front()->system_identifier) {
        return clusters.front();  // No member with data responds.
    }
    const auto found =
        std::ranges::find(clusters, identifier_, &ObservedCluster::system_identifier);
    const ObservedCluster* own = found != clusters.end() ? *found : nullptr;
    for (const ObservedCluster* other : clusters) {
        if (other == own || !other->system_identifier || other->leader() == nullptr) {
            continue;
        }
        if (!is_own(*other->leader()) || (own != nullptr && own->leader() != nullptr)) {
            excluded_.insert(*other->system_identifier);
        }
        const bool is_own_down = own == nullptr || !has_running_member(*own);
        if (is_own_down && !is_excluded(*other->system_identifier) &&
            has_only_own_members(*other)) {
            return other;
        }
    }
    is_outlived_ = !excluded_.empty() && (own == nullptr || has_no_response(*own));
    return own;
}

bool ClusterChoice::is_own(const MemberHealth& member) const {
    return members_.contains(member_key(member));
}

bool ClusterChoice::may_be_own(const ObservedCluster& cluster) const {
    return !is_excluded(cluster.system_identifier.value_or("")) &&
           std::ranges::any_of(cluster.members,
                               [this](const MemberHealth& member) { return is_own(member); });
}

/// A stale key can lead to one member of another cluster, which then names its siblings.
bool ClusterChoice::has_only_own_members(const ObservedCluster& cluster) const {
    return cluster.unlisted_members.empty() && !cluster.lacks_overview &&
           std::ranges::all_of(cluster.members, [this](const MemberHealth& member) {
               return !member.observed_at || is_own(member);
           });
}

/// During an upgrade, some of its members already report the new identifier.
void ClusterChoice::note_members(const ObservedCluster& chosen, const Namesakes& clusters) {
    std::set<std::string> members;
    for (const ObservedCluster* cluster : clusters) {
        for (const MemberHealth& member : cluster->members) {
            // An address without an identifier is in the cluster only by a guess.
            const bool is_placed =
                !is_found_by_address(member) || !memory_of(member).system_identifier.empty();
            if (is_own(member) || (cluster == &chosen && chosen.system_identifier && is_placed)) {
                members.insert(member_key(member));
            }
        }
    }
    members_ = std::move(members);
}

}  // namespace patroni::observe

const patroni::ClusterStatus* patroni::StatusReport::find(std::string_view scope) const& {
    return observe::find_without_doubt(clusters, scope).value_or(nullptr);
}

const patroni::ClusterStatus& patroni::StatusReport::cluster(std::string_view scope) const& {
    return *observe::find_without_doubt(clusters, scope).value();
}
