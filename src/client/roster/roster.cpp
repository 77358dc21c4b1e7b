#include "roster/roster.hpp"

#include "base/cluster_name.hpp"
#include "codec/gone_members.hpp"
#include "codec/member_decoder.hpp"
#include "codec/member_names.hpp"
#include "codec/roster_types.hpp"
#include "observe/member_identity.hpp"
#include "report/cluster_notes.hpp"
#include "roster/listing.hpp"
#include "roster/wanted_clusters.hpp"

#include <algorithm>
#include <functional>
#include <iterator>
#include <set>
#include <unordered_map>
#include <utility>

namespace patroni::roster {
namespace {

constexpr std::size_t k_usual_cluster_size = 3;

/// A listing takes about 10 us for each container, so its share of the time stays the same. A
/// directory of fewer than 100 containers is listed for each round.
std::chrono::seconds listing_lifetime(std::size_t containers) {
    constexpr std::size_t k_containers_per_second = 100;
    constexpr std::size_t k_max_seconds = 10;
    return std::chrono::seconds(std::min(containers / k_containers_per_second, k_max_seconds));
}

/// A silent container may come back at other ports.
bool are_all_responding(const Members& containers) {
    const auto is_listed = [](const RosterEntry& container) { return !container.seen_at; };
    return std::ranges::any_of(containers, is_listed) &&
           std::ranges::none_of(containers, [&](const RosterEntry& container) {
               return is_listed(container) && container.memory.silent_since;
           });
}

bool can_be_forgotten(const RosterEntry& member) {
    // A container that is not listed can still respond.
    return member.memory.silent_since || (member.seen_at && !member.is_found_by_address());
}

bool is_meant(const RosterEntry& member, std::string_view name, std::string_view scope) {
    if (!scope.empty() && member.scope && !codec::matches_scope(*member.scope, scope)) {
        return false;
    }
    return codec::all_names(member).has(name) || (!name.empty() && member.registrator_id == name);
}

/// `members` have one scope. Returns false if a container of each system identifier responds.
bool forget_silent_clusters(Members& members, WallTime now) {
    std::set<std::string> running;
    for (const RosterEntry& member : members) {
        if (member.is_container() && !member.memory.silent_since) {
            running.insert(member.memory.system_identifier);
        }
    }
    bool has_forgotten = false;
    for (RosterEntry& member : members) {
        if (member.is_container() && !running.contains(member.memory.system_identifier)) {
            mark_forgotten(member, now);
            has_forgotten = true;
        }
    }
    return has_forgotten;
}

/// For a source that has Patroni's names. Returns false if it still lists a member.
bool forget_unlisted(Members& members, WallTime now) {
    const auto is_unlisted = [](const RosterEntry& member) {
        return member.seen_at && !member.is_found_by_address();
    };
    if (members.empty() || !std::ranges::all_of(members, is_unlisted)) {
        return false;
    }
    for (RosterEntry& member : members) {
        mark_forgotten(member, now);
    }
    return true;
}

Error several_are_meant(std::string_view name, const std::vector<RosterEntry*>& members) {
    std::vector<codec::MemberNames> choices;
    choices.reserve(members.size());
    for (const RosterEntry* member : members) {
        choices.push_back(codec::all_names(*member));
    }
    Error error = codec::ambiguous_name(name, choices);
    if (members.front()->scope != members.back()->scope) {
        error.message += ", or name the cluster";
    }
    return error;
}

}  // namespace

Roster::Roster(RosterState known, std::string scope) : scope_(std::move(scope)) {
    set(std::move(known));
}

void Roster::set(RosterState known) {
    unpack_wanted(known, scope_);
    if (!scope_.empty()) {
        codec::pack(known, std::not_fn(scope_and_partners(scope_, known.members)));
    }
    ++version_;
    by_scope_.clear();
    for (RosterEntry& member : std::exchange(known.members, {})) {
        Members& siblings = by_scope_[member.scope.value_or("")];
        siblings.reserve(k_usual_cluster_size);
        siblings.push_back(std::move(member));
    }
    std::erase_if(known.configs,
                  [this](const auto& config) { return !by_scope_.contains(config.first); });
    facts_ = std::move(known);
    if (facts_.listing) {
        find_shared_scopes();
    }
}

void Roster::find_shared_scopes() {
    shared_scopes_.clear();
    std::unordered_map<std::string_view, const std::string*> scope_by_identifier;
    for (const auto& [scope, members] : by_scope_) {
        for (const RosterEntry& member : members) {
            if (!member.scope || member.memory.cluster_source != FactSource::live) {
                shared_scopes_.insert(scope);
            }
            if (member.memory.system_identifier.empty()) {
                continue;
            }
            const std::string* first =
                scope_by_identifier.try_emplace(member.memory.system_identifier, &scope)
                    .first->second;
            if (first != &scope) {
                shared_scopes_.insert({*first, scope});
            }
        }
    }
}

void Roster::on_change() {
    ++version_;
    facts_.is_cached = false;
}

std::size_t Roster::size() const {
    std::size_t count = 0;
    for (const auto& [scope, members] : by_scope_) {
        count += members.size();
    }
    return count;
}

RosterState Roster::known() const {
    const std::lock_guard lock(mutex_);
    return copy_of_all();
}

RosterState Roster::known_for(const std::string& scope) const {
    const std::lock_guard lock(mutex_);
    if (scope.empty()) {
        return copy_of_all();
    }
    if (packed_version_ != version_) {
        packed_ = copy_of_all();
        codec::pack(packed_, [](const std::string&, const std::string&) { return true; });
        packed_version_ = version_;
    }
    RosterState known = facts_;
    known.members = packed_.members;
    known.packed = packed_.packed;
    unpack_wanted(known, scope);
    return known;
}

RosterState Roster::copy_of_all() const {
    RosterState known = facts_;
    known.members.reserve(size());
    for (const auto& [scope, members] : by_scope_) {
        known.members.insert(known.members.end(), members.begin(), members.end());
    }
    return known;
}

RosterState Roster::known_cluster(const std::string& scope) const {
    const std::lock_guard lock(mutex_);
    return copy_of_cluster(scope);
}

std::optional<RosterState> Roster::recently_listed(const std::string& scope, WallTime now) const {
    const std::lock_guard lock(mutex_);
    const auto own = by_scope_.find(scope);
    if (!facts_.listing || own == by_scope_.end() || now < facts_.found_at ||
        now - facts_.found_at >= listing_lifetime(facts_.listing->size) ||
        !are_all_responding(own->second)) {
        return std::nullopt;
    }
    RosterState excerpt{.members = own->second,
                        .found_at = facts_.found_at,
                        .listing = facts_.listing,
                        .promotions_due = facts_.promotions_due};
    const IsWantedCluster is_wanted = scope_and_partners(scope, excerpt.members);
    for (const std::string& shared : shared_scopes_) {
        const auto others = by_scope_.find(shared);
        if (others != own && others != by_scope_.end()) {
            std::ranges::remove_copy_if(
                others->second, std::back_inserter(excerpt.members),
                [&](const RosterEntry& other) { return is_in_other_cluster(other, is_wanted); });
        }
    }
    return excerpt;
}

RosterState Roster::copy_of_cluster(const std::string& scope) const {
    const auto is_other = [&](const auto& entry) { return !selects_cluster(scope, entry.first); };
    RosterState known = facts_;
    std::erase_if(known.packed,
                  [&](const auto& one) { return !selects_cluster(scope, one->scope); });
    std::erase_if(known.configs, is_other);
    std::erase_if(known.promotions_due, is_other);
    for (const auto& cluster : by_scope_) {
        if (!is_other(cluster)) {
            known.members.insert(known.members.end(), cluster.second.begin(), cluster.second.end());
        }
    }
    return known;
}

Members Roster::members_of(const std::string& scope) const {
    const std::lock_guard lock(mutex_);
    const auto found = by_scope_.find(scope);
    return found != by_scope_.end() ? found->second : Members();
}

Members Roster::missing(const std::string& scope) const {
    Members members = members_of(scope);
    std::erase_if(members, [](const RosterEntry& member) { return !member.seen_at; });
    return members;
}

std::vector<std::string> Roster::scopes() const {
    const std::lock_guard lock(mutex_);
    std::vector<std::string> scopes;
    for (const auto& [scope, members] : by_scope_) {
        if (!scope.empty()) {
            scopes.push_back(scope);
        }
    }
    return scopes;
}

std::uint64_t Roster::version() const {
    const std::lock_guard lock(mutex_);
    return version_;
}

KnownStore Roster::store() const {
    const std::lock_guard lock(mutex_);
    return facts_.store;
}

Value Roster::config_of(const std::string& scope) const {
    const std::lock_guard lock(mutex_);
    const auto found = facts_.configs.find(scope);
    return found != facts_.configs.end() ? found->second : Value();
}

void Roster::remember(RosterState found) {
    const std::lock_guard lock(mutex_);
    RosterState before = std::exchange(facts_, {});
    before.members.reserve(size());
    for (auto& [scope, members] : std::exchange(by_scope_, {})) {
        std::ranges::move(members, std::back_inserter(before.members));
    }
    set(merge(std::move(found), std::move(before)));
}

void Roster::remember_cluster(const std::string& scope, RosterState found) {
    const std::lock_guard lock(mutex_);
    RosterState merged = merge(std::move(found), copy_of_cluster(scope));
    const auto is_own = [&](const auto& entry) { return selects_cluster(scope, entry.first); };
    std::erase_if(by_scope_, is_own);
    std::erase_if(facts_.packed,
                  [&](const auto& one) { return selects_cluster(scope, one->scope); });
    codec::unpack_all(merged);
    on_change();
    for (RosterEntry& member : merged.members) {
        by_scope_[member.scope.value_or(scope)].push_back(std::move(member));
    }
    std::erase_if(facts_.configs, is_own);
    facts_.configs.merge(merged.configs);
    facts_.found_at = merged.found_at;
    facts_.store = std::move(merged.store);
}

void Roster::on_report(const StatusReport& report, const std::string& scope) {
    const std::lock_guard lock(mutex_);
    std::erase_if(facts_.promotions_due,
                  [&](const auto& entry) { return selects_cluster(scope, entry.first); });
    std::erase_if(absent_,
                  [&](const RosterEntry& absent) { return selects_cluster(scope, *absent.scope); });
    for (const ClusterStatus& cluster : report.clusters) {
        if (!selects_cluster(scope, cluster.scope)) {
            continue;
        }
        if (const auto since = report::promotion_due_since(cluster)) {
            facts_.promotions_due.emplace(cluster.scope, *since);
        }
        add_absent(cluster);
    }
}

void Roster::on_observed(const std::vector<observe::ObservedCluster>& clusters) {
    const std::lock_guard lock(mutex_);
    absent_.clear();
    for (const observe::ObservedCluster& cluster : clusters) {
        if (cluster.leader() != nullptr) {
            facts_.promotions_due.erase(cluster.scope);
        }
        add_absent(cluster);
    }
}

void Roster::add_absent(const observe::ClusterRef& cluster) {
    for (const MemberHealth& row : cluster.members) {
        if (!row.observed_at && row.discovered.name && !observe::is_found_by_address(row)) {
            RosterEntry& absent = absent_.emplace_back(observe::entry_of(row));
            absent.memory.patroni_name = *std::exchange(absent.name, row.name);
            absent.scope = cluster.scope;
        }
    }
}

void Roster::on_cluster(const Cluster& cluster, WallTime now) {
    Members listed;
    listed.reserve(cluster.members.size());
    for (const PublishedMember& member : cluster.members) {
        listed.push_back({.name = member.name,
                          .scope = cluster.scope,
                          .api = member.api,
                          .postgres = member.postgres,
                          .memory = {.system_identifier = cluster.initialize.value_or(""),
                                     .led_by = codec::leader_of(cluster, member.name)}});
    }
    const std::lock_guard lock(mutex_);
    Members& members = by_scope_[cluster.scope];
    members = merge_members(std::move(listed), std::move(members), now, now);
    facts_.found_at = now;
    facts_.configs.erase(cluster.scope);  // It must not replace a newer one in the cache.
    if (cluster.leader) {
        facts_.promotions_due.erase(cluster.scope);
    }
}

void Roster::on_cluster_removed(const std::string& scope) {
    const std::lock_guard lock(mutex_);
    by_scope_.erase(scope);
    facts_.listing.reset();
    on_change();
}

void Roster::on_cluster_forgotten(const std::string& scope, WallTime now) {
    const std::lock_guard lock(mutex_);
    Members members = std::move(by_scope_[scope]);
    by_scope_.erase(scope);
    for (RosterEntry& member : members) {
        if (is_leftover(member)) {
            // A Monitor keeps querying a container without a cluster, so it notices a new start.
            member.scope.reset();
            member.memory = {.key = member.memory.key};
            mark_forgotten(member, now);
            by_scope_[""].push_back(std::move(member));
        }
    }
    facts_.listing.reset();
    on_change();
}

Result<bool> Roster::forget(std::string_view name, std::string_view scope, WallTime now) {
    const std::lock_guard lock(mutex_);
    on_change();
    std::vector<RosterEntry*> meant;
    std::set<std::pair<std::string, std::string>> reported;
    for (RosterEntry& absent : absent_) {
        if (is_meant(absent, name, scope)) {
            meant.push_back(&absent);
            reported.emplace(*absent.scope, absent.memory.patroni_name);
        }
    }
    bool is_already_forgotten = false;
    for (auto& [own_scope, members] : by_scope_) {
        for (RosterEntry& member : members) {
            const bool is_reported = !member.is_found_by_address() &&
                                     reported.contains({own_scope, member.name.value_or("")});
            if (is_reported || !is_meant(member, name, scope)) {
                continue;
            }
            if (member.memory.is_forgotten) {
                is_already_forgotten = true;
            } else if (can_be_forgotten(member)) {
                meant.push_back(&member);
            }
        }
    }
    if (meant.empty()) {
        return is_already_forgotten;
    }
    if (meant.size() > 1) {
        return several_are_meant(name, meant);
    }
    RosterEntry& member = *meant.front();
    mark_forgotten(
        reported.empty() ? member : entry_of(member.memory.patroni_name, *member.scope, now), now);
    return true;
}

bool Roster::forget_cluster(std::string_view scope, WallTime now) {
    if (scope.empty()) {
        return false;
    }
    const std::lock_guard lock(mutex_);
    on_change();
    bool has_forgotten = false;
    for (auto& [own_scope, members] : by_scope_) {
        if (selects_cluster(scope, own_scope)) {
            has_forgotten |= forget_silent_clusters(members, now) || forget_unlisted(members, now);
        }
    }
    return has_forgotten;
}

void Roster::forget_in_dcs(const std::string& name, const std::string& scope, WallTime now) {
    const std::lock_guard lock(mutex_);
    mark_forgotten(entry_of(name, scope, now), now);
}

/// A slot or the history can name a member that was never listed.
RosterEntry& Roster::entry_of(const std::string& name, const std::string& scope, WallTime now) {
    Members& members = by_scope_[scope];
    for (RosterEntry& member : members) {
        if (member.name == name && !member.is_found_by_address()) {
            return member;
        }
    }
    return members.emplace_back(RosterEntry{.name = name, .scope = scope, .seen_at = now});
}

}  // namespace patroni::roster
