#include "base/wall_now.hpp"
#include "console/api/api_documents.hpp"
#include "daemon_support/metrics_page.hpp"
#include "observe/member_kind.hpp"

#include <patroni/types/metrics.hpp>
#include <patroni/types/version.hpp>

#include <algorithm>
#include <array>

namespace console {
namespace {

using patroni::MemberHealth;
using patroni::Role;
using patroni::daemon_support::MetricsPage;
using MemberNumber = std::optional<std::uint64_t>;

struct PolledMember {
    MetricsPage::Labels labels;
    const MemberHealth& health;
    const WatchedCluster& cluster;
};

// Patroni reports unknown positions and times as 0, too.

std::uint64_t position(const std::optional<patroni::Lsn>& lsn) {
    return lsn ? lsn->bytes() : 0;
}

std::uint64_t seconds_of(const std::optional<patroni::Timestamp>& time) {
    return time && time->time ? patroni::epoch_seconds(*time->time) : 0;
}

/// 40104 for 4.1.4.
MemberNumber version_number(const MemberHealth& member) {
    const auto version = patroni::Version::parse(member.patroni_version);
    return version ? MemberNumber(static_cast<std::uint64_t>(version->major * 10'000 +
                                                             version->minor * 100 + version->patch))
                   : std::nullopt;
}

/// Whether a running member gets its WAL in this way. Older versions do not report it.
MemberNumber is_replicating_by(const MemberHealth& member, std::string_view way) {
    return patroni::observe::tells_replication(member)
               ? MemberNumber(member.replication_state == way)
               : std::nullopt;
}

MemberNumber state_number(const MemberHealth& member) {
    std::string word = member.state;
    std::ranges::replace(word, ' ', '_');
    for (std::int64_t number = 0; !patroni::postgres_state_name(number).empty(); ++number) {
        if (patroni::postgres_state_name(number) == word) {
            return static_cast<std::uint64_t>(number);
        }
    }
    return std::nullopt;
}

struct MemberMetric {
    std::string_view name;
    std::string_view help;
    MemberNumber (*value)(const PolledMember&);  ///< nullopt: not reported.
};

/// The metrics of all versions of Patroni. All of them are gauges: positions and timelines can
/// fall.
constexpr std::array k_member_metrics{
    MemberMetric{"version", "Version of Patroni as a number: 40104 is 4.1.4.",
                 [](const PolledMember& one) { return version_number(one.health); }},
    MemberMetric{
        "postgres_running", "Whether PostgreSQL is running.",
        [](const PolledMember& one) { return MemberNumber(one.health.state == "running"); }},
    MemberMetric{"postmaster_start_time", "Start time of PostgreSQL, 0 if it is not running.",
                 [](const PolledMember& one) {
                     return MemberNumber(seconds_of(one.health.postmaster_start_time));
                 }},
    MemberMetric{
        "master", "The same as patroni_primary, for dashboards from before Patroni 4.0.",
        [](const PolledMember& one) { return MemberNumber(one.health.role == Role::primary); }},
    MemberMetric{
        "primary", "Whether the member is the primary.",
        [](const PolledMember& one) { return MemberNumber(one.health.role == Role::primary); }},
    MemberMetric{"standby_leader", "Whether the member is the standby leader.",
                 [](const PolledMember& one) {
                     return MemberNumber(one.health.role == Role::standby_leader);
                 }},
    MemberMetric{"replica", "Whether the member is a replica.",
                 [](const PolledMember& one) {
                     return MemberNumber(patroni::observe::is_replica(one.health.role));
                 }},
    MemberMetric{"sync_standby", "Whether the member is a synchronous standby.",
                 [](const PolledMember& one) {
                     return MemberNumber(one.health.role == Role::sync_standby);
                 }},
    MemberMetric{"quorum_standby", "Whether the member is a quorum standby.",
                 [](const PolledMember& one) {
                     return MemberNumber(one.health.role == Role::quorum_standby);
                 }},
    MemberMetric{"xlog_location", "WAL position of the primary, 0 on other members.",
                 [](const PolledMember& one) { return MemberNumber(position(one.health.lsn)); }},
    MemberMetric{
        "xlog_received_location", "WAL position that a standby has received, 0 on other members.",
        [](const PolledMember& one) { return MemberNumber(position(one.health.received_lsn)); }},
    MemberMetric{
        "xlog_replayed_location", "WAL position that a standby has replayed, 0 on other members.",
        [](const PolledMember& one) { return MemberNumber(position(one.health.replayed_lsn)); }},
    MemberMetric{
        "xlog_replayed_timestamp", "Time of the last replayed commit, 0 if unknown.",
        [](const PolledMember& one) { return MemberNumber(seconds_of(one.health.replayed_at)); }},
    MemberMetric{
        "xlog_paused", "Whether replay is paused.",
        [](const PolledMember& one) { return MemberNumber(one.health.replay_paused == true); }},
    MemberMetric{
        "postgres_streaming", "Whether a standby is streaming; absent before Patroni 3.0.4.",
        [](const PolledMember& one) { return is_replicating_by(one.health, "streaming"); }},
    MemberMetric{"postgres_in_archive_recovery",
                 "Whether a standby restores WAL from the archive; absent before Patroni 3.0.4.",
                 [](const PolledMember& one) {
                     return is_replicating_by(one.health, "in archive recovery");
                 }},
    MemberMetric{"postgres_server_version", "Version of PostgreSQL, 0 if it is not running.",
                 [](const PolledMember& one) {
                     return MemberNumber(
                         static_cast<std::uint64_t>(one.health.server_version.value_or(0)));
                 }},
    MemberMetric{
        "cluster_unlocked", "Whether the leader lock is free.",
        [](const PolledMember& one) { return MemberNumber(!one.cluster.published().leader); }},
    MemberMetric{"failsafe_mode_is_active", "Whether failsafe mode is active in the cluster.",
                 [](const PolledMember& one) {
                     return MemberNumber(one.cluster.status().failsafe == true);
                 }},
    MemberMetric{"postgres_timeline", "Timeline of PostgreSQL, 0 if unknown.",
                 [](const PolledMember& one) {
                     return MemberNumber(
                         static_cast<std::uint64_t>(one.health.timeline.value_or(0)));
                 }},
    MemberMetric{"dcs_last_seen", "When the member last reached the DCS.",
                 [](const PolledMember& one) {
                     const auto& seen = one.health.store_seen_at;
                     return seen ? MemberNumber(patroni::epoch_seconds(*seen)) : std::nullopt;
                 }},
    MemberMetric{
        "pending_restart", "Whether PostgreSQL needs a restart for a changed setting.",
        [](const PolledMember& one) { return MemberNumber(one.health.pending_restart == true); }},
    MemberMetric{
        "is_paused", "Whether the cluster is paused (maintenance mode).",
        [](const PolledMember& one) { return MemberNumber(one.cluster.status().paused == true); }},
    MemberMetric{"postgres_state", "State of PostgreSQL as Patroni's number: 5 is running.",
                 [](const PolledMember& one) { return state_number(one.health); }},
};

/// Members that responded to the last poll. Patroni's own labels lack the Citus group.
std::vector<PolledMember> polled_members(const FleetMonitor& fleet) {
    // Responses can be old while this host is isolated.
    constexpr std::chrono::minutes k_current{2};
    const auto now = patroni::wall_now();
    std::vector<PolledMember> members;
    for (const auto& store : fleet.stores()) {
        for (const auto& [name, cluster] : store->clusters()) {
            MetricsPage::Labels labels = labels_of(*cluster);
            if (fleet.stores().size() > 1) {
                labels["store"] = store->name();
            }
            for (const MemberHealth& member : cluster->status().members) {
                if (member.observed_at && now - *member.observed_at < k_current) {
                    labels["name"] = member.name;
                    members.push_back({labels, member, *cluster});
                }
            }
        }
    }
    return members;
}

}  // namespace

std::string member_metrics(const FleetMonitor& fleet) {
    const std::vector<PolledMember> members = polled_members(fleet);
    MetricsPage page;
    for (const MemberMetric& metric : k_member_metrics) {
        page.begin("patroni_" + std::string(metric.name), "gauge", metric.help);
        for (const PolledMember& member : members) {
            if (const MemberNumber value = metric.value(member)) {
                page.add(member.labels, *value);
            }
        }
    }
    page.begin("patroni_lag_seconds", "gauge",
               "Age of the data on a standby at the last poll; absent if unknown. Patroni has no "
               "such metric.");
    for (const PolledMember& member : members) {
        if (member.health.lag_seconds) {
            page.add(member.labels, *member.health.lag_seconds);
        }
    }
    return page.take();
}

}  // namespace console
