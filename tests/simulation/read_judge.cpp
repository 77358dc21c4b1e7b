#include "simulation/read_judge.hpp"

#include <algorithm>
#include <utility>

namespace patroni::many_clients {
namespace {

/// `inter 3s fall 3`, as in Patroni's example for HAProxy.
constexpr Duration k_haproxy_detection = 9s;
/// For all connections of a pool to one member.
constexpr Duration k_move_time = 20s;
constexpr int k_max_share_percent = 70;

bool is_full(const std::map<std::string, int>& reads) {
    int total = 0;
    for (const auto& [member, count] : reads) {
        total += count;
    }
    return total == k_pool_size;
}

}  // namespace

ReadJudge::ReadJudge(const testing::VirtualWorld& world, const Scenario& scenario,
                     const Servers& servers, Violations& violations)
    : world_(world), scenario_(scenario), servers_(servers), violations_(violations) {
    for (int number = 0; number < scenario.readers; ++number) {
        pools_.try_emplace(number);
    }
    update_truths(Duration::min());
}

void ReadJudge::update_truths(Duration now) {
    if (pools_.empty()) {
        return;
    }
    updated_at_ = now;
    for (const ReadLimit& limit : scenario_.read_limits) {
        for (const MemberState& member : servers_.cluster().members) {
            truths_[limit][member.name].update(servers_, member, limit, now);
        }
    }
}

void ReadJudge::on_login(const Reader& reader, const MemberState& member) {
    ++logins_;
    check_staleness(reader, member.name);
}

void ReadJudge::on_round(const Reader& reader, const Reader::Round& round) {
    if (updated_at_ <= ago(1s)) {  // Data also ages while nothing happens.
        update_truths(world_.now());
    }
    for (const auto& [member, count] : round.reads) {
        check_staleness(reader, member);
        check_age(reader, member);
    }
    note_unknown_ages(reader);
    check_availability(reader, round);
    check_shares(reader, round);
    check_moves(reader, round);
    Pool& pool = pools_.at(reader.number());
    pool.reads = round.reads;
    if (!pool.first_full_round && is_full(round.reads)) {
        pool.first_full_round = world_.now();
    }
}

bool ReadJudge::has_watch() const {
    return scenario_.source == Source::etcd &&
           std::ranges::none_of(scenario_.incidents, &Incident::is_dcs_outage);
}

/// Without a watch, the budget for requests does not grow with a shorter `loop_wait`.
Duration ReadJudge::detection_time() const {
    const auto least = has_watch() ? 0s : SimulatedCluster().loop_wait;
    return std::max(scenario_.cluster.loop_wait, least) + k_haproxy_detection;
}

void ReadJudge::check_staleness(const Reader& reader, const std::string& member) {
    const ReplicaTruth& truth = truths_for(reader).at(member);
    const Duration loop_wait = scenario_.cluster.loop_wait;
    const Duration detected = ago(detection_time());
    // Without the history, a diverged replica first looks like one that is about to follow.
    if (truth.diverged.is_true_since(has_watch() ? detected : detected - 2 * loop_wait)) {
        report(5, reader, "reads from " + member + ", which has diverged");
    }
    if (truth.fails_health_check.is_true_since(detected) ||
        truth.beyond_limit.is_true_since(detected - loop_wait)) {
        report(6, reader, "reads from " + member + ", which is beyond the limit");
    }
    // Only a client that has watched a replica can know that it stands still.
    const Duration since = detected - 4 * loop_wait - k_move_time;
    const auto& started = pools_.at(reader.number()).first_full_round;
    if (truth.stands_still.is_true_since(since) && started && *started <= since &&
        count_settled(reader, &ReplicaTruth::healthy) > 0) {
        report(7, reader, "reads from " + member + ", which stands still beside a healthy replica");
    }
}

/// The leader publishes its position once in each `loop_wait`.
void ReadJudge::check_age(const Reader& reader, const std::string& member) {
    const ReplicaTruth& truth = truths_for(reader).at(member);
    const Duration move_time = reader.limit().age ? 0s : k_move_time;
    if (truth.too_old.is_true_since(
            ago(scenario_.cluster.loop_wait + detection_time() + move_time))) {
        report(18, reader,
               "reads from " + member + ", whose data is " + seconds_text(truth.age(world_.now())) +
                   " old");
    }
}

/// Only the time of the last commit can date WAL from before the start of a client.
void ReadJudge::note_unknown_ages(const Reader& reader) {
    Pool& pool = pools_.at(reader.number());
    const Duration now = world_.now();
    pool.first_round = pool.first_round.value_or(now);
    for (const auto& [member, truth] : truths_for(reader)) {
        if (truth.age(now) > now - *pool.first_round &&
            truth.lacks_recent_commit.is_true_since(now)) {
            pool.age_unknown_at[member] = now;
        }
    }
}

bool ReadJudge::has_replica_before_leader(const Reader& reader) const {
    const auto& unknown_at = pools_.at(reader.number()).age_unknown_at;
    return std::ranges::any_of(truths_for(reader), [&](const auto& entry) {
        const auto& [member, truth] = entry;
        const bool is_age_known =
            !unknown_at.contains(member) || unknown_at.at(member) <= ago(k_settle_time);
        return is_age_known && truth.precedes_leader.is_true_since(ago(k_settle_time));
    });
}

void ReadJudge::check_availability(const Reader& reader, const Reader::Round& round) {
    const Pool& pool = pools_.at(reader.number());
    if (!pool.first_full_round || count_settled(reader, &ReplicaTruth::usable) == 0) {
        return;
    }
    if (round.is_waiting) {
        report(8, reader, "waits for a member, although a replica is usable");
    }
    for (const auto& [member, truth] : truths_for(reader)) {
        if (round.reads.contains(member) && truth.leader.is_true_since(ago(k_settle_time)) &&
            has_replica_before_leader(reader)) {
            report(8, reader, "reads from the leader, although a replica is replicating");
        }
        if (pool.reads.contains(member) && pool.reads.at(member) > 1 &&
            !round.reads.contains(member) && truth.healthy.is_true_since(ago(k_settle_time))) {
            report(8, reader, "abandons " + member + ", which is healthy");
        }
    }
}

void ReadJudge::check_shares(const Reader& reader, const Reader::Round& round) {
    if (!is_settled(reader) || count_settled(reader, &ReplicaTruth::healthy) < 2) {
        return;
    }
    for (const auto& [member, count] : round.reads) {
        if (100 * count > k_max_share_percent * k_pool_size) {
            report(9, reader, "has " + std::to_string(count) + " connections to " + member);
        }
    }
}

/// A move replaces a connection that could have served further reads.
void ReadJudge::check_moves(const Reader& reader, const Reader::Round& round) {
    if (round.closed.empty()) {
        return;
    }
    const Truths& truths = truths_for(reader);
    const int calm_members = count_settled(reader, &ReplicaTruth::healthy) +
                             count_settled(reader, &ReplicaTruth::leader);
    if (is_settled(reader) && std::cmp_equal(calm_members, truths.size())) {
        report(10, reader, "replaces connections, although no member has changed");
    }
    while (!moves_.empty() && moves_.front() <= ago(1s)) {
        moves_.pop_front();
    }
    for (const auto& [member, count] : round.closed) {
        const ReplicaTruth& truth = truths.at(member);
        // No client can know when a primary diverges whose lock another member has acquired.
        const bool is_deposed = servers_.cluster().lock.value_or(member) != member;
        const bool is_usable_leader = truth.leader.is_true_since(world_.now()) && !is_deposed &&
                                      !truth.beyond_limit.is_true_since(world_.now()) &&
                                      !truth.too_old.is_true_since(world_.now());
        if (truth.usable.is_true_since(ago(detection_time())) || is_usable_leader) {
            moves_.insert(moves_.end(), static_cast<std::size_t>(count), world_.now());
        }
    }
    if (std::cmp_greater(moves_.size(), scenario_.readers + k_pool_size)) {
        report(10, reader, "is part of " + std::to_string(moves_.size()) + " moves in a second");
    }
}

int ReadJudge::count_settled(const Reader& reader, Condition ReplicaTruth::* condition) const {
    int count = 0;
    for (const auto& [member, truth] : truths_for(reader)) {
        count += (truth.*condition).is_true_since(ago(k_settle_time)) ? 1 : 0;
    }
    return count;
}

bool ReadJudge::is_settled(const Reader& reader) const {
    const auto& started = pools_.at(reader.number()).first_full_round;
    return started && *started <= ago(k_settle_time);
}

bool ReadJudge::has_recovered() const {
    return std::ranges::all_of(pools_, [](const auto& pool) { return is_full(pool.second.reads); });
}

void ReadJudge::on_recovery_timeout() {
    for (const auto& [number, pool] : pools_) {
        if (!is_full(pool.reads)) {
            violations_.report(4, "client " + std::to_string(number),
                               "does not read on all its connections");
        }
    }
}

void ReadJudge::report(int invariant, const Reader& reader, const std::string& text) {
    violations_.report(
        invariant, "client " + std::to_string(reader.number()),
        (reader.limit().is_set() ? "with a limit " : "") + text + ":" + reader.view_text());
}

std::string ReadJudge::take_text() {
    std::map<std::string, int> reads;
    for (const auto& [number, pool] : pools_) {
        for (const auto& [member, count] : pool.reads) {
            reads[member] += count;
        }
    }
    std::string text;
    for (const auto& [member, count] : reads) {
        text += " " + member + "=" + std::to_string(count);
    }
    if (logins_ > 0) {
        text += " logins=" + std::to_string(std::exchange(logins_, 0));
    }
    return std::exchange(noted_text_, text) == text ? "" : " | reads" + text;
}

}  // namespace patroni::many_clients
