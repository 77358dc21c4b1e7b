#pragma once

#include "routing/lock_expiry.hpp"
#include "routing/probe.hpp"
#include "routing/unseen_failover.hpp"

#include <patroni/error.hpp>
#include <patroni/types/member_status.hpp>

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace patroni::routing {

struct Route {
    std::optional<std::string> writable;
    std::string why_not_writable;
    bool split = false;
};

/// Whether two members run as primary while the lock holder is unknown.
enum class Split {
    none,
    suspected,  ///< One of them may have been demoted since its last response.
    seen,
};

/// Detects the failovers of a cluster (`on_lock_changed`), and decides which member is writable and
/// which sessions are stale. conformance/rules.md has the rules R1 to R16.
///
/// The leader lock changes before a promotion is complete, and a primary with a hung Patroni
/// accepts writes after it has lost the lock. So the members' own reports count as well.
///
/// No I/O and no clock: the caller passes in timestamped events, probes the member that `probe`
/// returns, and calls `on_timer` at the time that `due` returns.
class RouteRules {
public:
    using Time = std::chrono::steady_clock::time_point;

    /// See MonitorOptions.
    struct Options {
        std::chrono::milliseconds lock_grace{1000};
        bool early_hold = false;
    };

    /// After this time without a response of a new leader's REST API, an open PostgreSQL port is
    /// enough.
    static constexpr std::chrono::milliseconds k_silent_leader_timeout{5000};
    static constexpr std::chrono::milliseconds k_switchover_timeout{10'000};

    RouteRules() = default;
    explicit RouteRules(Options options) : options_(options) {}

    struct Config {
        bool standby_cluster = false;
        bool paused = false;
        bool failsafe_mode = false;
        std::string handing_over = {};   ///< The leader, if a switchover was requested.
        std::string unseen_leader = {};  ///< A former leader whose member key has expired.
        /// Another member whose PostgreSQL address the leader publishes as its own.
        std::string address_owner = {};
        bool is_lock_unknown = false;     ///< The members do not show whether it is held.
        bool is_leader_unlisted = false;  ///< No member of the source is known to be the leader.
    };

    struct Lock {
        std::string holder;
        /// Of the leader key in the DCS; 0: the lock is known from a member (`GET /cluster`).
        std::uint64_t revision = 0;
        /// Of the holder. Decides between two claims without a revision.
        std::optional<std::int64_t> timeline;
        /// The start of a probe in which the holder has itself reported the lock.
        std::optional<Time> claimed_at = std::nullopt;
        /// `GET /cluster` has confirmed it beside a primary with a higher timeline.
        bool is_defended = false;
    };

    enum class Source { store, store_lost, members };

    void set_source(Source source, Time now);
    /// For the facts that only R13 uses. They take effect with the next event.
    LockExpiry& lock_expiry() noexcept { return expiry_; }
    const LockExpiry& lock_expiry() const noexcept { return expiry_; }
    /// For R16. It takes effect with the next event.
    void set_sight(Sight sight, Time now) noexcept { unseen_.on_sight(sight, now); }
    void on_config_changed(Config config, Time now);
    /// For a pause that a member reports. It takes effect with the next event.
    void set_paused(bool is_paused);
    /// Detects a failover or switchover: the lock has another holder. nullopt: it is free. Outdated
    /// claims are ignored.
    void on_lock_changed(const std::optional<Lock>& lock, Time now);
    /// The lock was already free at the start. This member is probed as if it had just lost it.
    void assume_last_leader(const std::string& member) {
        last_leader_ = member;
        members_.try_emplace(member);
    }
    /// The leader was neither watched nor probed, so writes wait unless it has just responded.
    void drop_old_evidence(Time now);
    /// R15: this program was frozen, so it may have missed a failover.
    void on_thawed(Time now);
    /// The DCS was restored or replaced: its revisions may be lower than before.
    void on_watch_gap() { newest_revision_ = acquired_revision_ = 0; }
    /// The DCS has another cluster of the same name: all sessions are stale.
    void on_cluster_replaced();
    void on_split(Split split, Time now);
    void on_member_key(std::string_view member, Role role, std::string_view state,
                       std::uint64_t revision, Time now);
    void on_member_key_expired(std::string_view member, Time now);
    /// Its server is no longer at the published address. That lasts until `on_member_key`.
    void on_address_lost(std::string_view member, std::string reason, Time now);
    void on_member_status(std::string_view member, const observe::Contact& contact, Time now);
    /// `conflict`: another member responded at this address.
    void on_probe_failed(std::string_view member, const Error& error, observe::LifeSign sign,
                         Time probed_at, Time now);
    /// A connection to PostgreSQL has succeeded (nullopt) or failed.
    void on_connect(std::string_view member, std::optional<ErrorKind> failure, Time now);
    /// The server closed a session on its own.
    void on_session_lost(std::string_view member, Time now);
    void on_timer(Time now) { decide(now); }

    std::optional<Time> due() const;
    std::optional<Probe> probe() const;

    const Route& route() const noexcept { return route_; }
    const std::optional<Lock>& lock() const noexcept { return lock_; }
    /// The lock holder, or the last one. Empty: unknown.
    const std::string& last_leader() const noexcept { return last_leader_; }
    /// By its response or its member key, whichever was seen later.
    bool runs_as_primary(std::string_view member) const;
    bool is_failsafe() const;
    /// True after `on_thawed`, until the leader is writable again or its sessions are closed.
    bool awaits_confirmation() const;
    bool has_any_member_responded() const noexcept { return any_member_responded_; }
    /// See `TopologyMember::generation`.
    std::uint64_t generation(std::string_view member) const;

    /// Limits the memory. Members with a generation to remember are kept.
    template <class IsPresent>
    void remove_members_unless(IsPresent is_present) {
        std::erase_if(members_, [&](const auto& entry) {
            return entry.first != last_leader_ && entry.second.generation == 1 &&
                   !entry.second.may_have_sessions && !is_present(entry.first);
        });
    }

private:
    struct SelfReport {
        Time probed_at{};
        Time received_at{};
        std::string reason;          ///< Why it is not writable; empty: it runs as primary.
        bool needs_no_lock = false;  ///< In failsafe or maintenance mode.
        bool is_failsafe = false;

        bool is_primary() const noexcept { return reason.empty(); }
    };
    struct MemberKey {
        std::uint64_t revision = 0;
        Time seen_at{};
        std::string reason = "has no member key";  ///< As in SelfReport.
        bool has_expired = false;

        bool is_primary() const noexcept { return reason.empty(); }
    };
    struct Member {
        std::optional<SelfReport> report;
        std::optional<Error> probe_error;  ///< Of the last probe, if it failed.
        observe::LifeSign probe_sign = observe::LifeSign::none;
        Time probe_failed_at{};
        MemberKey key;
        std::string absence;                     ///< Why it has no address; empty: it has one.
        std::optional<Time> connected_at;        ///< The last successful connection to PostgreSQL.
        std::optional<ErrorKind> connect_error;  ///< Of the last connection, if it failed.
        Time evidence_valid_from{};  ///< Older evidence no longer shows that it is writable.
        Time session_lost_at{};
        std::uint64_t generation = 1;
        bool may_have_sessions = false;  ///< In this generation.
    };

    void on_lock_acquired(const Lock& lock, Time now);
    void on_lock_released(Time now);
    bool is_outdated(const Lock& claim, Time now) const;
    bool is_claim_of_earlier_timeline(const Lock& claim) const;

    bool is_judged_by_expiry(std::string_view member) const;
    bool needs_lock() const;

    void decide(Time now);
    void decide_leader(const std::string& name, Member& leader, Time now);
    void decide_former_leader(const std::string& name, Member& leader, Time now);
    void open(const std::string& name, Member& member, Time now);
    void hold(std::string reason, bool split = false);
    std::optional<Time> timeout_due() const;
    std::string reason_against_leader(const std::string& fact) const;
    std::string reason_without_patroni() const;
    std::string reason_without_leader() const;
    std::string find_primary_without_lock() const;

    const SelfReport* valid_report(const Member& member) const;
    bool is_key_newest(const Member& member) const;
    bool is_judged_by_port(const Member& leader) const;
    bool has_rival(std::string_view name) const;
    bool has_lock_expired(const Member& leader) const;
    bool may_close_sessions() const;
    static void close_sessions(Member& member);

    Options options_;
    Config config_;
    Source source_ = Source::store;
    std::optional<Lock> lock_;
    std::string last_leader_;
    std::optional<std::int64_t> last_timeline_;  ///< Of the lock, or of the last one.
    LockExpiry expiry_;  ///< Of the last leader's lock, while no DCS responds.
    UnseenFailover unseen_;
    std::uint64_t acquired_revision_ = 0;  ///< Of the lock when its holder acquired it.
    std::uint64_t newest_revision_ = 0;
    /// The last leader has neither the lock nor permission to remain primary since then.
    std::optional<Time> grace_started_at_;
    Time valid_from_before_release_{};        ///< The last leader's `evidence_valid_from`.
    std::optional<Time> switchover_ends_at_;  ///< Set by `early_hold`.
    Split split_ = Split::none;
    Time split_began_at_{};  ///< Only a later response shows that the last leader is still primary.
    Time opened_at_{};
    std::optional<Time> confirmation_due_;  ///< After a freeze.
    Time keys_valid_from_{};                ///< An earlier event may have waited during a freeze.
    bool any_member_responded_ = false;
    std::map<std::string, Member, std::less<>> members_;
    Route route_{{}, "the state of the cluster is not known yet"};
};

}  // namespace patroni::routing
