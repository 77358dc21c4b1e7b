#include "observe/observed_source.hpp"

#include "base/own_name.hpp"
#include "base/sort_by.hpp"
#include "codec/gone_members.hpp"
#include "observe/assign_responses.hpp"
#include "observe/lag.hpp"
#include "observe/member_health.hpp"
#include "observe/member_identity.hpp"
#include "observe/standby_evidence.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <tuple>
#include <utility>

namespace patroni::observe {
namespace {

/// Empty if no member needs a name.
std::map<Origin, std::string> names_by_address(const Census& census,
                                               const std::vector<OverviewAnswer>& overviews) {
    std::map<Origin, std::string> names;
    const auto has_name = [](const RosterEntry& member) { return member.name.has_value(); };
    if (std::ranges::all_of(census.members, has_name)) {
        return names;
    }
    for (const auto& answer : overviews) {
        if (!answer.overview) {
            continue;
        }
        for (const PublishedMember& member : answer.overview->members) {
            if (member.api) {
                names.try_emplace(*member.api, member.name);
            }
        }
    }
    return names;
}

/// Returns the cluster in the DCS; nullptr: none. Of two clusters with the same scope, the DCS has
/// only the one with its system identifier.
const Cluster* stored_cluster(const Group& group, const Census& census) {
    const auto found = census.clusters.find(group.scope);
    if (found == census.clusters.end()) {
        return nullptr;
    }
    const auto& initialize = found->second.initialize;
    const bool is_same = !group.contested || !initialize || initialize->empty() ||
                         group.system_identifier == initialize;
    return is_same ? &found->second : nullptr;
}

/// The name of the lock holder among the members can differ from its name in the DCS.
std::optional<std::string> lock_holder(const ObservedCluster& cluster,
                                       const PublishedView& published) {
    const auto& members = cluster.members;
    const auto holder = std::ranges::find_if(members.rbegin(), members.rend(), [](const auto& row) {
        return row.holds_lock.value_or(false);
    });
    const auto& name = published.lock_holder();
    if (!name) {
        return std::nullopt;
    }
    if (holder != members.rend()) {
        return holder->name;
    }
    const MemberHealth* namesake = find_by_own_name(cluster, *name);
    const bool may_be_holder = namesake != nullptr && namesake->patroni_name.empty() &&
                               (is_live_primary(*namesake) || is_live_standby_leader(*namesake));
    return may_be_holder ? *name : name_beside_containers(cluster, *name);
}

/// Sets `primaries_seen`, `primary` and `standby_leader`. Returns the leader or nullptr.
const MemberHealth* find_leader(ObservedCluster& cluster) {
    const MemberHealth* leader = nullptr;
    for (const auto& member : cluster.members) {
        if (is_live_primary(member)) {
            cluster.primaries_seen.push_back(member.name);
            leader = &member;
        }
    }
    if (cluster.primaries_seen.size() == 1) {
        cluster.primary = cluster.primaries_seen.front();
        return leader;
    }
    if (!cluster.primaries_seen.empty()) {
        return nullptr;
    }
    for (const auto& member : cluster.members) {
        // During a switchover there can be two for a moment.
        if (is_live_standby_leader(member) && (leader == nullptr || member.holds_lock == true)) {
            leader = &member;
        }
    }
    if (leader != nullptr) {
        cluster.standby_leader = leader->name;
    }
    return leader;
}

/// Fills a description that has its `published` values.
class ClusterDescriber {
public:
    ClusterDescriber(const ObservedSource& source, const Group& group,
                     ClusterDescription& described)
        : group_(group),
          census_(source.census()),
          observations_(source.observations()),
          described_(described),
          view_(described.published),
          cluster_(described.cluster) {}

    void describe() {
        cluster_.scope = group_.scope;
        cluster_.system_identifier = group_.system_identifier;
        add_members();
        find_unlisted_members();
        cluster_.lock_source = view_.source();
        cluster_.lock_holder = lock_holder(cluster_, view_);
        cluster_.scheduled_switchover = view_.scheduled_switchover();
        described_.leader = find_leader(cluster_);
        for (MemberHealth& member : cluster_.members) {
            const auto record = records_.find(member.name);
            const PublishedMember* published = record != records_.end() ? record->second : nullptr;
            note_delay(member, published, described_);
            fill_lag(member, described_.leader, published, view_, cluster_);
        }
    }

private:
    void add_members() {
        const auto preferred = preferred_addresses();
        std::vector<GoneMember> gone = view_.gone();
        cluster_.members.reserve(group_.members.size() + gone.size());
        for (const std::size_t index : group_.members) {
            const auto& member = census_.members[index];
            const auto& observation = observations_[index];
            if (member.seen_at && !observation.answer && !member.is_container()) {
                add_vanished(gone, member, observation);
                continue;
            }
            const auto server = server_of(observation);
            const auto& other = census_.members[server ? preferred.at(*server) : index];
            if (other.api < member.api) {
                described_.duplicates.push_back({&member, &other});
                continue;
            }
            cluster_.members.push_back(describe_member(member, observation, view_));
            const PublishedMember* record = view_.find(member, observation);
            records_.try_emplace(cluster_.members.back().name, record);
            if (record != nullptr || member.memory.patroni_name.empty()) {
                listed_.insert(record);
            }
        }
        add_gone_members(gone);
        sort_by(cluster_.members,
                [](const MemberHealth& row) { return std::tie(row.name, row.discovered.api); });
    }

