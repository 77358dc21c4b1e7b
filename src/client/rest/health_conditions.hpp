#pragma once

#include <patroni/types/health_explanation.hpp>
#include <patroni/types/version.hpp>

#include <optional>
#include <string>
#include <vector>

namespace patroni::rest {

/// The conditions of Patroni's health checks, evaluated with the facts about one member. Each
/// result is true, false or unknown, with its evidence. The facts must outlive this object.
class HealthConditions {
public:
    HealthConditions(const HealthFacts& facts, Version version);

    const Version& version() const noexcept { return version_; }

    /// Since 2.0.0 a leader that lost its DCS keeps the lock for a ttl.
    HealthCondition holds_lock() const;
    HealthCondition is_standby_cluster(bool wanted) const;
    HealthCondition runs() const;
    HealthCondition has_role(std::vector<Role> roles, std::string what) const;
    HealthCondition can_read_dcs() const;
    HealthCondition is_balanced() const;
    HealthCondition is_synchronous() const;
    HealthCondition counts_for_quorum() const;
    /// For `/async`.
    HealthCondition is_asynchronous() const;
    HealthCondition streams() const;
    HealthCondition has_replication_state(const std::string& wanted) const;
    /// `by_received`: use the receive lag instead of the replay lag.
    HealthCondition is_within_lag(std::int64_t limit, bool by_received) const;
    /// Required by `/readiness` since 4.1.0.
    HealthCondition has_leader_position() const;
    HealthCondition has_tag(const std::string& name, const std::string& value) const;
    /// Checked by `/liveness` since 2.1.5.
    HealthCondition ha_loop_runs() const;

    /// True while paused and without the DCS, since 1.5.1: the member then uses the role of its
    /// PostgreSQL.
    bool uses_own_role() const;
    /// The default limit of `/readiness`: `maximum_lag_on_failover`.
    std::int64_t failover_lag() const;

private:
    std::string own_name() const;
    const PublishedMember* own_row() const;
    std::optional<bool> is_in_set(Role role, bool flag, const Version& flag_since) const;
    std::optional<Lsn> leader_position() const;

    const HealthFacts& facts_;
    Version version_;
};

}  // namespace patroni::rest
