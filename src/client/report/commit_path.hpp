#pragma once

#include "cluster_settings/standby_names.hpp"

#include <patroni/status.hpp>
#include <patroni/types/cluster.hpp>
#include <patroni/types/value.hpp>

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace patroni::report {

/// Who confirms the commits of a primary. Problems, waits and the checks of changes only read it.
/// tests/servers/write_checks compares it with real commits.
class CommitPath {
public:
    enum class State { open, unknown, blocked };

    /// Who selects the synchronous standbys.
    enum class Mode {
        asynchronous,
        named,        ///< The user, in `synchronous_standby_names`.
        synchronous,  ///< Patroni. Without a standby, it lets commits continue.
        strict,       ///< Patroni. Without a standby, commits wait.
    };

    enum class Condition { working, stalled, unknown, absent };

    struct Standby {
        std::string name;
        Condition condition = Condition::unknown;
        bool is_chosen = false;   ///< Patroni has named it in the DCS, so it can be promoted.
        bool seems_down = false;  ///< It is `unknown`, and its PostgreSQL shows no sign of life.
    };

    /// Commits need no standby.
    CommitPath() = default;
    /// From the responses of the members.
    CommitPath(const ClusterStatus& cluster, const Value& config);
    /// From the DCS alone. For "what if", each member counts as running.
    CommitPath(const Cluster& published, const Value& config);

    Mode mode() const noexcept { return mode_; }
    bool is_synchronous_mode() const noexcept {
        return mode_ == Mode::synchronous || mode_ == Mode::strict;
    }
    /// True if Patroni does not let commits continue when the standbys are gone.
    bool can_stay_blocked() const noexcept { return required_.needed > 0; }

    /// The number of confirmations that a commit is known to need.
    std::size_t needed() const noexcept { return needed_; }
    const std::vector<Standby>& standbys() const noexcept { return standbys_; }
    std::size_t count(Condition condition) const;
    /// The standbys that are not absent.
    std::size_t connected() const { return standbys_.size() - count(Condition::absent); }
    /// nullptr if there is none.
    const Standby* first(Condition condition) const;

    State state() const;
    bool is_open() const { return state() == State::open; }
    bool is_blocked() const { return state() == State::blocked; }
    /// True if strict mode waits for a first standby, and not for a stalled one.
    bool is_blocked_by_strict_mode() const;
    /// In the state `unknown`: a standby that commits need, and that seems to be down; or nullptr.
    const Standby* lost_standby() const;

    // "What if". The result is the lasting state, after Patroni has reacted.

    CommitPath without(const std::function<bool(const std::string& member)>& is_missing) const;
    CommitPath with_primary(std::string member) const;

    // Evidence from outside of one status.

    /// A real commit was confirmed, or has waited. That takes precedence over the standbys.
    CommitPath with_observed(State state) const;
    /// While the DCS is down: its last `sync` key had no standby, so none can be awaited unseen.
    CommitPath with_empty_sync_key() const;

private:
    /// A member as a possible standby.
    struct Replica {
        std::string name;
        Condition condition = Condition::working;  ///< If it had to follow a primary.
        bool is_accepted = false;                  ///< It counts for `required_`.
        bool is_connected = false;                 ///< It streams from the present primary.
        bool is_delayed = false;
        std::string upstream = {};  ///< The existing member in its `replicatefrom` tag.
        std::string site = {};
    };

    void read_config(const Value& config, std::string_view patroni_version);
    Replica& add_replica(const std::string& name, const std::string& name_in_patroni,
                         const Value& tags);
    void observe_named(const ClusterStatus& cluster, const MemberHealth& primary,
                       const Value& config);
    void observe_chosen(const ClusterStatus& cluster, const MemberHealth& primary,
                        const Value& config);
    Condition lasting_condition(const Replica& replica) const;
    void settle();

    Mode mode_ = Mode::asynchronous;
    cluster_settings::StandbyNames required_;  ///< What commits need whatever Patroni does.
    bool accepts_nosync_ = true;               ///< A replica with that tag can confirm commits.
    Value cross_site_;  ///< In strict mode: `synchronous_cross_site`, or null.
    std::string present_primary_;
    std::string primary_;
    std::vector<Replica> replicas_;
    std::vector<Standby> without_patroni_;  ///< Such as pg_receivewal.

    std::vector<Standby> standbys_;
    std::size_t needed_ = 0;
    /// Higher than `needed_` while it is unknown whether Patroni has replaced an absent standby.
    std::size_t needed_at_most_ = 0;
    std::optional<State> observed_;
};

/// The one that the analysis has found.
const CommitPath& commit_path(const ClusterStatus& cluster);
/// The same for another dynamic configuration, unless that is null.
CommitPath commit_path(const ClusterStatus& cluster, const Value& config);
/// Also sets `SyncSummary::may_block_commits`.
void set_commit_path(ClusterStatus& cluster, CommitPath path);

}  // namespace patroni::report
