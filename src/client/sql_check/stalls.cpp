#include "sql_check/stalls.hpp"

#include "base/clock.hpp"

#include <algorithm>
#include <thread>
#include <utility>

namespace patroni::sql_check {
namespace {

using observe::SampleTime;

/// Takes one sample. A query on a standby often holds up its replay for a moment. A base backup has
/// no position.
Stalls sample_stalls(postgres::RowReader& reader, const std::vector<WatchedStandby>& standbys,
                     StandbySamples& samples, SampleTime since, SampleTime now) {
    // After a reboot, the newer of two connections is the real one.
    const auto rows = reader.rows(
        "SELECT DISTINCT ON (application_name) application_name, pg_current_wal_flush_lsn() - "
        "'0/0', "
        "write_lsn - '0/0', replay_lsn - '0/0', replay_lag > interval '5 s' "
        "FROM pg_stat_replication WHERE state = 'streaming' AND replay_lsn IS NOT NULL "
        "ORDER BY application_name, backend_start DESC",
        5);
    auto earlier = std::exchange(samples, {.by_name = {}, .taken_at = now}).by_name;
    Stalls stalls;
    for (const auto& row : rows) {
        const std::string name = postgres::text_of(row[0]);
        const auto standby = std::ranges::find(standbys, name, &WatchedStandby::application_name);
        if (standby == standbys.end()) {
            continue;
        }
        samples.by_name.insert(earlier.extract(name));
        observe::ReplicaSampler& own = samples.by_name[name];
        own.add_leader(Lsn(postgres::size_of(row[1])), now);
        own.add({Lsn(postgres::size_of(row[2])), Lsn(postgres::size_of(row[3]))}, now);
        const bool is_replay_overdue = postgres::is_true(row[4]) && !standby->may_be_delayed;
        if (own.receives_nothing_since(since)) {
            stalls.receive_nothing.push_back(name);
        } else if (is_replay_overdue && own.replays_nothing_since(since)) {
            stalls.replay_nothing.push_back(name);
        }
    }
    return stalls;
}

}  // namespace

std::optional<Stalls> find_stalls(postgres::RowReader& reader,
                                  const std::vector<WatchedStandby>& standbys,
                                  StandbySamples& samples, SampleTime deadline) {
    constexpr std::chrono::seconds k_max_sample_age{10};
    constexpr std::chrono::milliseconds k_max_pause{200};
    const SampleTime now = steady_now();
    const bool has_recent = !samples.by_name.empty() && now - samples.taken_at < k_max_sample_age;
    const SampleTime since = has_recent ? samples.taken_at : now;
    // No commit waits for an asynchronous standby, so a busy one gets more time.
    const SampleTime end = std::min(since + 2 * observe::k_stall_time, deadline - 2 * k_max_pause);
    Stalls stalls = sample_stalls(reader, standbys, samples, since, now);
    std::chrono::milliseconds pause{2};
    while (!stalls.empty() && samples.taken_at < end) {
        std::this_thread::sleep_for(pause);
        pause = std::min(2 * pause, k_max_pause);
        stalls = sample_stalls(reader, standbys, samples, since, steady_now());
    }
    if (!stalls.empty() && samples.taken_at - since < observe::k_stall_time) {
        return std::nullopt;
    }
    return stalls;
}

}  // namespace patroni::sql_check
