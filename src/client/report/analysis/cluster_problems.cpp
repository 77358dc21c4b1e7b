#include "report/analysis/cluster_problems.hpp"

#include "base/byte_size.hpp"
#include "base/certificate_expiry.hpp"
#include "base/host.hpp"
#include "base/text.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/setting_value.hpp"
#include "observe/lag.hpp"
#include "observe/member_notes.hpp"
#include "report/published_health.hpp"

#include <algorithm>
#include <iterator>
#include <string>
#include <utility>

namespace patroni::report {
namespace {

/// Finds addresses such as localhost, the default of `connect_address`. If all members have one,
/// the whole cluster is on one host.
Problems find_local_addresses(const observe::PublishedView& published) {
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

}  // namespace

Problems find_write_problems(const ClusterStatus& cluster,
                             const observe::PublishedView& published) {
    Problems problems;
    if (cluster.primary) {
        problems = read_only_problems(*cluster.primary, published.config());
    }
    // If the hang was seen before the request, Patroni was not asked for the role.
    const MemberHealth* primary =
        cluster.find(cluster.primary.value_or(cluster.lock_holder.value_or("")));
    if (primary != nullptr && observe::notes_of(*primary).is_postgres_hung &&
        !cluster_settings::is_standby_cluster(published.config())) {
        problems.push_back({problem_kind::connections_hang, primary->name,
                            "accepts connections on its PostgreSQL port, but does not respond to "
                            "them. Check its disk, and whether the postmaster is suspended"});
    }
    return problems;
}

Problems find_schedule_problems(const ClusterStatus& cluster,
                                const observe::PublishedView& published) {
    const Cluster* stored = published.cluster();
    if (stored != nullptr && stored->waiting_switchover) {
        const auto& waiting = *stored->waiting_switchover;
        std::string what = waiting.from ? "a switchover" : "a failover";
        if (waiting.to) {
            what += " to " + *waiting.to;
        } else if (!waiting.site.empty()) {
            what += " to site " + waiting.site;
        }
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

Problems find_config_problems(const ClusterStatus& cluster,
                              const observe::PublishedView& published) {
    Problems problems = find_local_addresses(published);
    std::ranges::move(find_shared_addresses(cluster), std::back_inserter(problems));
    // Patroni >= 3.2 corrects the other two settings.
    const bool is_affected = std::ranges::any_of(cluster.members, [](const MemberHealth& member) {
        const auto version = Version::parse(member.patroni_version);
        return version && *version < Version{3, 2, 0};
    });
    if (is_affected && !cluster_settings::has_time_to_retry(published.config())) {
        problems.push_back({problem_kind::misconfigured, "",
                            "ttl is less than loop_wait + 2 * retry_timeout: the leader can lose "
                            "its lock while the DCS is slow"});
    }
    return problems;
}

Problems find_slot_problems(const ClusterStatus& cluster, const observe::PublishedView& published) {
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

Problems find_service_problems(const ClusterStatus& cluster,
                               const observe::PublishedView& published) {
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

Problems find_initialize_problems(const ClusterStatus& cluster,
                                  const observe::PublishedView& published) {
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

}  // namespace patroni::report
