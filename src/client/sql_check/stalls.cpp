#include "sql_check/stalls.hpp"

#include "base/clock.hpp"

#include <algorithm>
#include <thread>

namespace patroni::sql {

/// A query on a standby often holds up its replay for a moment. A base backup has no position.
StallWatch::Sample StallWatch::read_sample(postgres::RowReader& reader) {
    Sample sample{steady_now(), {}};
    for (const auto& row : reader.rows(
             "SELECT application_name, write_lsn - '0/0', replay_lsn - '0/0', "
             "write_lsn < pg_current_wal_flush_lsn(), "
             "replay_lsn < write_lsn AND replay_lag > interval '5 s' FROM pg_stat_replication "
             "WHERE state = 'streaming' AND replay_lsn IS NOT NULL ORDER BY backend_start",
             5)) {
        const Lsn received(postgres::size_of(row[1]));
        const Lsn replayed(postgres::size_of(row[2]));
        // After a reboot, the newer of two connections is the real one.
        sample.standbys[postgres::text_of(row[0])] = {
            .positions = {received, replayed},
            .lacks_wal = postgres::is_true(row[3]),
            .is_replay_overdue = postgres::is_true(row[4])};
    }
    return sample;
}

Stalls StallWatch::without_progress(const Sample& before, const Sample& after,
                                    const std::vector<WatchedStandby>& standbys) {
    Stalls stalls;
    for (const auto& [name, may_be_delayed] : standbys) {
        if (!before.standbys.contains(name) || !after.standbys.contains(name)) {
            continue;
        }
        const Standby& first = before.standbys.at(name);
        const Standby& second = after.standbys.at(name);
        topology::ReplicaPositions positions;
        positions.add(first.positions, before.at);
        positions.add(second.positions, after.at);
        if (first.lacks_wal && !positions.received.has_advanced_since(before.at)) {
            stalls.receive_nothing.push_back(name);
        } else if (second.is_replay_overdue && !may_be_delayed && positions.lacks_replay() &&
                   !positions.replayed.has_advanced_since(before.at)) {
            stalls.replay_nothing.push_back(name);
        }
    }
    return stalls;
}

std::optional<Stalls> StallWatch::check(postgres::RowReader& reader,
                                        const std::vector<WatchedStandby>& standbys,
                                        Time deadline) {
    constexpr std::chrono::seconds k_max_sample_age{10};
    constexpr std::chrono::milliseconds k_max_pause{200};
    Sample after = read_sample(reader);
    const Sample before = last_ && after.at - last_->at < k_max_sample_age ? *last_ : after;
    // No commit waits for an asynchronous standby, so a busy one gets more time.
    const Time end = std::min(before.at + 2 * topology::k_stall_time, deadline - 2 * k_max_pause);
    Stalls stalls = without_progress(before, after, standbys);
    std::chrono::milliseconds pause{2};
    while (!stalls.empty() && after.at < end) {
        std::this_thread::sleep_for(pause);
        pause = std::min(2 * pause, k_max_pause);
        after = read_sample(reader);
        stalls = without_progress(before, after, standbys);
    }
    last_ = after;
    if (!stalls.empty() && after.at - before.at < topology::k_stall_time) {
        return std::nullopt;
    }
    return stalls;
}

}  // namespace patroni::sql
