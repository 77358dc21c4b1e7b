// What a seed chooses. README.md lists what the seeds leave out.
#include "simulation/dice.hpp"
#include "simulation/scenario.hpp"

#include <algorithm>
#include <array>

namespace patroni::many_clients {
namespace {

class ScenarioChooser {
public:
    explicit ScenarioChooser(std::uint32_t seed)
        : dice_(seed), shape_dice_(seed << 8U), crowd_dice_(seed << 10U), age_dice_(seed << 13U) {
        scenario_.seed = seed;
    }

    Scenario choose(std::optional<int> client_count) {
        choose_clients(client_count);
        choose_servers();
        using Self = ScenarioChooser;
        const auto story =
            dice_.pick({&Self::stop_patroni, &Self::stop_patroni, &Self::lose_dcs, &Self::lose_dcs,
                        &Self::lose_dcs, &Self::lose_dcs_and_patroni, &Self::lose_postgres,
                        &Self::switch_over, &Self::disturb});
        if (is_about_certificates()) {
            lose_trust();
        } else if (has_readers() && !is_ancient() && shape_dice_.one_in(6)) {
            choose_story_of_standby_cluster();
        } else if (!is_ancient() && shape_dice_.one_in(12)) {
            promote_by_hand();
        } else if (is_about_replicas()) {
            choose_story_of_replicas();
        } else {
            (this->*story)();
        }
        if (dice_.one_in(3)) {
            add(backup_connection, primary, dice_.between(0s, 10s), 15s);
        }
        if (has_readers()) {
            choose_readers();
        }
        if (!is_ancient()) {
            choose_shape();
        }
        if (has_readers() && !is_large()) {
            choose_age_limit();
            choose_apply_delay();
        }
        choose_crowd();
        choose_own_write_readers();
        if (crowd_dice_.one_in(6)) {
            scenario_.status_callers = std::min(scenario_.clients, crowd_dice_.pick({1, 3}));
        }
        return scenario_;
    }

private:
    using enum Incident::Kind;
    using enum Incident::Target;

    bool has_2000_clients() const { return scenario_.seed % 333 == 0; }
    bool is_about_replicas() const { return scenario_.seed % 4 == 1 && !has_2000_clients(); }
    bool has_readers() const { return is_about_replicas() || scenario_.seed % 4 == 0; }
    bool is_about_certificates() const {
        const bool is_its_turn = scenario_.seed % 20 == 6 || scenario_.seed % 40 == 8;
        return is_its_turn && !is_large() && scenario_.source != Source::registrator;
    }
    bool is_ancient() const { return scenario_.cluster.patroni_version == "0.90"; }
    bool is_standby_cluster() const { return scenario_.shape.upstream != Upstream::none; }
    bool has_incident(Incident::Kind kind) const {
        return std::ranges::count(scenario_.incidents, kind, &Incident::kind) > 0;
    }
    bool is_large() const {
        const std::uint32_t seed = scenario_.seed;
        return seed % 50 == 0 || (seed > 200 && seed % 100 == 25) || has_2000_clients();
    }

    void choose_clients(std::optional<int> count) {
        if (is_large()) {
            scenario_.clients = count.value_or(has_2000_clients() ? 2000 : k_supported_clients);
        } else {
            scenario_.clients = count.value_or(dice_.pick({1, 1, 2, 2, 3, 3, 5, 6, 10, 20}));
            scenario_.observers = std::min(scenario_.clients, dice_.pick({0, 0, 1, 2}));
        }
        scenario_.start_spread = dice_.pick({0s, 1s, 9s});
        scenario_.calm = dice_.between(6s, 16s);
        scenario_.source = dice_.pick(
            {Source::etcd, Source::etcd, Source::api, Source::members, Source::registrator});
    }

    /// The few large runs use the newest Patroni with the default timing, so that all invariants
    /// apply.
    void choose_servers() {
        SimulatedCluster& cluster = scenario_.cluster;
        std::ranges::rotate(cluster.members, cluster.members.begin() + dice_.below(3));
        scenario_.has_tls = scenario_.source != Source::registrator;
        if (is_large()) {
            return;
        }
        std::string& version = cluster.patroni_version;
        version = dice_.pick({"1.6", "2.1", "3.0", "3.3", "4.0", "4.1", "4.1", "4.1"});
        // With member URLs, Patroni 0.90 does not report the address of PostgreSQL.
        if ((scenario_.source == Source::etcd || scenario_.source == Source::registrator) &&
            dice_.one_in(5)) {
            version = "0.90";
        }
        if (version < "2" || dice_.one_in(5)) {
            cluster.store = SimulatedStore::etcd2;
        }
        if (dice_.one_in(3)) {
            using Timing = std::array<std::chrono::seconds, 3>;
            const auto timing =
                dice_.pick<Timing>({{20s, 4s, 5s}, {20s, 2s, 3s}, {25s, 5s, 10s}, {45s, 15s, 15s}});
            cluster.ttl = timing[0];
            cluster.loop_wait = timing[1];
            cluster.retry_timeout = timing[2];
        }
        scenario_.has_failsafe_mode = version >= "3" && !dice_.one_in(4);
        scenario_.has_tls = scenario_.has_tls && !dice_.one_in(3);
        scenario_.has_etcd_login =
            scenario_.source == Source::etcd && !cluster.store && dice_.one_in(3);
        scenario_.wal = dice_.one_in(2) ? Wal::slow : Wal::idle;
        scenario_.latency = dice_.pick({50us, 250us, 1000us, 5000us});
    }

