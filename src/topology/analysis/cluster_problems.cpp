#include "topology/analysis/cluster_problems.hpp"

#include "base/byte_size.hpp"
#include "base/certificate_expiry.hpp"
#include "base/host.hpp"
#include "base/own_name.hpp"
#include "base/text.hpp"
#include "settings/dynamic_config.hpp"
#include "settings/setting_value.hpp"
#include "settings/standby_names.hpp"
#include "topology/lag.hpp"
#include "topology/member_identity.hpp"
#include "topology/published_health.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <string>
#include <utility>

namespace patroni::topology {
namespace {

bool confirms_commits(const ReplicationConnection& standby) {
    return standby.state == "streaming" && is_synchronous(standby);
}

/// The members that the primary lists as synchronous standbys. Other clients that confirm commits,
/// such as pg_receivewal, do not count: Patroni cannot promote them.
struct Standbys {
    std::vector<std::string> working;
    std::vector<std::string> stalled;
    /// PostgreSQL lists a hung standby as healthy until wal_sender_timeout. If the member itself
    /// does not stream, the connection belongs to a standby of the same name in another cluster.
    std::vector<std::string> unconfirmed;
    /// Patroni has chosen them, but they are not connected. Commits wait until its next HA loop.
    std::vector<std::string> disconnected;
    /// They receive WAL, but Patroni has not named them in the DCS yet.
    std::vector<std::string> unnamed;