    /// Returns the member with the lowest address for each server: one server can be listed under
    /// several.
    std::map<Server, std::size_t> preferred_addresses() const {
        std::map<Server, std::size_t> preferred;
        for (const std::size_t index : group_.members) {
            if (const auto server = server_of(observations_[index])) {
                const auto [entry, added] = preferred.try_emplace(*server, index);
                if (!added && census_.members[index].api < census_.members[entry->second].api) {
                    entry->second = index;
                }
            }
        }
        return preferred;
    }

    static void add_vanished(std::vector<GoneMember>& all, const RosterEntry& member,
                             const Observation& observation) {
        auto gone = std::ranges::find(all, *member.name, &GoneMember::name);
        if (gone == all.end()) {
            gone = all.insert(gone, {.name = *member.name,
                                     .named_by = codec::k_named_by_memory,
                                     .api = member.api,
                                     .postgres = member.postgres,
                                     .may_have_led = member.memory.led_by == *member.name,
                                     .named_in = NamedIn::memory});
        }
        gone->postgres_listens = observation.postgres_listens;
        gone->postgres_refuses_logins = observation.notes.postgres_refuses_logins;
        gone->postgres_addresses = observation.notes.postgres_addresses;
    }

    void add_gone_members(const std::vector<GoneMember>& all) {
        for (const auto& gone : all) {
            const auto member =
                std::ranges::find_if(cluster_.members, [&](const MemberHealth& one) {
                    return one.patroni_name == gone.name ||
                           (one.name == gone.name && !is_container(one));
                });
            if (member != cluster_.members.end()) {
                // The source can list addresses that are not those of members.
                set_may_have_led(*member, gone.may_have_led && member->error.has_value());
            } else {
                MemberHealth row = describe_gone(gone, group_.scope, view_);
                row.name = name_beside_containers(cluster_, row.name);
                cluster_.members.push_back(std::move(row));
            }
        }
    }

    /// A listed member without a known name (nullptr) could be any of those that seem unlisted.
    void find_unlisted_members() {
        const bool is_certain = view_.source() == FactSource::cluster && !listed_.contains(nullptr);
        for (const PublishedMember& published : view_.members()) {
            if (listed_.contains(&published)) {
                continue;
            }
            described_.lists_all_published = false;
            if (is_certain) {
                cluster_.unlisted_members.push_back(
                    name_beside_containers(cluster_, published.name));
            }
        }
    }

    const Group& group_;
    const Census& census_;
    const std::vector<Observation>& observations_;
    ClusterDescription& described_;
    const PublishedView& view_;
    ObservedCluster& cluster_;
    std::map<std::string, const PublishedMember*> records_;  ///< By the name in `cluster_`.
    std::set<const PublishedMember*> listed_;  ///< By the source; nullptr: without a record.
};

}  // namespace

ObservedSource::ObservedSource(const Census& census, const std::vector<Observation>& observations,
                               const std::vector<OverviewAnswer>& overviews,
                               bool has_other_clusters)
    : census_(census),
      observations_(observations),
      named_(set_names_by_address(census, observations, names_by_address(census, overviews))),
      assigned_(assign_responses(this->census(), observations)),
      groups_(group_members(this->census(), this->observations(), has_other_clusters)) {
    for (const OverviewAnswer& answer : overviews) {
        const OverviewAnswer*& kept = overviews_[answer.member];
        kept = kept != nullptr && kept->overview ? kept : &answer;
    }
}

bool ObservedSource::is_unplaced(const Group& group) const {
    return group.ambiguous && std::ranges::all_of(group.members, [this](std::size_t index) {
               return census().members[index].is_container() && !observations()[index].answer;
           });
}

ClusterDescription ObservedSource::describe(const Group& group) const {
    ClusterDescription described;
    const Cluster* stored = stored_cluster(group, census());
    described.overview = stored == nullptr ? overview_of(group) : nullptr;
    const auto config = census().configs.find(group.scope);
    if (stored != nullptr) {
        described.published = PublishedView(*stored);
    } else if (described.overview != nullptr && described.overview->overview) {
        described.published = PublishedView(*described.overview->overview);
    } else if (config != census().configs.end()) {
        described.published = PublishedView(config->second);
    }
    described.cluster.lacks_overview =
        described.overview != nullptr && !described.overview->overview;
    ClusterDescriber(*this, group, described).describe();
    return described;
}

/// Returns the first usable response of the group, or its last error.
const OverviewAnswer* ObservedSource::overview_of(const Group& group) const {
    const OverviewAnswer* usable = nullptr;
    const OverviewAnswer* failed = nullptr;
    for (const std::size_t member : group.members) {
        const auto found = overviews_.find(member);
        if (found == overviews_.end()) {
            continue;
        }
        const OverviewAnswer* answer = found->second;
        if (answer->overview) {
            usable = usable == nullptr ? answer : std::min(usable, answer);
        } else {
            failed = failed == nullptr ? answer : std::max(failed, answer);
        }
    }
    return usable != nullptr ? usable : failed;
}

ObservedClusters observe_clusters(const Census& census,
                                  const std::vector<Observation>& observations,
                                  const std::vector<OverviewAnswer>& overviews,
                                  bool has_other_clusters) {
    const ObservedSource source(census, observations, overviews, has_other_clusters);
    const auto is_listed = [&](std::size_t index) { return !census.members[index].seen_at; };
    ObservedClusters observed;
    // Of the containers that share a local address, the census has only one.
    observed.lacks_container =
        std::ranges::count(census.problems, "local_address", &Problem::kind) > 0;
    for (const Group& group : source.groups()) {
        if (!source.is_unplaced(group)) {
            observed.clusters.push_back(source.describe(group).cluster);
        } else if (std::ranges::any_of(group.members, is_listed)) {
            observed.lacks_container = true;
        }
    }
    return observed;
}

}  // namespace patroni::observe