    void choose_readers() {
        scenario_.readers = is_large() ? scenario_.clients : std::min(scenario_.clients, 3);
        scenario_.readers_write = is_large() || !dice_.one_in(5);
        if (is_standby_cluster()) {
            scenario_.clients = scenario_.readers;
            scenario_.late_clients = std::min(scenario_.late_clients, scenario_.clients);
            scenario_.observers = 0;
            scenario_.readers_write = false;
        }
        if (!is_about_replicas() && dice_.one_in(2)) {
            scenario_.wal = Wal::busy;
        }
        // A healthy replica stays below the limit.
        const ReadLimit limit{.bytes = (scenario_.wal == Wal::bulk ? 64 : 1) * k_mebibyte};
        const ReadLimit defaults;
        scenario_.read_limits =
            dice_.pick<std::vector<ReadLimit>>({{limit}, {limit, defaults}, {defaults, limit}});
    }

    void choose_age_limit() {
        std::vector<ReadLimit>& limits = scenario_.read_limits;
        if (age_dice_.one_in(3)) {
            const int reader = age_dice_.below(std::min(scenario_.readers, 2));
            limits.insert(limits.begin() + reader, {.age = age_dice_.pick({5s, 20s, 45s})});
        }
    }

    /// The replica is beyond the default limit before the clients start, or soon afterwards.
    void choose_apply_delay() {
        if (age_dice_.one_in(4)) {
            scenario_.shape.apply_delay = {.time = age_dice_.pick({90s, 90s, 3600s}),
                                           .has_tags = age_dice_.one_in(3),
                                           .lead = age_dice_.pick({30s, 150s})};
            scenario_.aftermath = std::max(scenario_.aftermath, k_settle_time);
        }
    }

    void choose_shape() {
        Shape& shape = scenario_.shape;
        const std::string& version = scenario_.cluster.patroni_version;
        shape.has_restore_command = !shape_dice_.one_in(3);
        shape.has_cascade = shape_dice_.one_in(has_incident(restore) ? 2 : 4);
        if (shape.has_cascade) {
            aim_at_cascade();
        }
        if (!is_standby_cluster() && shape_dice_.one_in(4)) {
            const bool has_quorum = version >= "4" && shape_dice_.one_in(2);
            shape.sync = has_quorum ? SimulatedSync::quorum : SimulatedSync::sync;
        }
        if (version >= "3.3" && !has_incident(failed_rewind)) {
            shape.reports_timelines = !shape_dice_.one_in(5);
        }
        if (shape_dice_.one_in(has_incident(promotion_by_hand) ? 2 : 10)) {
            pause_during_incidents();
        }
    }

    /// A command costs as much processor time as a client, so few seeds have five a second.
    void choose_crowd() {
        if (is_large() ? has_2000_clients() : !crowd_dice_.one_in(4)) {
            return;
        }
        scenario_.crowd = {.interval = crowd_dice_.pick<Duration>({200ms, 1s, 3s, 3s}),
                           .has_cache = crowd_dice_.one_in(2),
                           .has_waits = crowd_dice_.one_in(2)};
    }

    /// Their commits are part of the workload. PostgreSQL 9.6 has no position of a commit.
    void choose_own_write_readers() {
        const bool can_commit =
            scenario_.wal >= Wal::slow && !is_standby_cluster() && !is_ancient();
        if (can_commit && !is_large() && crowd_dice_.one_in(4)) {
            scenario_.own_write_readers = crowd_dice_.pick({1, 2});
        }
    }

    /// Only the first replica of a cascade diverges, and only the last one is promoted by hand.
    void aim_at_cascade() {
        for (Incident& incident : scenario_.incidents) {
            if (incident.kind == failed_rewind && incident.target == replicas) {
                incident.target = replica;
            } else if (incident.kind == promotion_by_hand) {
                incident.target = other_replica;
            }
        }
    }

