#include "base/build_version.hpp"
#include "base/postgres_version.hpp"
#include "base/wall_now.hpp"
#include "console/api/api_documents.hpp"
#include "console/text/words.hpp"
#include "console/watch/write_outage.hpp"
#include "daemon_support/metrics_page.hpp"

#include <algorithm>
#include <chrono>
#include <fstream>
#include <set>
#include <sys/resource.h>
#include <unistd.h>

namespace console {
namespace {

using patroni::ClusterStatus;
using patroni::MemberHealth;
using patroni::Verdict;
using patroni::daemon_support::MetricsPage;
using Labels = MetricsPage::Labels;

/// Users have these numbers in their dashboards. They differ from the exit codes.
std::uint64_t number_of(Verdict verdict) {
    switch (verdict) {
        case Verdict::ok:
            return 0;
        case Verdict::degraded:
            return 1;
        case Verdict::no_leader:
            return 2;
        case Verdict::split:
            return 3;
        case Verdict::unknown:
            break;
    }
    return 4;
}

template <class Pick>
std::uint64_t count(const ClusterStatus& status, Pick pick) {
    return static_cast<std::uint64_t>(std::ranges::count_if(status.members, pick));
}

template <class Pick>
auto furthest(const ClusterStatus& status, Pick pick) {
    std::invoke_result_t<Pick, const MemberHealth&> worst;
    for (const MemberHealth& member : status.members) {
        worst = std::max(worst, pick(member));
    }
    return worst;
}

std::string lowest_patroni(const ClusterStatus& status) {
    std::optional<patroni::Version> lowest;
    for (const MemberHealth& member : status.members) {
        const auto version = patroni::Version::parse(member.patroni_version);
        lowest = version && (!lowest || *version < *lowest) ? version : lowest;
    }
    return lowest ? to_string(*lowest) : "";
}

std::string lowest_postgres(const ClusterStatus& status) {
    std::int64_t lowest = 0;
    for (const MemberHealth& member : status.members) {
        const auto version = member.server_version.value_or(0);
        lowest = version != 0 && (lowest == 0 || version < lowest) ? version : lowest;
    }
    return lowest == 0 ? "" : patroni::postgres_version(lowest);
}

class ClusterMetrics {
public:
    ClusterMetrics(const FleetMonitor& fleet, MetricsPage& page)
        : outages_(fleet.events().outages()), page_(page) {
        for (const auto& store : fleet.stores()) {
            for (const auto& [name, cluster] : store->clusters()) {
                if (cluster->checked_at()) {
                    Labels labels = labels_of(*cluster);
                    labels["store"] = store->name();
                    clusters_.push_back({std::move(labels), cluster.get(), store.get()});
                }
            }
        }
    }

    template <class Pick>
    void add(std::string_view name, std::string_view help, Pick pick,
             std::string_view type = "gauge") {
        page_.begin("patroni_cluster_" + std::string(name), type, help);
        for (const auto& [labels, cluster, store] : clusters_) {
            if (const auto value = pick(*cluster)) {
                page_.add(labels, *value);
            }
        }
    }

    template <class Pick>
    void add_line(std::string_view name, std::string_view help, Pick pick) {
        page_.begin("patroni_cluster_" + std::string(name), "gauge", help);
        for (const auto& [labels, cluster, store] : clusters_) {
            page_.add(labels, std::uint64_t{pick(line_of({store, cluster, Urgency::healthy}))});
        }
    }

    void add_info() {
        page_.begin("patroni_cluster_info", "gauge",
                    "Always 1. The labels patroni and postgres have the lowest versions in the "
                    "cluster, and system_identifier has its identifier.");
        for (auto [labels, cluster, store] : clusters_) {
            const ClusterStatus& status = cluster->status();
            labels["system_identifier"] = status.system_identifier.value_or("");
            labels["patroni"] = lowest_patroni(status);
            labels["postgres"] = lowest_postgres(status);
            page_.add(labels, std::uint64_t{1});
        }
    }

    void add_outages() {
        page_.begin("patroni_cluster_last_outage_seconds", "gauge",
                    "How long the cluster accepted no writes at the last leader change, at most.");
        for (const auto& [labels, cluster, store] : clusters_) {
            const auto all = outages_.of(store->name(), cluster->name());
            const auto last = std::find_if(all.rbegin(), all.rend(), [](const Event& event) {
                return event.facts.outage->old_leader != event.member;
            });
            if (last != all.rend() && last->facts.outage->length) {
                page_.add(labels, seconds_of(*last->facts.outage->length));
            }
        }
        add_month("month", "this month", std::chrono::months(0));
        // An outage is recorded at its end, when the month of its begin can be over.
        add_month("previous_month", "the previous month", std::chrono::months(1));
    }

