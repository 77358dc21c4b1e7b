#pragma once

#include <patroni/status.hpp>
#include <patroni/timestamp.hpp>

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace console {

/// True if the primary lists a synchronous standby among its connections.
bool has_connected_standby(const patroni::MemberHealth& primary);

/// Finds the lower limit of one outage: the longest time for which successive polls prove that no
/// member accepted writes. An unreachable primary is no proof, because its clients may reach it.
class ProvenDowntime {
public:
    struct Span {
        patroni::WallTime from{};
        patroni::WallTime until{};  ///< Before `from` while nothing is proven.

        std::chrono::milliseconds length() const;
    };

    /// The last member that accepted writes.
    struct Primary {
        std::string name;
        std::chrono::seconds clock_lag{0};
        bool is_busy = false;
    };

    ProvenDowntime() = default;
    /// `primary` has accepted writes at that time.
    ProvenDowntime(Primary primary, patroni::WallTime at);
    /// Continues after a time without polls. Commits prove nothing then.
    ProvenDowntime(Primary primary, Span longest);

    /// `is_down`: the status proves that the cluster has no leader, or that commits are blocked.
    void on_poll(const patroni::ClusterStatus& status, bool is_down, patroni::WallTime now);
    /// No member is promoted while the leader lock is free.
    void on_free_lock_taken(patroni::WallTime at);
    /// The outage has begun after that time.
    void forget_until(patroni::WallTime time);
    Span longest() const;
    /// The span that the last poll has continued; empty: that poll was no proof.
    Span current() const { return current_.value_or(Span()); }

private:
    enum class Proof {
        none,
        no_primary,       ///< No member runs as primary.
        blocked,          ///< The primary lacks a synchronous standby that it needs.
        commits_stopped,  ///< A busy primary is impaired, and the standbys get no commits.
    };

    /// A span that has ended only because the one member that could be primary did not respond.
    struct Interruption {
        Span span;
        std::string member;
        patroni::WallTime at;  ///< The end of the first poll without its response.
    };

    using Members = std::vector<const patroni::MemberHealth*>;

    Members possible_writers(const patroni::ClusterStatus& status, bool is_down) const;
    Proof proof_of(const patroni::ClusterStatus& status, const Members& writers,
                   bool is_down) const;
    void note_interruption(const Members& writers, patroni::WallTime now);
    void resume_span(const patroni::ClusterStatus& status, Proof proof);
    bool may_accept_writes(const patroni::ClusterStatus& status,
                           const patroni::MemberHealth& member, bool is_down) const;
    bool do_standbys_see_all_commits(const patroni::ClusterStatus& status) const;
    std::optional<patroni::WallTime> last_commit(const patroni::ClusterStatus& status) const;
    patroni::WallTime begin_of_proof(const patroni::ClusterStatus& status,
                                     patroni::WallTime now) const;
    patroni::WallTime end_of_proof(const patroni::ClusterStatus& status,
                                   patroni::WallTime now) const;
    void note_blocked(bool is_blocked, const patroni::ClusterStatus& status, patroni::WallTime now);
    void note_commit(patroni::WallTime commit);
    void extend_to_start(const patroni::ClusterStatus& status);
    void extend_to_taken_lock();
    void end_span();

    Primary primary_;
    patroni::WallTime unproven_at_{};    ///< The last poll at which writes were possible.
    patroni::WallTime lock_taken_at_{};  ///< When a free lock was last taken.
    std::optional<Span> current_;
    std::optional<Interruption> interruption_;
    bool is_lock_free_ = false;  ///< At the last poll that was a proof.
    Span longest_;               ///< Of the spans that have ended.
    bool is_blocked_ = false;    ///< At the last poll.
    Span blocked_;               ///< The last time in which each poll has seen commits wait.
};

}  // namespace console