    /// Each Patroni is running again before the cluster is resumed. A member that was promoted by
    /// hand is rewound before that incident ends.
    void pause_during_incidents() {
        Duration end{0};
        for (const Incident& incident : scenario_.incidents) {
            const Duration rewind_time = incident.kind == promotion_by_hand ? 10s : 0s;
            end = std::max(end, incident.start + incident.length - rewind_time);
        }
        scenario_.shape.is_paused = true;
        add(resume, all, end + 3s, 1s);
    }

    void choose_story_of_standby_cluster() {
        using enum Wal;
        using Self = ScenarioChooser;
        scenario_.shape.upstream = shape_dice_.pick({Upstream::stream, Upstream::archive});
        scenario_.wal = dice_.pick({idle, slow, busy, busy, bulk});
        const auto story =
            dice_.pick({&Self::lose_replicas, &Self::lose_replicas, &Self::lose_replicas,
                        &Self::lose_stream, &Self::hold_replay, &Self::restart_all,
                        &Self::stop_patroni, &Self::lose_dcs, &Self::lose_postgres});
        (this->*story)();
    }

    /// Only the leader is left for reads.
    void lose_replicas() {
        const Duration length = scenario_.cluster.ttl + dice_.between(5s, 20s);
        add(dead_host, replicas, 0s, length);
        if (dice_.one_in(3)) {
            add(blocked_replay, primary, 0s, length);
        }
        maybe_start_late();
    }

    void promote_by_hand() {
        add(promotion_by_hand, dice_.pick({replica, other_replica}), 0s, dice_.between(30s, 50s));
        maybe_start_late();
    }

    void choose_story_of_replicas() {
        using enum Wal;
        using Self = ScenarioChooser;
        scenario_.wal = dice_.pick({idle, sparse, slow, busy, busy, busy, bulk, bulk});
        if (dice_.one_in(3)) {
            scenario_.aftermath = k_settle_time + 2s;
        }
        const auto story = dice_.pick({&Self::lose_stream, &Self::lose_stream, &Self::hold_replay,
                                       &Self::hold_replay, &Self::diverge, &Self::diverge,
                                       &Self::restart_all, &Self::stay_healthy});
        (this->*story)();
    }

    void lose_stream() { hold_replica(dice_.pick({closed_stream, silent_stream})); }
    void hold_replay() {
        hold_replica(dice_.pick({paused_replay, blocked_replay, blocked_replay, slow_replay}));
    }

    void hold_replica(Incident::Kind kind) {
        const Duration length = 5 * scenario_.cluster.loop_wait + dice_.between(25s, 55s);
        add(kind, dice_.pick({replica, replica, other_replica, replicas}), 0s, length);
        if (scenario_.has_failsafe_mode && dice_.one_in(6)) {
            add(stopped_dcs, all, 0s, length);
        } else {
            maybe_start_late();
        }
    }

    void diverge() {
        if (is_ancient()) {  // It reports no timelines.
            return lose_stream();
        }
        const Duration length = 3 * scenario_.cluster.loop_wait + dice_.between(15s, 30s);
        if (dice_.one_in(3)) {  // The old primary returns with WAL that no replica has received.
            const Duration absence = scenario_.cluster.ttl + 10s;
            scenario_.wal = dice_.pick({Wal::slow, Wal::busy});
            add(silent_stream, replicas, 0s, 2s);
            add(dead_host, primary, 1500ms, absence);
            add(failed_rewind, primary, 2s, absence + length);
        } else {
            add(failed_rewind, dice_.pick({replica, replicas}), 0s, length);
            add(restore, primary, 0s, 10s);
        }
        maybe_start_late();
    }

    void restart_all() {
        const auto kind = dice_.pick({restart, restart, dead_host});
        const Duration step = dice_.between(10s, 20s);
        add(kind, replica, 0s, 5s);
        add(kind, other_replica, step, 5s);
        if (dice_.one_in(2)) {
            add(restart, primary, 2 * step, 5s);
        } else {
            add(switchover, replica, 2 * step, 5s);
        }
        scenario_.aftermath = k_settle_time + 2s;
    }

    void stay_healthy() { scenario_.aftermath = k_settle_time; }

    void stop_patroni() {
        const Duration length = short_or_beyond_ttl();
        const Duration start = dice_.between(0s, 8s);
        add(dice_.pick({killed_patroni, hung_patroni}), primary, start, length);
        if (dice_.one_in(2)) {
            return;
        }
        const auto kind = dice_.pick({slow_member, very_slow_member, killed_patroni, dead_host});
        add(kind, dice_.pick({replica, replicas}), 0s, start + length + 1s);
    }

