#include "report/commit_path.hpp"

#include "base/own_name.hpp"
#include "base/text.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/known_patroni.hpp"
#include "cluster_settings/member_tags.hpp"
#include "cluster_settings/setting_value.hpp"
#include "cluster_settings/sites.hpp"
#include "observe/lag.hpp"
#include "observe/member_identity.hpp"
#include "observe/member_kind.hpp"
#include "observe/member_notes.hpp"
#include "report/cluster_notes.hpp"

#include <algorithm>
#include <utility>

namespace patroni::report {
namespace {

using Condition = CommitPath::Condition;

bool confirms_commits(const ReplicationConnection& standby) {
    return standby.state == "streaming" && observe::is_synchronous(standby);
}

/// After a promotion the `sync` key still names the former leader. In quorum mode, the new primary
/// then waits for the other members of that key.
std::vector<std::string> chosen_standbys(const SyncSummary& sync, const std::string& primary) {
    std::vector<std::string> names = sync.standbys;
    if (sync.quorum_mode && sync.leader && sync.leader != primary) {
        names.push_back(*sync.leader);
        std::erase(names, primary);
    }
    return names;
}

bool is_listed(const MemberHealth& primary, const std::string& application_name) {
    return std::ranges::any_of(primary.replication, [&](const ReplicationConnection& standby) {
        return confirms_commits(standby) &&
               equals_ignoring_case(application_name, standby.application_name);
    });
}

/// True if its PostgreSQL is hung, or if neither the DCS nor its port shows a sign of life.
bool seems_down(const MemberHealth& standby, const ClusterStatus& cluster) {
    if (standby.role != Role::gone) {
        return observe::notes_of(standby).is_postgres_hung;
    }
    // During a pause, Patroni is often stopped on purpose, and a firewall can hide the port.
    const bool is_silent = standby.postgres && !standby.postgres_listens && cluster.paused != true;
    return is_silent || standby.postgres_listens == false;
}

/// PostgreSQL lists a hung standby as healthy until wal_sender_timeout, so only its own response
/// counts. If it does not stream, the connection is that of a namesake in another cluster.
CommitPath::Standby listed_standby(const ClusterStatus& cluster, const std::string& name,
                                   const Value& config) {
    const auto member = std::ranges::find_if(cluster.members, [&](const MemberHealth& one) {
        return one.role_source == FactSource::live && equals_ignoring_case(one.name, name);
    });
    if (member == cluster.members.end()) {
        const MemberHealth* silent = cluster.find(name);
        return {.name = name, .seems_down = silent != nullptr && seems_down(*silent, cluster)};
    }
    std::optional<bool> has_stalled = observe::notes_of(*member).is_stalled;
    if (has_stalled == false && cluster_settings::commits_wait_for_replay(config)) {
        has_stalled = observe::notes_of(*member).is_replay_stalled;
    }
    if (has_stalled == true) {
        return {member->name, Condition::stalled};
    }
    if (has_stalled == false && member->state == "running" &&
        !member->has_reason(problem_kind::not_streaming)) {
        return {member->name, Condition::working};
    }
    return {name, Condition::unknown};
}

/// Clients without Patroni do not count in synchronous mode, because it cannot promote them.
std::vector<CommitPath::Standby> standbys_of_patroni(const ClusterStatus& cluster,
                                                     const MemberHealth& primary,
                                                     const Value& config) {
    std::vector<CommitPath::Standby> found;
    const auto chosen = chosen_standbys(cluster.sync.value_or(SyncSummary()), primary.name);
    // Patroni names a standby only after it has caught up. Commits wait for it before that.
    for (const MemberHealth& member : cluster.members) {
        const auto is_member = [&](const std::string& name) {
            return equals_ignoring_case(name, member.name);
        };
        if (is_listed(primary, observe::name_in_patroni(member)) &&
            std::ranges::none_of(chosen, is_member)) {
            found.push_back(listed_standby(cluster, member.name, config));
        }
    }
    for (const std::string& name : chosen) {
        const MemberHealth* member = find_by_own_name(cluster, name);
        if (is_listed(primary, member != nullptr ? observe::name_in_patroni(*member) : name)) {
            found.push_back(listed_standby(cluster, name, config));
        } else if (member != nullptr && member->patroni_name.empty() &&
                   std::ranges::any_of(primary.replication, confirms_commits)) {
            // Any of these connections can be its own.
            found.push_back({.name = name, .seems_down = seems_down(*member, cluster)});
        } else if (cluster.sync->leader == primary.name || cluster.sync->quorum_mode) {
            found.push_back({name, Condition::absent});
        } else {
            continue;
        }
        found.back().is_chosen = true;
    }
    return found;
}

Condition condition_as_follower(const MemberHealth& member) {
    if (member.role_source != FactSource::live || member.has_reason(problem_kind::lagging)) {
        return Condition::unknown;
    }
    if (member.state != "running" || member.has_reason(problem_kind::not_streaming) ||
        observe::notes_of(member).is_waiting) {
        return Condition::absent;
    }
    return Condition::working;
}

bool streams_to(const MemberHealth& primary, const MemberHealth& member) {
    return std::ranges::any_of(primary.replication, [&](const ReplicationConnection& standby) {
        return standby.state == "streaming" && observe::has_name_of(standby, member);
    });
}

}  // namespace

CommitPath::CommitPath(const ClusterStatus& cluster, const Value& config)
    : present_primary_(cluster.primary.value_or("")), primary_(present_primary_) {
    const MemberHealth* leader = cluster.leader();
    read_config(config, leader != nullptr ? leader->patroni_version : "");
    if (mode_ == Mode::asynchronous) {
        return;
    }
    for (const MemberHealth& member : cluster.members) {
        Replica& replica = add_replica(member.name, observe::name_in_patroni(member), member.tags);
        replica.site = observe::notes_of(member).site;
        if (leader == nullptr) {
            // No member can stream now. Those that are running will follow the next primary.
            replica.upstream.clear();
            if (member.role_source != FactSource::live || member.state != "running") {
                replica.condition = Condition::absent;
            }
            continue;
        }
        if (replica.condition == Condition::working) {
            replica.condition = condition_as_follower(member);
        }
        replica.is_connected =
            streams_to(*leader, member) && observe::notes_of(member).is_stalled != true;
        const auto* upstream = replica.upstream.empty() ? nullptr : cluster.find(replica.upstream);
        replica.upstream =
            upstream != nullptr && upstream->role != Role::gone ? upstream->name : "";
    }
    if (!cluster.primary || leader == nullptr) {
        return;
    }
    if (mode_ == Mode::named) {
        observe_named(cluster, *leader, config);
    } else {
        observe_chosen(cluster, *leader, config);
    }
}

CommitPath::CommitPath(const Cluster& published, const Value& config)
    : present_primary_(published.leader.value_or("")), primary_(present_primary_) {
    const PublishedMember* leader = published.find(primary_);
    const std::string version = leader != nullptr ? leader->patroni_version : "";
    read_config(config, version);
    for (const PublishedMember& member : published.members) {
        Replica& replica = add_replica(member.name, member.name, member.tags);
        replica.site = member.site;
        if (published.find(replica.upstream) == nullptr) {
            replica.upstream.clear();
        }
    }
    if (!is_synchronous_mode()) {
        return;
    }
    for (const std::string& name : published.sync.value_or(SyncState()).standbys) {
        // Since 5.0, strict mode leaves a lost standby in the key.
        const PublishedMember* member = published.find(name);
        const bool is_lost = mode_ == Mode::strict && cluster_settings::is_5_or_later(version) &&
                             (member == nullptr || member->state != "streaming");
        standbys_.push_back({.name = name,
                             .condition = is_lost ? Condition::absent : Condition::working,
                             .is_chosen = true});
    }
    needed_at_most_ = required_.needed;
}

void CommitPath::read_config(const Value& config, std::string_view patroni_version) {
    if (!cluster_settings::is_synchronous(config)) {
        required_ = cluster_settings::awaited_standbys(config, patroni_version);
        mode_ = required_.needed > 0 ? Mode::named : Mode::asynchronous;
    } else if (cluster_settings::is_truthy(config.find("synchronous_mode_strict")) &&
               cluster_settings::commits_wait_for_standby(config)) {
        // Before 5.0, Patroni sets this if it has no standby, which includes replicas with the
        // `nosync` tag. Since then, commits wait until it has chosen one.
        required_ = {.needed = 1, .names = {"*"}};
        accepts_nosync_ = !cluster_settings::is_5_or_later(patroni_version);
        if (const Value* cross_site = config.find("synchronous_cross_site")) {
            cross_site_ = *cross_site;
        }
        mode_ = Mode::strict;
    } else {
        mode_ = Mode::synchronous;
    }
}

CommitPath::Replica& CommitPath::add_replica(const std::string& name,
                                             const std::string& name_in_patroni,
                                             const Value& tags) {
    return replicas_.emplace_back(
        Replica{.name = name,
                .condition = cluster_settings::is_archive_replica(tags) ? Condition::absent
                                                                        : Condition::working,
                .is_accepted = required_.includes(name_in_patroni) &&
                               (accepts_nosync_ || cluster_settings::allows_synchronous(tags)),
                .is_delayed = cluster_settings::may_be_delayed(tags),
                .upstream = cluster_settings::replicates_from(tags)});
}

void CommitPath::observe_named(const ClusterStatus& cluster, const MemberHealth& primary,
                               const Value& config) {
    bool is_in_effect = observe::lists_connections(primary);
    for (const ReplicationConnection& connection : primary.replication) {
        const std::string& name = connection.application_name;
        const MemberHealth* member = observe::find_by_name_in_patroni(cluster, name);
        if (connection.state != "streaming") {
            continue;
        }
        if (connection.sync_state == "async") {
            if (member != nullptr && required_.includes(name)) {
                is_in_effect = false;  // The primary has not applied the value, or overrides it.
            }
            continue;
        }
        const Standby standby = member != nullptr ? listed_standby(cluster, member->name, config)
                                                  : Standby{name, Condition::working};
        if (member == nullptr) {
            without_patroni_.push_back(standby);
        }
        // A "potential" standby replaces only one that has disconnected.
        if (observe::is_synchronous(connection)) {
            standbys_.push_back(standby);
        }
    }
    needed_ = needed_at_most_ = is_in_effect ? required_.needed : 0;
}

void CommitPath::observe_chosen(const ClusterStatus& cluster, const MemberHealth& primary,
                                const Value& config) {
    standbys_ = standbys_of_patroni(cluster, primary, config);
    if (!cluster_settings::commits_wait_for_standby(config)) {
        return;
    }
    const auto wanted = static_cast<std::size_t>(
        cluster_settings::number_in_effect(config, "synchronous_node_count"));
    const std::size_t limit = cluster_settings::is_quorum_mode(config) ? wanted : standbys_.size();
    const auto listed = std::ranges::count_if(primary.replication, confirms_commits);
    needed_ = listed == 0 ? required_.needed : std::min(connected(), limit);
    needed_at_most_ = std::max(needed_, std::min(standbys_.size(), limit));
    // Only the DCS names a standby that is not connected. Patroni cannot replace it without the
    // DCS.
    if (cluster.lock_source == FactSource::none && std::cmp_less(listed, wanted) &&
        cluster.members.size() > 1) {
        needed_at_most_ = std::max(needed_at_most_, wanted);
    }
}

std::size_t CommitPath::count(Condition condition) const {
    return static_cast<std::size_t>(std::ranges::count(standbys_, condition, &Standby::condition));
}

const CommitPath::Standby* CommitPath::first(Condition condition) const {
    const auto found = std::ranges::find(standbys_, condition, &Standby::condition);
    return found != standbys_.end() ? &*found : nullptr;
}

CommitPath::State CommitPath::state() const {
    if (observed_) {
        return *observed_;
    }
    if (count(Condition::working) >= needed_at_most_) {
        return State::open;
    }
    if (count(Condition::working) + count(Condition::unknown) < needed_) {
        return State::blocked;
    }
    return State::unknown;
}

bool CommitPath::is_blocked_by_strict_mode() const {
    return mode_ == Mode::strict && is_blocked() && connected() == 0;
}

const CommitPath::Standby* CommitPath::lost_standby() const {
    const auto down =
        static_cast<std::size_t>(std::ranges::count_if(standbys_, &Standby::seems_down));
    if (state() != State::unknown || down == 0 ||
        count(Condition::working) + count(Condition::unknown) - down >= needed_) {
        return nullptr;
    }
    return &*std::ranges::find_if(standbys_, &Standby::seems_down);
}

CommitPath CommitPath::without(const std::function<bool(const std::string&)>& is_missing) const {
    CommitPath path = *this;
    std::erase_if(path.replicas_, [&](const Replica& replica) { return is_missing(replica.name); });
    path.settle();
    return path;
}

CommitPath CommitPath::with_primary(std::string member) const {
    CommitPath path = *this;
    path.primary_ = std::move(member);
    path.settle();
    return path;
}

CommitPath::Condition CommitPath::lasting_condition(const Replica& replica) const {
    const bool has_new_primary = primary_ != present_primary_;
    // It confirms commits even if its Patroni is stopped.
    if (mode_ == Mode::named && replica.is_connected && !has_new_primary) {
        return Condition::working;
    }
    // It connects to a new primary only after its delay.
    if (replica.is_delayed && has_new_primary) {
        return Condition::absent;
    }
    const bool is_cascading = !replica.upstream.empty() && replica.upstream != primary_ &&
                              replica.upstream != replica.name;
    return is_cascading ? Condition::absent : replica.condition;
}

/// Standbys without Patroni are assumed to follow a new primary.
void CommitPath::settle() {
    observed_.reset();
    needed_ = needed_at_most_ = required_.needed;
    standbys_ = without_patroni_;
    const auto primary = std::ranges::find(replicas_, primary_, &Replica::name);
    const std::string primary_site = primary != replicas_.end() ? primary->site : "";
    for (const Replica& replica : replicas_) {
        if (replica.is_accepted && replica.name != primary_ &&
            cluster_settings::allows_standby_site(cross_site_, primary_site, replica.site)) {
            standbys_.push_back({replica.name, lasting_condition(replica)});
        }
    }
}

CommitPath CommitPath::with_observed(State state) const {
    CommitPath path = *this;
    path.observed_ = state;
    return path;
}

CommitPath CommitPath::with_empty_sync_key() const {
    CommitPath path = *this;
    if (connected() == 0) {
        path.needed_at_most_ = needed_;
    }
    return path;
}

const CommitPath& commit_path(const ClusterStatus& cluster) {
    if (const CommitPath* noted = noted_commit_path(cluster)) {
        return *noted;
    }
    // A program has filled the public fields itself.
    static const CommitPath open;
    static const CommitPath unknown = open.with_observed(CommitPath::State::unknown);
    static const CommitPath blocked = open.with_observed(CommitPath::State::blocked);
    if (cluster.has_problem(problem_kind::writes_wait)) {
        return blocked;
    }
    return cluster.sync && cluster.sync->may_block_commits ? unknown : open;
}

CommitPath commit_path(const ClusterStatus& cluster, const Value& config) {
    return config.is_null() ? commit_path(cluster) : CommitPath(cluster, config);
}

void set_commit_path(ClusterStatus& cluster, CommitPath path) {
    if (cluster.sync) {
        cluster.sync->may_block_commits = path.state() == CommitPath::State::unknown;
    }
    note_commit_path(cluster, std::move(path));
}

}  // namespace patroni::report
