#pragma once

#include "console/watch/outage.hpp"
#include "console/watch/proven_downtime.hpp"

#include <patroni/status.hpp>
#include <patroni/timestamp.hpp>

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace console {

/// Measures the outages of one cluster. Evidence of writes is a primary that responds and whose
/// commits are not blocked, or a commit that the standbys have replayed. A new WAL position is
/// none: a primary also writes WAL while it shuts down, and while its commits wait.
class WriteMeter {
public:
    /// Added to each outage, because a response does not show a failure of the last moment.
    static constexpr std::chrono::milliseconds k_margin{500};

    struct Memory {
        std::string primary;  ///< The last one that accepted writes.
        std::optional<patroni::WallTime> primary_started_at;
        std::optional<patroni::WallTime> last_write_at;
        std::optional<patroni::WallTime> down_since;
        std::optional<bool> is_planned;          ///< Of the current outage.
        bool is_writing = false;                 ///< The last poll has seen it accept writes.
        std::chrono::seconds clock_lag{0};       ///< Of the primary.
        std::vector<std::string> standbys = {};  ///< Its synchronous ones, unless they are leaving.
        bool is_busy = false;      ///< That poll has seen a commit of the last moment.
        bool is_estimate = false;  ///< `last_write_at` is that of a commit that may have waited.
        /// What `last_write_at` was before it became an estimate. 0.2.0 did not store it.
        std::optional<patroni::WallTime> confirmed_write_at = {};
        /// In synchronous mode: since when commits can have waited without a sign in the polls.
        std::optional<patroni::WallTime> quiet_since = {};
        std::optional<patroni::WallTime> busy_at = {};  ///< The last poll at which it was busy.
        ProvenDowntime::Span proven = {};               ///< The lower limit of the current outage.
        /// The begin of an absence of the console, until the next poll.
        std::optional<patroni::WallTime> unseen_since = {};
        std::chrono::milliseconds unseen{0};  ///< The sum of the absences since `last_write_at`.
        patroni::WallTime unseen_until{};     ///< The end of the last of them.
    };

    void restore(Memory memory, patroni::WallTime watched_until);
    const Memory& memory() const noexcept { return state_; }
    /// For how long the polls up to the last one prove that writes are down.
    std::chrono::milliseconds proven_downtime() const { return downtime_.current().length(); }

    /// The console has not observed the cluster since that time.
    void on_absence(patroni::WallTime since);
    /// Earlier times cannot be compared with later ones.
    void on_clock_set_back(patroni::WallTime now);
    /// The history shows that this member was promoted at that time.
    void skip_to(const std::string& primary, patroni::WallTime at);
    /// Notes the evidence of a poll. `is_down`: it proves that the cluster accepts no writes.
    /// `changed_at`: when another member has taken the lock.
    void on_poll(const patroni::ClusterStatus& status, bool is_down, patroni::WallTime now,
                 std::optional<patroni::WallTime> changed_at);
    void on_sync_change(patroni::WallTime at) { sync_changed_at_ = at; }
    void on_restart_request() { state_.is_planned = true; }
    /// The lock was released or has moved. The first call of an outage decides if it is planned.
    void on_lock_lost(std::optional<bool> is_planned);
    void on_free_lock_taken(patroni::WallTime at) { downtime_.on_free_lock_taken(at); }
    /// True if commits wait for a standby that is not known to work. Call it for each poll.
    bool may_be_blocked(const patroni::ClusterStatus& status, patroni::WallTime now);
    /// True if its commits may still have waited when it responded. A slow poll has the DCS of its
    /// end, and the primary can have stopped since then.
    bool has_responded_while_waiting(const patroni::ClusterStatus& status,
                                     const patroni::MemberHealth& primary) const;
    /// `primary` runs, and its commits are not known to be blocked. Returns the outage that has
    /// ended, if there was one.
    std::optional<Outage> on_writer(const patroni::ClusterStatus& status,
                                    const patroni::MemberHealth& primary,
                                    patroni::WallTime poll_end);

private:
    /// A shorter absence of the console is like the interval of polls during a problem. After a
    /// longer one, an upper limit would count a time as an outage of which nothing is known.
    static constexpr std::chrono::seconds k_max_absence{5};
    /// The default of wal_sender_timeout has then closed the connection of a lost standby.
    static constexpr std::chrono::seconds k_max_doubt{70};

    /// Whether commits wait for a standby that is not known to work.
    enum class Doubt {
        none,
        open,
        refuted,  ///< Commits have arrived late in the doubt, without a standby.
    };

    /// What the polls have shown since the last one that saw the primary accept writes.
    struct Signs {
        bool has_lost_lock = false;
        bool has_stopped = false;
        bool was_unseen = false;             ///< A poll has not shown it running.
        bool may_have_waited = false;        ///< Its commits, for a standby.
        std::string blocked_successor = {};  ///< A new primary whose commits were seen to wait.
        /// The last commit on any standby, when a synchronous one was first missing.
        std::optional<patroni::WallTime> waiting_commit = {};
        /// Since then, each poll has seen new commits, although the leader did not respond at
        /// first.
        std::optional<patroni::WallTime> resumed_at = {};
    };

    // The steps of `on_poll`.
    bool commits_without_patroni(const patroni::ClusterStatus& status,
                                 std::optional<patroni::WallTime> commit) const;
    bool shows_outage(const patroni::ClusterStatus& status, bool have_commits_stopped) const;
    bool has_lost_only_witness(const patroni::ClusterStatus& status) const;
    void note_outage(const patroni::ClusterStatus& status, patroni::WallTime seen_until);

    // The steps of `on_writer`.
    bool was_down(const patroni::ClusterStatus& status, const patroni::MemberHealth& primary) const;
    Outage ended_outage(const patroni::ClusterStatus& status, const patroni::MemberHealth& primary,
                        patroni::WallTime poll_end) const;
    patroni::WallTime end_of_wait(const patroni::ClusterStatus& status,
                                  patroni::WallTime responded_at, patroni::WallTime poll_end) const;
    void begin_writes(const patroni::ClusterStatus& status, const patroni::MemberHealth& primary,
                      bool is_after_outage);

    const patroni::MemberHealth* responding_primary(const patroni::ClusterStatus& status) const;
    bool is_in_doubt(const patroni::ClusterStatus& status) const;
    bool has_stopped(const patroni::MemberHealth& primary) const;
    bool is_crash(const patroni::MemberHealth& primary) const;
    std::optional<patroni::WallTime> last_commit(const patroni::ClusterStatus& status) const;
    std::optional<patroni::WallTime> note_commit(const patroni::ClusterStatus& status,
                                                 patroni::WallTime until);
    bool note_waiting_commit(const patroni::ClusterStatus& status);
    bool has_fresh_commit(const patroni::ClusterStatus& status) const;
    bool has_lost_standby(const patroni::ClusterStatus& status) const;
    bool precedes_first_standby(const patroni::MemberHealth& primary) const;
    bool has_restarted(const patroni::MemberHealth& primary) const;
    std::optional<patroni::WallTime> missed_restart(const patroni::MemberHealth& primary) const;
    void note_resumed_commits(const patroni::ClusterStatus& status);
    std::optional<patroni::WallTime> report_of_new_commit(
        const patroni::ClusterStatus& status) const;
    void end_absence(patroni::WallTime now);
    void set_length(Outage& outage, patroni::WallTime end) const;
    bool has_gone_quiet() const;
    void include_quiet_time(Outage& outage, patroni::WallTime end) const;
    ProvenDowntime::Primary last_primary() const;

    Memory state_;
    ProvenDowntime downtime_;
    Signs signs_;
    Doubt doubt_ = Doubt::none;
    patroni::WallTime in_doubt_since_;
    bool needed_restart_ = false;  ///< The primary had a pending restart when it accepted writes.
    std::optional<patroni::WallTime> sync_changed_at_;
    std::optional<patroni::WallTime> polled_at_;
};

}  // namespace console