    /// For alerts. A label that changes while the problem lasts would create a new series.
    void add_texts(const std::string& url) {
        page_.begin("patroni_cluster_problem_text", "gauge",
                    "1 for each series of patroni_cluster_problem. The label text has the first "
                    "message of the problem, and url has its page.");
        for_each_problem([&](Labels labels, const TimedProblem& problem, const Row& row) {
            patroni::ClusterProblem opening = problem.what;
            opening.message = problem.opening_message;
            labels["text"] = sentence(opening);
            labels["url"] = url + "/c/" + row.path();
            page_.add(labels, std::uint64_t{1});
        });
    }

    void add_problems() {
        page_.begin("patroni_cluster_problem", "gauge",
                    "1 for each problem that has outlasted its alert delay and is not silenced, "
                    "with the labels problem, severity and member. Alert on patctl_alert instead, "
                    "which omits the consequences of other problems.");
        for_each_problem([&](Labels labels, const TimedProblem& problem, const Row&) {
            labels["severity"] = to_string(problem.what.severity);
            page_.add(labels, std::uint64_t{1});
        });
    }

private:
    void add_month(const std::string& name, const std::string& words, std::chrono::months back) {
        const auto now = patroni::wall_now();
        const auto add_gauge = [&](const char* suffix, const std::string& help, auto pick) {
            page_.begin("patroni_cluster_" + name + suffix, "gauge", help);
            for (const auto& [labels, cluster, store] : clusters_) {
                const auto outages = outages_.of(store->name(), cluster->name());
                page_.add(labels, pick(month_total(outages, now, back)));
            }
        };
        add_gauge("_outages", "Outages that began in " + words + " (UTC) and have ended.",
                  [](const MonthTotal& total) { return std::uint64_t{total.count}; });
        add_gauge("_unmeasured_outages", "Ended outages of " + words + " whose length is unknown.",
                  [](const MonthTotal& total) { return std::uint64_t{total.unmeasured}; });
        add_gauge("_outage_seconds",
                  "Total length of the measured outages of " + words + ", at most.",
                  [](const MonthTotal& total) { return seconds_of(total.length); });
        add_gauge("_planned_outage_seconds",
                  "Total length of the planned outages of " + words + ", at most.",
                  [](const MonthTotal& total) { return seconds_of(total.planned_length); });
        add_gauge("_unconfirmed_outage_seconds",
                  "Part of the total of " + words + " that the console's network may have caused.",
                  [](const MonthTotal& total) { return seconds_of(total.unconfirmed_length); });
    }

    template <class Work>
    void for_each_problem(Work work) {
        for (const auto& [labels, cluster, store] : clusters_) {
            std::set<std::pair<std::string, std::string>> added;  // No duplicate series.
            for (const TimedProblem& problem : cluster->problems()) {
                if (problem.is_open() && !problem.is_silenced() &&
                    added.emplace(problem.what.kind, problem.what.member).second) {
                    Labels all = labels;
                    all["problem"] = problem.what.kind;
                    all["member"] = problem.what.member;
                    work(std::move(all), problem, Row{store, cluster, {}});
                }
            }
        }
    }

