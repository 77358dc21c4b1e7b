#include "simulation/scenario.hpp"

#include "simulation/dice.hpp"
#include "simulation/timeline.hpp"

#include <array>
#include <map>
#include <stdexcept>
#include <utility>

namespace patroni::many_clients {
namespace {

constexpr std::array k_source_names{"etcd", "api", "members", "registrator"};
constexpr std::array k_wal_names{"no", "sparse", "slow", "busy", "bulk"};

std::string limit_text(const ReadLimit& limit) {
    if (limit.age) {
        return std::to_string(limit.age->count()) + " s";
    }
    return limit.bytes ? std::to_string(*limit.bytes / k_mebibyte) + " MiB" : "defaults";
}

std::string readers_text(const Scenario& scenario) {
    if (scenario.readers == 0) {
        return {};
    }
    std::string text = ", " + std::to_string(scenario.readers);
    text += scenario.readers_write ? " reading" : " only reading";
    const char* separator = " with ";
    for (const ReadLimit& limit : scenario.read_limits) {
        text += std::exchange(separator, " or ");
        text += limit_text(limit);
    }
    return text;
}

std::string crowd_text(const Scenario& scenario) {
    std::string text;
    if (scenario.status_callers > 0) {
        text += ", " + std::to_string(scenario.status_callers) + " calling status";
    }
    if (scenario.own_write_readers > 0) {
        text += ", " + std::to_string(scenario.own_write_readers) + " more reading with after";
    }
    if (const std::optional<Crowd>& crowd = scenario.crowd) {
        text += crowd->has_waits ? ", status or wait" : ", status";
        text += " every " + seconds_text(crowd->interval);
        text += crowd->has_cache ? " with a cache" : " without a cache";
    }
    return text;
}

std::string shape_text(const Shape& shape) {
    constexpr std::array k_upstreams{"", ", standby of a server", ", standby of an archive"};
    constexpr std::array k_sync_modes{"", ", synchronous", ", quorum"};
    std::string text = k_upstreams.at(static_cast<std::size_t>(shape.upstream));
    text += k_sync_modes.at(static_cast<std::size_t>(shape.sync));
    text += shape.has_restore_command ? ", restore_command" : "";
    text += shape.has_cascade ? ", cascade" : "";
    text += shape.is_paused ? ", paused" : "";
    text += shape.reports_timelines ? "" : ", no timelines";
    if (const std::optional<ApplyDelay>& delay = shape.apply_delay) {
        text += ", a delay of " + std::to_string(delay->time.count()) + " s";
        text += delay->has_tags ? " with tags" : " without tags";
    }
    return text;
}

std::map<std::string, Scenario> named_scenarios() {
    using enum Incident::Kind;
    using enum Incident::Target;
    std::map<std::string, Scenario> named;
    const auto add = [&](const std::string& name, Source source, int count,
                         Incident incident) -> Scenario& {
        Scenario& scenario = named[name];
        scenario.source = source;
        scenario.has_tls = source != Source::registrator;
        scenario.clients = count;
        scenario.start_spread = 20s;
        scenario.incidents = {incident};
        return scenario;
    };
    const auto add_readers = [&](const std::string& name, Source source,
                                 Incident incident) -> Scenario& {
        Scenario& scenario = add(name, source, 10, incident);
        scenario.readers = scenario.clients;
        scenario.read_limits = {{.bytes = k_mebibyte}};
        scenario.wal = Wal::busy;
        return scenario;
    };
    const auto add_own_write_readers = [&](const std::string& name, Source source,
                                           Incident incident) -> Scenario& {
        Scenario& scenario = add(name, source, 1, incident);
        scenario.own_write_readers = 2;
        scenario.wal = Wal::busy;
        return scenario;
    };
    add("start-in-outage", Source::api, 10, {stopped_dcs, all, 0s, 55s}).late_clients = 10;
    add("killed-patroni", Source::api, 500, {killed_patroni, primary, 0s, 40s}).start_spread = 40s;
    add("hung-dcs", Source::etcd, 500, {hung_dcs, all, 0s, 55s});
    add("careless-client", Source::etcd, 1, {killed_patroni, primary, 0s, 55s}).is_careless = true;
    add_readers("careless-reader", Source::etcd, {blocked_replay, replica, 0s, 40s}).is_careless =
        true;
    Scenario& careless =
        add_readers("careless-default-reader", Source::etcd, {closed_stream, replicas, 0s, 2min});
    careless.read_limits = {ReadLimit()};
    careless.is_careless = true;
    add_own_write_readers("careless-after", Source::etcd, {blocked_replay, replicas, 0s, 10s})
        .is_careless = true;
    add("choosy-writer", Source::etcd, 1, {switchover, replica, 0s, 5s}).is_choosy = true;
    add_readers("choosy-reader", Source::etcd, {dead_host, replicas, 0s, 40s}).is_choosy = true;
    Scenario& returning =
        add_readers("returning-keys", Source::etcd, {dcs_without_quorum, all, 0s, 40s});
    returning.cluster.patroni_version = "3.0";
    returning.cluster.store = SimulatedStore::etcd2;
    returning.wal = Wal::slow;
    Scenario& late_watch = add("late-watch", Source::etcd, 10, {stopped_dcs, clients, 0s, 2min});
    late_watch.incidents.push_back({killed_patroni, primary, 60s, 80s});
    late_watch.cluster.patroni_version = "0.90";
    late_watch.cluster.store = SimulatedStore::etcd2;
    late_watch.has_tls = late_watch.has_failsafe_mode = false;
    late_watch.latency = 10ms;
    named["containers"].broker_steps = 12;
    named["many-containers"].broker_steps = 400;
    named["careless-broker"].broker_steps = 40;
    named["careless-broker"].is_careless = true;
    for (const Source source : {Source::etcd, Source::api, Source::members, Source::registrator}) {
        const std::string name = k_source_names.at(static_cast<std::size_t>(source));
        add("switchover-" + name, source, 10, {switchover, replica, 0s, 5s});
        add("failover-" + name, source, 10, {dead_host, primary, 0s, 55s});
        add("kill-" + name, source, 10, {killed_patroni, primary, 0s, 55s});
        add_readers("read-" + name, source, {backup_connection, primary, 0s, 2min});
        add_readers("read-replay-" + name, source, {blocked_replay, replica, 0s, 40s}).aftermath =
            k_settle_time;
        add_readers("read-outage-" + name, source, {hung_dcs, all, 0s, 55s});
        add_readers("read-failover-" + name, source, {dead_host, primary, 0s, 55s});
        add_readers("archive-failover-" + name, source, {dead_host, primary, 0s, 55s})
            .shape.has_restore_command = true;
        add("outage-" + name, source, 10, {stopped_dcs, all, 0s, 55s});

        if (source != Source::registrator) {
            add("untrusted-" + name, source, 10, {changed_certificate, all, 0s, 2min})
                .incidents.push_back({killed_patroni, primary, 40s, 55s});
            add("return-" + name, source, 10, {changed_certificate, replicas, 0s, 2min})
                .incidents.push_back({killed_patroni, primary, 10s, 55s});
        }

        Scenario& lost_write =
            add_own_write_readers("lost-write-" + name, source, {silent_stream, replicas, 0s, 3s});
        lost_write.incidents.push_back({dead_host, primary, 2500ms, 55s});

        Scenario& promotion =
            add_readers("promotion-by-hand-" + name, source, {promotion_by_hand, replica, 0s, 50s});
        promotion.shape.is_paused = true;
        promotion.incidents.push_back({resume, all, 45s, 1s});

        Scenario& cascade =
            add_readers("diverged-cascade-" + name, source, {failed_rewind, replica, 0s, 60s});
        cascade.shape.has_cascade = true;
        cascade.incidents.push_back({restore, primary, 0s, 10s});
        cascade.read_limits = {{}, {.bytes = k_mebibyte}};

        Scenario& delayed =
            add_readers("delayed-replica-" + name, source, {closed_stream, replica, 0s, 2min});
        delayed.shape.apply_delay = {.time = 90s, .has_tags = false, .lead = 150s};
        delayed.read_limits = {{}, {.age = 20s}};

        Scenario& standby =
            add_readers("standby-leader-" + name, source, {dead_host, replicas, 0s, 45s});
        standby.shape.upstream = Upstream::stream;
        standby.readers_write = false;
    }
    return named;
}

void choose_servers_of_broker(Scenario& scenario) {
    Dice dice(scenario.seed);
    SimulatedCluster& cluster = scenario.cluster;
    cluster.members = {"pg1", "pg2"};
    cluster.patroni_version = dice.pick({"0.90", "2.1", "3.3", "4.1", "4.1"});
    const bool uses_v2 = cluster.patroni_version == "0.90" || dice.one_in(2);
    cluster.store = uses_v2 ? SimulatedStore::etcd2 : SimulatedStore::etcd3;
    scenario.source = dice.pick({Source::etcd, Source::registrator, Source::registrator});
    scenario.clients = 1;
    scenario.has_tls = scenario.has_failsafe_mode = false;
}

}  // namespace

bool Scenario::has_default_timing() const {
    const SimulatedCluster defaults;
    return cluster.ttl == defaults.ttl && cluster.loop_wait == defaults.loop_wait &&
           cluster.retry_timeout == defaults.retry_timeout;
}

Scenario named_scenario(const std::string& name, std::uint32_t seed, std::optional<int> clients) {
    const auto named = named_scenarios();
    if (!named.contains(name)) {
        std::string message = "there is no scenario " + name + ". Use one of:";
        for (const auto& [known, scenario] : named) {
            message += " " + known;
        }
        throw std::invalid_argument(message);
    }
    Scenario scenario = named.at(name);
    scenario.seed = seed;
    scenario.calm = Dice(seed).between(10s, 20s);
    scenario.clients = clients.value_or(scenario.clients);
    if (scenario.broker_steps > 0) {
        choose_servers_of_broker(scenario);
    }
    if (scenario.readers > 0) {
        scenario.readers = scenario.clients;
    }
    if (scenario.late_clients > 0) {
        scenario.late_clients = scenario.clients;
        scenario.late_start = 3s;
    }
    return scenario;
}

std::string describe(const Incident& incident) {
    constexpr std::array k_kinds{"killed Patroni",
                                 "hung Patroni",
                                 "dead host",
                                 "crashed PostgreSQL",
                                 "slow member",
                                 "very slow member",
                                 "dropping firewall",
                                 "rejecting firewall",
                                 "switchover",
                                 "scheduled switchover",
                                 "backup connection",
                                 "new member",
                                 "restart",
                                 "resume",
                                 "promotion by hand",
                                 "restore",
                                 "failed rewind",
                                 "closed stream",
                                 "silent stream",
                                 "paused replay",
                                 "blocked replay",
                                 "slow replay",
                                 "expired certificate",
                                 "changed certificate",
                                 "stopped DCS",
                                 "hung DCS",
                                 "DCS without quorum",
                                 "expired certificate of the DCS",
                                 "changed certificate of the DCS"};
    constexpr std::array k_targets{"all",           "primary",  "replica",
                                   "other replica", "replicas", "clients"};
    return std::string(k_kinds.at(static_cast<std::size_t>(incident.kind))) + " (" +
           k_targets.at(static_cast<std::size_t>(incident.target)) + ")";
}

std::string describe(const Scenario& scenario) {
    const SimulatedCluster& cluster = scenario.cluster;
    std::ostringstream text;
    text << scenario.clients << " clients (" << scenario.late_clients << " late, "
         << scenario.observers << " observing" << readers_text(scenario) << ")"
         << crowd_text(scenario) << ", source "
         << k_source_names.at(static_cast<std::size_t>(scenario.source)) << ", Patroni "
         << cluster.patroni_version
         << (cluster.store == SimulatedStore::etcd2 ? ", etcd v2" : ", etcd v3") << ", timing "
         << cluster.ttl.count() << '/' << cluster.loop_wait.count() << '/'
         << cluster.retry_timeout.count() << (scenario.has_failsafe_mode ? ", failsafe" : "")
         << (scenario.has_tls ? ", TLS" : "") << shape_text(scenario.shape) << ", "
         << k_wal_names.at(static_cast<std::size_t>(scenario.wal)) << " WAL";
    for (const Incident& incident : scenario.incidents) {
        text << "; " << describe(incident);
    }
    return text.str();
}

}  // namespace patroni::many_clients