    std::size_t receiving() const { return working.size() + unnamed.size(); }
    std::size_t count() const { return receiving() + stalled.size() + unconfirmed.size(); }
};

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

/// True if the standby confirms no commits; nullopt if that is unknown.
std::optional<bool> is_stalled(const MemberHealth& standby, const Value& config) {
    if (standby.is_stalled == false && settings::commits_wait_for_replay(config)) {
        return standby.is_replay_stalled;
    }
    return standby.is_stalled;
}

/// Adds a standby that the primary lists. Only its own response shows that it receives WAL.
void add_listed(Standbys& found, const ClusterStatus& cluster, const Value& config,
                const std::string& name, std::vector<std::string>& if_receiving) {
    const auto member = std::ranges::find_if(cluster.members, [&](const MemberHealth& one) {
        return one.role_source == FactSource::live && equals_ignoring_case(one.name, name);
    });
    const auto stalled =
        member != cluster.members.end() ? is_stalled(*member, config) : std::nullopt;
    if (stalled == true) {
        found.stalled.push_back(member->name);
    } else if (stalled == false && member->state == "running" &&
               !member->has_reason(problem_kind::not_streaming)) {
        if_receiving.push_back(member->name);
    } else {
        found.unconfirmed.push_back(name);
    }
}

Standbys find_standbys(const ClusterStatus& cluster, const MemberHealth& primary,
                       const Value& config) {
    Standbys found;
    const auto chosen =
        cluster.sync ? chosen_standbys(*cluster.sync, primary.name) : std::vector<std::string>();
    // Patroni names a standby only after it has caught up. Commits wait for it before that.
    for (const MemberHealth& member : cluster.members) {
        const auto is_member = [&](const std::string& name) {
            return equals_ignoring_case(name, member.name);
        };
        if (is_listed(primary, name_in_patroni(member)) &&
            std::ranges::none_of(chosen, is_member)) {
            add_listed(found, cluster, config, member.name, found.unnamed);
        }
    }
    for (const std::string& name : chosen) {
        const MemberHealth* member = find_by_own_name(cluster, name);
        if (is_listed(primary, member != nullptr ? name_in_patroni(*member) : name)) {
            add_listed(found, cluster, config, name, found.working);
        } else if (member != nullptr && member->patroni_name.empty() &&
                   std::ranges::any_of(primary.replication, confirms_commits)) {
            found.unconfirmed.push_back(name);  // Any of these connections can be its own.
        } else if (cluster.sync->leader == primary.name || cluster.sync->quorum_mode) {
            found.disconnected.push_back(name);
        }
    }
    return found;
}

/// Only the DCS names a standby that is not connected. Patroni cannot replace it without the DCS.
bool may_have_lost_standby(const MemberHealth& primary, const PublishedView& published) {
    const auto wanted = settings::number_in_effect(published.config(), "synchronous_node_count");
    return !published.lock_known() &&
           std::ranges::count_if(primary.replication, confirms_commits) < wanted;
}

/// True if commits need a standby that Patroni has chosen, and that is not connected.
bool lacks_chosen_standby(const Standbys& standbys, const Value& config) {
    const auto wanted = settings::number_in_effect(config, "synchronous_node_count");
    const bool has_quorum =
        settings::is_quorum_mode(config) && std::cmp_greater_equal(standbys.count(), wanted);
    return !standbys.disconnected.empty() && !has_quorum;
}

/// How many of the standbys must confirm each commit.
std::size_t needed_standbys(const Standbys& standbys, const Value& config) {
    if (!settings::is_quorum_mode(config)) {
        return standbys.count();
    }
    const auto configured = settings::number_in_effect(config, "synchronous_node_count");
    return std::min(standbys.count(), static_cast<std::size_t>(configured));
}

std::string stall_text(const MemberHealth& standby) {
    if (standby.is_stalled == true) {
        return "is a synchronous standby and receives no WAL, so commits are blocked. Unless its "
               "connection recovers, PostgreSQL closes it after wal_sender_timeout";
    }
    return "is a synchronous standby and replays no WAL, so commits are blocked: "
           "synchronous_commit is remote_apply. Resume its replay, or end the query that blocks it";
}

/// True if its PostgreSQL is hung, or if neither the DCS nor its port shows a sign of life.
bool is_lost(const MemberHealth& standby, const ClusterStatus& cluster) {
    if (standby.role != Role::gone) {
        return standby.is_postgres_hung;
    }
    // During a pause, Patroni is often stopped on purpose, and a firewall can hide the port.
    const bool is_silent = standby.postgres && !standby.postgres_listens && cluster.paused != true;
    return is_silent || standby.postgres_listens == false;
}

/// The primary lists a lost standby until wal_sender_timeout. In strict mode, or while the standby
/// has a member key, Patroni waits for that too.
Problems unconfirmed_problems(const ClusterStatus& cluster, const Standbys& standbys,
                              std::size_t needed) {
    Problems problems{{problem_kind::not_synchronous, "",
                       "the synchronous standby " + standbys.unconfirmed.front() +
                           " is not known to receive WAL. If it is hung, commits are blocked"}};
    std::vector<std::string> lost;
    for (const std::string& name : standbys.unconfirmed) {
        if (const MemberHealth* standby = cluster.find(name);
            standby != nullptr && is_lost(*standby, cluster)) {
            lost.push_back(name);
        }
    }
    if (standbys.count() - standbys.stalled.size() - lost.size() < needed) {
        problems.push_back({problem_kind::standby_unseen, lost.front(),
                            "is a synchronous standby, and its PostgreSQL does not respond. "
                            "Commits are probably blocked until it is back or replaced"});
    }
    return problems;
}

/// Without synchronous mode, Patroni does not replace a standby that commits wait for.
Problems check_named_standbys(const ClusterStatus& cluster, const MemberHealth& primary,
                              const Value& config) {
    const auto awaited = settings::awaited_standbys(config, primary.patroni_version);
    const std::size_t needed = awaited.needed;
    const auto connected = std::ranges::count_if(primary.replication, confirms_commits);
    // The primary has not applied the value yet, or overrides it.
    const bool has_other_value =
        std::ranges::any_of(primary.replication, [&](const ReplicationConnection& standby) {
            return standby.state == "streaming" && standby.sync_state == "async" &&
                   awaited.includes(standby.application_name) &&
                   find_by_name_in_patroni(cluster, standby.application_name) != nullptr;
        });
    if (!lists_connections(primary) || has_other_value ||
        std::cmp_greater_equal(connected, needed)) {
        return {};
    }
    return {{problem_kind::writes_wait, primary.name,
             "has " + std::to_string(connected) + " of the " + std::to_string(needed) +
                 " standbys that synchronous_standby_names requires, so commits are blocked. Bring "
                 "a standby back, or change that parameter"}};
}

/// Finds addresses such as localhost, the default of `connect_address`. If all members have one,
/// the whole cluster is on one host.
Problems find_local_addresses(const PublishedView& published) {
    const auto is_remote = [](const PublishedMember& member) {
        return (member.api && !is_local_host(member.api->address.host)) ||
               (member.postgres && !is_local_host(member.postgres->host));
    };
    if (published.members().size() < 2 || std::ranges::none_of(published.members(), is_remote)) {
        return {};
    }
    Problems problems;
    const auto check = [&](const PublishedMember& member, const HostPort& address,
                           const std::string& section) {
        if (is_local_host(address.host)) {
            problems.push_back({problem_kind::misconfigured, member.name,
                                "publishes " + address.text() +
                                    ", which other hosts cannot reach: set " + section +
                                    ".connect_address in its configuration"});
        }
    };
    for (const PublishedMember& member : published.members()) {
        if (member.api) {
            check(member, member.api->address, "restapi");
        }
        if (member.postgres) {
            check(member, *member.postgres, "postgresql");
        }
    }
    return problems;
}

/// True if the member has no data, and Patroni does nothing about it.
bool waits_for_data(const MemberHealth& member) {
    return member.role == Role::uninitialized &&
           (member.state == "stopped" || member.state.find("failed") != std::string::npos);
}

/// Patroni cannot tell such connections apart, so it may choose no synchronous standby.
std::string shared_names_text(const MemberHealth& primary) {
    std::map<std::string, std::vector<std::string>> addresses;
    for (const ReplicationConnection& connection : primary.replication) {
        addresses[connection.application_name].push_back(
            shown_word(connection.client_address.value_or("a Unix socket")));
    }
    std::string text;
    for (const auto& [name, from] : addresses) {
        if (from.size() > 1) {
            text += ". Several standbys use the name " + shown_word(name) + ": " + joined(from);
        }
    }
    return text;
}

}  // namespace

Problems check_standby_count(std::size_t count, const Value& config) {
    const std::int64_t wanted = settings::number_in_effect(config, "synchronous_node_count");
    if (std::cmp_greater_equal(count, wanted)) {
        return {};
    }
    return {{problem_kind::few_standbys, "",
             "synchronous_node_count is " + std::to_string(wanted) +
                 ", but the number of synchronous standbys is " + std::to_string(count)}};
}

Problems find_sync_problems(const ClusterStatus& cluster, const PublishedView& published) {
    const MemberHealth* leader = cluster.find(cluster.primary.value_or(""));
    if (leader == nullptr) {
        return {};
    }
    if (!settings::is_synchronous(published.config())) {
        return check_named_standbys(cluster, *leader, published.config());
    }
    const Standbys standbys = find_standbys(cluster, *leader, published.config());
    const bool commits_wait = settings::commits_wait_for_standby(published.config());
    const std::size_t needed = commits_wait ? needed_standbys(standbys, published.config()) : 0;
    if (standbys.count() - standbys.stalled.size() < needed) {
        const std::string& name = standbys.stalled.front();
        return {{problem_kind::writes_wait, name, stall_text(*cluster.find(name))}};
    }
    if (standbys.receiving() < needed) {
        return unconfirmed_problems(cluster, standbys, needed);
    }
    const bool lacks_chosen = commits_wait && lacks_chosen_standby(standbys, published.config());
    const bool may_lack_one = commits_wait && may_have_lost_standby(*leader, published);
    if (!standbys.working.empty() && !lacks_chosen && !may_lack_one) {
        return check_standby_count(standbys.count(), published.config());
    }
    if (commits_wait && settings::is_truthy(published.config().find("synchronous_mode_strict")) &&
        std::ranges::none_of(leader->replication, confirms_commits)) {
        return {{problem_kind::writes_wait, "",
                 "commits are blocked: synchronous_mode_strict is on, but there is no synchronous "
                 "standby"}};
    }
    if (commits_wait && !standbys.disconnected.empty()) {
        return {{problem_kind::not_synchronous, "",
                 "the synchronous standby " + standbys.disconnected.front() +
                     " is not connected to the primary. Commits are blocked until Patroni replaces "
                     "it or turns synchronous replication off"}};
    }
    if (cluster.members.size() == 1) {
        return {};
    }
    if (may_lack_one) {
        return {{problem_kind::not_synchronous, "",
                 "a synchronous standby is missing on the primary. If it still waits for one, "
                 "commits are blocked until that standby or the DCS is back"}};
    }
    return {{problem_kind::not_synchronous, "",
             "synchronous_mode is on, but there is no synchronous standby: new commits may exist "
             "on the primary only" +
                 shared_names_text(*leader)}};
}

bool waits_for_unconfirmed_standby(const ClusterStatus& cluster, const PublishedView& published) {
    const MemberHealth* primary = cluster.find(cluster.primary.value_or(""));
    if (primary == nullptr || !settings::commits_wait_for_standby(published.config()) ||
        std::ranges::count(cluster.problems, problem_kind::not_synchronous,
                           &ClusterProblem::kind) == 0) {
        return false;
    }
    const Standbys standbys = find_standbys(cluster, *primary, published.config());
    return standbys.receiving() < needed_standbys(standbys, published.config()) ||
           !standbys.disconnected.empty() || may_have_lost_standby(*primary, published);
}

Problems find_schedule_problems(const ClusterStatus& cluster, const PublishedView& published) {
    const Cluster* stored = published.cluster();
    if (stored != nullptr && stored->waiting_switchover) {
        const auto& waiting = *stored->waiting_switchover;
        const std::string what = "a " + std::string(waiting.from ? "switchover" : "failover") +
                                 (waiting.to ? " to " + *waiting.to : "");
        return {{problem_kind::switchover_waits, "",
                 what + " is pending; Patroni will run it as soon as it can"}};
    }
    if (cluster.leader() == nullptr) {
        return {};
    }
    // The leader deletes the request in the first HA loop after the scheduled time, unless the
    // cluster is paused.
    const auto max_delay = std::chrono::minutes(cluster.paused == true ? 0 : 1);
    const auto at = cluster.scheduled_switchover
                        ? Timestamp::parse(cluster.scheduled_switchover->at)
                        : std::nullopt;
    const bool is_overdue =
        at && at->time && std::ranges::any_of(cluster.members, [&](const MemberHealth& member) {
            return member.observed_at && *member.observed_at - *at->time > max_delay;
        });
    if (!is_overdue) {
        return {};
    }
    return {{problem_kind::switchover_overdue, "",
             "the switchover scheduled for " + at->iso() + " has not happened" +
                 (cluster.paused == true ? ": the cluster is paused" : "")}};
}

Problems find_config_problems(const ClusterStatus& cluster, const PublishedView& published) {
    Problems problems = find_local_addresses(published);
    std::ranges::move(find_shared_addresses(cluster), std::back_inserter(problems));
    // Patroni >= 3.2 corrects the other two settings.
    const bool is_affected = std::ranges::any_of(cluster.members, [](const MemberHealth& member) {
        const auto version = Version::parse(member.patroni_version);
        return version && *version < Version{3, 2, 0};
    });
    if (is_affected && !settings::has_time_to_retry(published.config())) {
        problems.push_back({problem_kind::misconfigured, "",
                            "ttl is less than loop_wait + 2 * retry_timeout: the leader can lose "
                            "its lock while the DCS is slow"});
    }
    return problems;
}

Problems find_slot_problems(const ClusterStatus& cluster, const PublishedView& published) {
    constexpr std::uint64_t k_max_bytes = 10'000'000'000;
    const Cluster* stored = published.cluster();
    if (stored == nullptr || !stored->leader_lsn || !cluster.lock_holder) {
        return {};
    }
    std::uint64_t most = 0;
    std::size_t count = 0;
    std::string worst;
    for (const auto& [slot, position] : stored->slots) {
        const std::uint64_t retained = lag_bytes(*stored->leader_lsn, position);
        count += retained > k_max_bytes ? 1 : 0;
        if (retained > std::max(most, k_max_bytes)) {
            most = retained;
            worst = slot;
        }
    }
    if (count == 0) {
        return {};
    }
    return {{problem_kind::slot_keeps_wal, *cluster.lock_holder,
             "the replication slot \"" + worst + "\" retains at least " + byte_size_text(most) +
                 " of WAL" +
                 (count == 1   ? ""
                  : count == 2 ? " (and 1 more slot)"
                               : " (and " + std::to_string(count - 1) + " more slots)") +
                 ": start its consumer, or drop the slot"}};
}

Problems find_service_problems(const ClusterStatus& cluster, const PublishedView& published) {
    const Cluster* stored = published.cluster();
    if (stored == nullptr || !cluster.is_led_by(stored->leader.value_or(""))) {
        return {};
    }
    return service_problems(*stored);
}

Problems find_certificate_problems(const ClusterStatus& cluster) {
    Problems problems;
    for (const MemberHealth& member : cluster.members) {
        const std::string expiry = member.certificate && member.observed_at
                                       ? expiry_warning(*member.certificate, *member.observed_at)
                                       : "";
        if (!expiry.empty()) {
            problems.push_back({problem_kind::certificate_expires, member.name,
                                "the certificate of its REST API " + expiry +
                                    ": renew restapi.certfile, then reload Patroni"});
        }
    }
    return problems;
}

Problems find_initialize_problems(const ClusterStatus& cluster, const PublishedView& published) {
    if (published.cluster() == nullptr || !published.cluster()->initialize) {
        return {};
    }
    const std::string key = published.cluster()->path + "initialize";
    const std::string& initialize = *published.cluster()->initialize;
    if (!initialize.empty() && cluster.system_identifier.value_or(initialize) != initialize) {
        return {{problem_kind::bad_value, "",
                 key + ": " + in_quotes(initialize) +
                     " is not the system identifier that the members report, " +
                     in_quotes(*cluster.system_identifier) +
                     ". A Patroni that is restarted may take them for another cluster and stop"}};
    }
    // Patroni runs initdb only if this key does not exist.
    const auto has_key = [](const MemberHealth& member) { return member.role != Role::gone; };
    const auto waiting = std::ranges::count_if(cluster.members, waits_for_data);
    if (published.lock_holder() || waiting == 0 ||
        waiting != std::ranges::count_if(cluster.members, has_key)) {
        return {};
    }
    if (initialize.empty()) {  // As Patroni creates it before initdb.
        return {{problem_kind::uninitialized, "",
                 "a member has begun to create the cluster. If none runs initdb, " + key +
                     " is left from a failed attempt: remove it with patctl remove"}};
    }
    return {{problem_kind::bad_value, "",
             key + ": it is left from an earlier cluster, and no member has data. All members wait "
                   "for the leader of that cluster. If its data is lost, remove its keys with "
                   "patctl remove"}};
}

}  // namespace patroni::topology