    const OutageLog& outages_;
    MetricsPage& page_;
    struct LabeledCluster {
        Labels labels;
        const WatchedCluster* cluster;
        const WatchedStore* store;
    };
    std::vector<LabeledCluster> clusters_;
};

using Number = std::optional<std::uint64_t>;

void add_state(ClusterMetrics& clusters) {
    clusters.add("verdict",
                 "State of the cluster: 0 ok, 1 degraded, 2 no leader, 3 split brain, 4 unknown.",
                 [](const auto& one) -> Number { return number_of(one.status().verdict); });
    clusters.add(
        "has_leader", "Whether the cluster has a running primary or standby leader.",
        [](const auto& one) -> Number { return one.status().leader() != nullptr ? 1 : 0; });
    clusters.add_line("members", "Expected members: listed in the DCS now, or until recently.",
                      [](const ClusterLine& line) { return line.member_count; });
    clusters.add("healthy_members", "Healthy members.", [](const auto& one) -> Number {
        return count(one.status(), [](const auto& member) { return member.healthy; });
    });
    clusters.add_line("failover_candidates", "Replicas that can take over now.",
                      [](const ClusterLine& line) { return line.candidates.size(); });
    clusters.add("synchronous_standbys", "Synchronous standbys; absent without synchronous mode.",
                 [](const auto& one) -> Number {
                     const auto& sync = one.status().sync;
                     return sync ? Number(sync->standbys.size()) : std::nullopt;
                 });
}

void add_write_outages(ClusterMetrics& clusters) {
    const auto seconds = [](const std::optional<patroni::WallTime>& time) {
        return time ? Number(patroni::epoch_seconds(*time)) : Number();
    };
    clusters.add("writes_down_since_timestamp_seconds",
                 "Since when the cluster accepts no writes; absent if it does, or if unknown.",
                 [&](const auto& one) { return seconds(one.writes_down_since()); });
    clusters.add("failover_deadline_timestamp_seconds",
                 "Latest time of the automatic failover while writes are down; absent if Patroni "
                 "will promote no replica.",
                 [&](const auto& one) {
                     return seconds(write_outage(one).value_or(WriteOutage()).failover_by);
                 });
}

void add_lags(ClusterMetrics& clusters) {
    clusters.add(
        "receive_lag_bytes", "Highest receive lag of a running standby; absent if unknown.",
        [](const auto& one) {
            return furthest(one.status(), [](const auto& member) {
                return member.receive_lag_bytes ? member.receive_lag_bytes : member.lag_bytes;
            });
        });
    clusters.add("replay_lag_bytes", "Highest replay lag of a running standby; absent if unknown.",
                 [](const auto& one) {
                     return furthest(one.status(),
                                     [](const auto& member) { return member.replay_lag_bytes; });
                 });
    clusters.add(
        "lag_seconds", "Age of the data on the oldest standby at the last poll; absent if unknown.",
        [](const auto& one) {
            return furthest(one.status(), [](const auto& member) { return member.lag_seconds; });
        });
    clusters.add("upstream_lag_bytes",
                 "Receive lag of a standby cluster behind its partner; absent if unknown.",
                 [](const auto& one) { return upstream_lag(one.status()); });
}

void add_maintenance(ClusterMetrics& clusters) {
    clusters.add(
        "paused", "Whether the cluster is paused (maintenance mode).",
        [](const auto& one) -> Number { return one.status().paused.value_or(false) ? 1 : 0; });
    clusters.add(
        "pending_restarts", "Members that need a restart of PostgreSQL for a changed setting.",
        [](const auto& one) -> Number {
            return count(one.status(),
                         [](const auto& member) { return member.pending_restart.value_or(false); });
        });
}

void add_leader_changes(ClusterMetrics& clusters) {
    clusters.add("timeline", "Timeline of the leader.", [](const auto& one) -> Number {
        const MemberHealth* leader = one.status().leader();
        return leader != nullptr && leader->timeline
                   ? Number(static_cast<std::uint64_t>(*leader->timeline))
                   : std::nullopt;
    });
    clusters.add(
        "leader_changes_total", "Leader changes since this process started.",
        [](const auto& one) -> Number { return one.leadership().change_count(); }, "counter");
    clusters.add(
        "last_leader_change_timestamp_seconds", "Time of the last leader change.",
        [](const auto& one) -> Number {
            return one.leadership().changes().empty()
                       ? Number()
                       : Number(patroni::epoch_seconds(one.leadership().changes().back().at));
        });
    clusters.add_outages();
}

void add_stores(const FleetMonitor& fleet, MetricsPage& page) {
    const auto add = [&](std::string_view name, std::string_view type, std::string_view help,
                         auto pick) {
        page.begin("patctl_store_" + std::string(name), type, help);
        for (const auto& store : fleet.stores()) {
            page.add({{"store", store->name()}}, std::uint64_t{pick(*store)});
        }
    };
    add("connected", "gauge",
        "1 while the console can read the DCS and monitors its clusters, else 0.",
        [](const auto& store) { return store.is_current() ? 1U : 0U; });
    add("clusters", "gauge", "Clusters in the DCS.",
        [](const auto& store) { return store.clusters().size(); });
    add("changes_total", "counter", "Changes that the DCS reported.",
        [](const auto& store) { return store.counts().changes; });
    add("gaps_total", "counter", "How often changes in the DCS may have been missed.",
        [](const auto& store) { return store.counts().gaps; });
    page.begin("patctl_probes_total", "counter",
               "Requests to members. The label result is an error kind, or ok.");
    for (const auto& store : fleet.stores()) {
        for (const auto& [result, times] : store->counts().responses) {
            page.add({{"store", store->name()}, {"result", result}}, times);
        }
    }
    page.begin("patctl_probe_duration_seconds", "histogram", "Response time of members.");
    for (const auto& store : fleet.stores()) {
        page.add({{"store", store->name()}}, store->counts().response_times);
    }
}

void add_alerts(const FleetMonitor& fleet, const std::string& url, MetricsPage& page) {
    std::vector<std::pair<std::string, Alert>> alerts;
    for (const auto& [store, of_store] : fleet.alerts()) {
        for (const auto& [cause, alert] : of_store.firing()) {
            alerts.emplace_back(store, alert);
        }
    }
    for (auto& warning : fleet.warnings()) {
        alerts.emplace_back("", Alert{.problem = std::move(warning)});
    }
    const auto labels_of = [](const std::string& store, const Alert& alert) {
        return Labels{{"store", store},
                      {"scope", alert.scope},
                      {"group", alert.group ? std::to_string(*alert.group) : ""},
                      {"problem", alert.problem.kind},
                      {"member", alert.problem.member}};
    };
    page.begin("patctl_alerts", "gauge", "Number of the series of patctl_alert.");
    page.add({}, std::uint64_t{alerts.size()});
    page.begin(
        "patctl_alert", "gauge",
        "1 for each cause that needs attention, with the labels store, scope, group, problem, "
        "severity and member. The scope is empty if the cause affects several clusters.");
    for (const auto& [store, alert] : alerts) {
        Labels labels = labels_of(store, alert);
        labels["severity"] = to_string(alert.problem.severity);
        page.add(labels, std::uint64_t{1});
    }
    page.begin("patctl_alert_text", "gauge",
               "1 for each series of patctl_alert. The label text has the first message of the "
               "alert, and url has its page.");
    for (const auto& [store, alert] : alerts) {
        Labels labels = labels_of(store, alert);
        labels["text"] = alert.problem.message;
        labels["url"] =
            url +
            (alert.scope.empty() ? "/" : "/c/" + cluster_path(store, alert.scope, alert.group));
        page.add(labels, std::uint64_t{1});
    }
}

void add_process(const FleetMonitor& fleet, const OwnCounts& own, MetricsPage& page) {
    page.begin("patctl_http_requests_total", "counter",
               "HTTP requests to this process, with the labels route and code.");
    for (const auto& [key, times] : own.requests) {
        page.add({{"route", key.first}, {"code", std::to_string(key.second)}}, times);
    }
    page.begin("patctl_actions_total", "counter",
               "Changes to clusters made in the console, with the labels call and outcome.");
    for (const auto& [key, times] : own.changes) {
        page.add({{"call", key.first}, {"outcome", key.second}}, times);
    }
    page.begin("patctl_streams", "gauge", "Browsers and programs that receive the event stream.");
    page.add({}, std::uint64_t{own.streams});
    if (const EventHistory* history = fleet.events().history()) {
        page.begin("patctl_history_size_bytes", "gauge", "Size of the history file.");
        page.add({}, history->size_bytes());
        page.begin("patctl_history_lost_events_total", "counter",
                   "Events that could not be written to the history file.");
        page.add({}, history->lost_events());
    }
    page.begin("patctl_build_info", "gauge",
               "Always 1. The label version has the version of patctl.");
    page.add({{"version", patroni::build_version()}}, std::uint64_t{1});
    rusage usage{};
    getrusage(RUSAGE_SELF, &usage);
    page.begin("process_cpu_seconds_total", "counter", "CPU time of this process.");
    const auto seconds = [](const timeval& time) {
        return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_usec) / 1e6;
    };
    page.add({}, seconds(usage.ru_utime) + seconds(usage.ru_stime));
    std::size_t pages = 0;
    std::size_t resident = 0;
    std::ifstream("/proc/self/statm") >> pages >> resident;
    page.begin("process_resident_memory_bytes", "gauge", "Memory of this process.");
    page.add({}, std::uint64_t{resident * static_cast<std::size_t>(sysconf(_SC_PAGESIZE))});
}

}  // namespace

Labels labels_of(const WatchedCluster& cluster) {
    Labels labels{{"scope", cluster.scope()}};
    if (cluster.group()) {
        labels["group"] = std::to_string(*cluster.group());
    }
    return labels;
}

std::string metrics(const FleetMonitor& fleet, const OwnCounts& own, const std::string& url) {
    MetricsPage page;
    ClusterMetrics clusters(fleet, page);
    clusters.add_info();
    add_state(clusters);
    add_write_outages(clusters);
    add_lags(clusters);
    add_maintenance(clusters);
    add_leader_changes(clusters);
    clusters.add_problems();
    clusters.add_texts(url);
    add_alerts(fleet, url, page);
    add_stores(fleet, page);
    add_process(fleet, own, page);
    return page.take();
}

}  // namespace console