    void lose_dcs() {
        const auto kind =
            dice_.pick({stopped_dcs, stopped_dcs, hung_dcs, hung_dcs, dcs_without_quorum});
        const auto target = dice_.pick({all, all, all, all, primary, replicas, clients});
        add(kind, kind == dcs_without_quorum ? all : target, 0s, short_or_beyond_ttl());
        maybe_start_late();
    }

    void lose_dcs_and_patroni() {
        auto target = dice_.pick({all, primary, clients});
        const auto stop = dice_.pick({killed_patroni, hung_patroni});
        // Only a client that has queried Patroni before can distinguish a hang from a firewall.
        const Duration start = dice_.between(stop == hung_patroni ? 25s : 5s, 30s);
        const Duration length = scenario_.cluster.ttl + 15s;
        // After a long outage of etcd 2, the lock expires just when the first candidate appears.
        if (target == all && scenario_.cluster.store == SimulatedStore::etcd2) {
            target = clients;
        }
        add(dice_.pick({stopped_dcs, hung_dcs}), target, 0s, start + (target == all ? 8s : length));
        add(stop, primary, start, length);
    }

    /// The certificates are right again only after a failover would have ended.
    void lose_trust() {
        const Duration stop_at = dice_.between(25s, 50s);
        const Duration stop_length = scenario_.cluster.ttl + 15s;
        const Duration length = stop_at + stop_length + dice_.between(0s, 30s);
        const bool loses_dcs = scenario_.source == Source::etcd && !dice_.one_in(3);
        if (loses_dcs) {
            scenario_.has_etcd_tls = true;
            add(dice_.pick({expired_dcs_certificate, changed_dcs_certificate}), all, 0s, length);
        }
        if (!loses_dcs || dice_.one_in(2)) {
            scenario_.has_tls = true;
            add(dice_.pick({expired_certificate, changed_certificate}),
                dice_.pick({all, all, primary, replicas}), dice_.between(0s, 20s), length);
        }
        if (!dice_.one_in(3)) {
            add(dice_.pick({killed_patroni, hung_patroni}), primary, stop_at, stop_length);
        }
    }

    void lose_postgres() {
        if (dice_.one_in(3)) {
            add(crashed_postgres, primary, 0s, 1s);
        } else {
            add(dead_host, primary, 0s, short_or_beyond_ttl());
        }
        maybe_start_late();
    }

    void switch_over() {
        const auto kind = dice_.pick({switchover, switchover, scheduled_switchover});
        add(kind, dice_.pick({replica, replicas}), 1s, kind == switchover ? 5s : 20s);
        if (dice_.one_in(3)) {
            add(dice_.pick({slow_member, dropping_firewall, rejecting_firewall}), all, 0s, 25s);
        } else {
            maybe_start_late();
        }
    }

    /// The primary stays healthy.
    void disturb() {
        const Duration length = short_or_beyond_ttl();
        const bool lists_new_members = scenario_.source != Source::members && !is_ancient();
        if (lists_new_members && dice_.one_in(4)) {
            add(new_member, all, 0s, 1s);
        } else if (dice_.one_in(3)) {
            add(dice_.pick({killed_patroni, hung_patroni, dead_host, crashed_postgres}), replica,
                0s, length);
        } else {
            const auto kind =
                dice_.pick({dropping_firewall, rejecting_firewall, slow_member, very_slow_member});
            add(kind, dice_.pick({primary, all}), 0s, length);
        }
    }

    void maybe_start_late() {
        if (dice_.one_in(3)) {
            scenario_.late_clients = dice_.pick({scenario_.clients, (scenario_.clients + 1) / 2});
            scenario_.late_start = dice_.between(0s, dice_.pick({1s, 20s}));
        }
    }

    Duration short_or_beyond_ttl() {
        const Duration ttl = scenario_.cluster.ttl;
        return dice_.one_in(4) ? dice_.between(2s, ttl) : ttl + dice_.between(5s, 20s);
    }

    void add(Incident::Kind kind, Incident::Target target, Duration start, Duration length) {
        scenario_.incidents.push_back({kind, target, start, length});
    }

    Dice dice_;
    Dice shape_dice_;  ///< A further kind of shape does not change the faults of a seed.
    Dice crowd_dice_;  ///< Nor do commands, calls of `status`, or reads with `after`.
    Dice age_dice_;    ///< Nor do limits in seconds, or a delayed replica.
    Scenario scenario_;
};

}  // namespace

Scenario random_scenario(std::uint32_t seed, std::optional<int> clients) {
    return ScenarioChooser(seed).choose(clients);
}

}  // namespace patroni::many_clients
