#pragma once

#include "advice/cluster_state.hpp"
#include "console/watch/commit_gap.hpp"
#include "console/watch/outage.hpp"

#include <patroni/status.hpp>
#include <patroni/types/timestamp.hpp>

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace console {

/// nullptr: no partner is known to have a primary.
const patroni::PartnerStatus* writable_partner(const patroni::ClusterStatus& status);

/// Measures the outages of one cluster. Each poll gives one sample. The upper limit of an outage
/// is the time between two accepted samples, and the lower limit is the longest run of refused
/// ones. An unknown sample only widens the limits.
///
/// Once a test write has committed, every long time until the next commit is an outage, whatever
/// the polls show. They only decide whether it is confirmed.
class WriteMeter {
public:
    struct Span {
        patroni::WallTime from{};
        patroni::WallTime until{};

        std::chrono::milliseconds length() const;
    };

    /// The last accepted sample, and what has happened since.
    struct Memory {
        std::string primary;
        std::optional<patroni::WallTime> primary_started_at = {};
        std::vector<std::string> standbys = {};  ///< Its synchronous ones.
        std::optional<patroni::WallTime> last_write_at = {};
        bool is_writing = false;                           ///< No other sample has followed.
        std::optional<patroni::WallTime> down_since = {};  ///< The first refused sample.
        Span longest_refusal = {};
        std::optional<bool> is_planned = {};
        /// The begin of an absence of the console, until the next sample.
        std::optional<patroni::WallTime> unseen_since = {};
        std::chrono::milliseconds unseen{0};  ///< The sum of the absences.
        bool lacks_commits = false;           ///< No test has committed for a long time.
    };

    void restore(Memory memory, patroni::WallTime watched_until);
    const Memory& memory() const noexcept { return state_; }

    /// Adds the sample of a poll that has ended `now`. Returns the outage that it ends, if any.
    std::optional<Outage> add(const patroni::ClusterStatus& status, patroni::advice::Writes writes,
                              patroni::WallTime now);
    /// Adds the sample of a test write. Only a poll ends an outage, because it shows what has
    /// happened. Returns true for a commit after a long time, which needs that poll.
    bool add_test(const std::string& member, patroni::advice::Writes writes, Span test);
    /// No test can run, so the polls measure outages until the next commit.
    void on_test_impossible() { gap_.stop(); }

    /// The console has not observed the cluster since that time.
    void on_absence(patroni::WallTime since);
    /// Earlier times cannot be compared with later ones.
    void on_clock_set_back(patroni::WallTime now);
    /// The history shows that this member was promoted at that time.
    void skip_to(const std::string& primary, patroni::WallTime at);
    /// Call it after `add`, while the cluster has a running standby leader. Returns the outage of
    /// a move to another site, once that site has a primary.
    std::optional<Outage> on_standby_leader(const patroni::ClusterStatus& status,
                                            patroni::WallTime now);
    /// Call it for a poll during which the console could not read the DCS.
    void on_store_down(const patroni::ClusterStatus& status);
    void on_restart_request() { state_.is_planned = true; }
    /// The lock was released or has moved. The first call of an outage decides if it is planned.
    void on_lock_lost(std::optional<bool> is_planned);

private:
    /// What the samples since the last accepted one show about its primary.
    struct Signs {
        bool had_pending_restart = false;
        bool has_lost_lock = false;
        bool has_stopped = false;
        bool has_blocked_commits = false;
        bool has_lost_store = false;  ///< Neither the members nor the console could reach the DCS.
        bool was_unseen = false;      ///< A poll has not shown it running.
        bool has_failed_clients = false;  ///< The server itself has shown a fault.
        /// Patroni has reported no fault although the tests had long been failing.
        bool has_seemed_healthy = false;
    };

    void end_absence(patroni::WallTime now);
    void add_refusal(Span poll);
    void note_signs(const patroni::ClusterStatus& status);
    void note_missing_commits(patroni::WallTime now);
    bool awaits_commit(const std::string& primary) const;
    bool was_down(const Memory& next) const;
    bool was_seen_down(const Memory& next) const;
    bool has_stopped(const Memory& next) const;
    Outage ended_outage(const Memory& next, patroni::WallTime end) const;
    std::string cause_on_running_primary() const;

    Memory state_;
    Signs signs_;
    CommitGap gap_;
    bool has_late_commit_ = false;                    ///< Since the last poll.
    std::optional<patroni::WallTime> refused_since_;  ///< The begin of the current run.
    std::optional<patroni::WallTime> sampled_at_;
    std::optional<patroni::WallTime> tested_at_;   ///< The last test, if it was committed.
    std::optional<patroni::WallTime> resumed_at_;  ///< The first committed test of an outage.
};

}  // namespace console
