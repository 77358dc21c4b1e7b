#include "base/url_encoding.hpp"
#include "cluster_settings/setting_value.hpp"
#include "rest/health_conditions.hpp"
#include "rest/health_route.hpp"

#include <patroni/types/health_explanation.hpp>

#include <algorithm>
#include <utility>

namespace patroni {
namespace {

using rest::HealthConditions;
using rest::HealthRoute;

constexpr Version k_newest{5, 0, 0};

/// A check passes if all conditions of one alternative (`any_of`) and all common ones (`all_of`)
/// are true.
class Explainer {
public:
    Explainer(const HealthFacts& facts, Version version, std::string_view target)
        : conditions_(facts, version), check_(rest::route_health_check(target, version)) {
        if (check_.has_query) {
            query_ = parse_query(target);
        }
    }

    HealthExplanation explain() {
        result_.remarks = std::move(check_.remarks);
        read_limit();
        switch (check_.route) {
            case HealthRoute::nothing:
                result_.asks = "nothing that Patroni knows: always 503";
                return std::move(result_);
            case HealthRoute::liveness:
                result_.asks = "a running HA loop";
                add("member", {conditions_.ha_loop_runs()});
                return std::move(result_);
            case HealthRoute::readiness:
                readiness();
                return std::move(result_);
            default:
                health();
                filter_by_tags();
                return std::move(result_);
        }
    }

private:
    using Conditions = std::vector<HealthCondition>;

    bool since(Version version) const { return conditions_.version() >= version; }
    void add(std::string as, Conditions conditions) {
        result_.any_of.push_back({std::move(as), std::move(conditions)});
    }
    void remark(std::string text) { result_.remarks.push_back(std::move(text)); }

    /// Patroni silently ignores an invalid lag.
    void read_limit() {
        const auto text = find_parameter(query_, "lag");
        if (!text) {
            return;
        }
        limit_ = cluster_settings::parse_int(*text, "B");
        const bool is_readiness = check_.route == HealthRoute::readiness;
        if (is_readiness && !since({4, 1, 0})) {
            remark("/readiness ignores the lag parameter before Patroni 4.1");
        } else if (!limit_) {
            remark("lag=" + *text + " is not a valid size for Patroni: " +
                   (is_readiness ? "the default is used" : "there is no limit") +
                   ". Use plain bytes, or B, kB, MB, GB, TB");
        }
    }

    void health() {
        switch (check_.route) {
            case HealthRoute::primary:
                result_.asks =
                    "the holder of the leader lock, except in a standby cluster; the state of "
                    "PostgreSQL is ignored";
                add_primary();
                break;
            case HealthRoute::leader:
                result_.asks = "the holder of the leader lock; the state of PostgreSQL is ignored";
                add_leader();
                break;
            case HealthRoute::standby_leader:
                result_.asks = "the holder of the leader lock of a standby cluster";
                add_standby_leader();
                break;
            case HealthRoute::replica:
                result_.asks = "a running replica that takes part in load balancing";
                add("replica", replica());
                break;
            case HealthRoute::read_only:
                result_.asks = "a leader, or a running replica that takes part in load balancing";
                add_leaders();
                add("replica", replica());
                break;
            case HealthRoute::health:
                result_.asks = "a running PostgreSQL";
                add("any role", {conditions_.runs()});
                break;
            default:
                sets();
                break;
        }
    }

    /// These need the DCS, even on a leader.
    void sets() {
        switch (check_.route) {
            case HealthRoute::sync:
                result_.asks = "a replica that is a synchronous standby";
                add("synchronous standby", is_in_set(conditions_.is_synchronous()));
                break;
            case HealthRoute::quorum:
                result_.asks = "a replica that counts for the quorum";
                add("quorum standby", is_in_set(conditions_.counts_for_quorum()));
                break;
            case HealthRoute::async:
                result_.asks = "a replica that is not synchronous";
                add("asynchronous replica", is_in_set(conditions_.is_asynchronous()));
                break;
            case HealthRoute::read_only_sync:
                result_.asks = "a leader, or a replica that is a synchronous standby";
                add_leaders();
                add("synchronous standby", is_in_set(conditions_.is_synchronous()));
                break;
            default:
                result_.asks = "a leader, or a replica that counts for the quorum";
                add_leaders();
                add("quorum standby", is_in_set(conditions_.counts_for_quorum()));
                break;
        }
        result_.all_of.push_back(conditions_.can_read_dcs());
    }

    /// Until 4.0 a replica is ready at any lag.
    void readiness() {
        add("leader", {conditions_.holds_lock()});
        if (!since({4, 1, 0})) {
            result_.asks = "the holder of the leader lock, or a member whose PostgreSQL is running";
            add("member", {conditions_.runs(), conditions_.can_read_dcs()});
            return;
        }
        result_.asks = "the holder of the leader lock, or a streaming standby within the lag limit";
        const auto mode = find_parameter(query_, "mode");
        const bool by_received = mode == "write";
        if (mode && !by_received && mode != "apply") {
            remark("mode=" + *mode + " is neither apply nor write: apply is used");
        }
        add("standby",
            {conditions_.runs(), conditions_.streams(), conditions_.has_leader_position(),
             conditions_.is_within_lag(limit_.value_or(conditions_.failover_lag()), by_received)});
    }

    Conditions replica() {
        Conditions conditions = {conditions_.has_role({Role::replica}, "its role is replica")};
        if (since({1, 6, 1})) {
            conditions.push_back(conditions_.runs());
        } else {
            remark(
                "Patroni before 1.6.1 does not check whether PostgreSQL is running on the replica");
        }
        conditions.push_back(conditions_.is_balanced());
        if (limit_) {
            conditions.push_back(conditions_.is_within_lag(*limit_, false));
        }
        const std::string state = find_parameter(query_, "replication_state").value_or("");
        if (!state.empty() && since({5, 0, 0})) {
            conditions.push_back(conditions_.has_replication_state(state));
        }
        return conditions;
    }

    Conditions is_in_set(HealthCondition membership) {
        Conditions conditions = replica();
        conditions.insert(conditions.begin(), std::move(membership));
        return conditions;
    }

    /// The state of PostgreSQL does not matter.
    void add_primary() {
        if (conditions_.uses_own_role()) {
            remark("while paused and without its DCS, the member uses its own role");
            add("primary", {conditions_.has_role({Role::primary}, "its role is primary")});
        } else {
            add("primary", {conditions_.holds_lock(), conditions_.is_standby_cluster(false)});
        }
    }

    void add_leader() {
        if (conditions_.uses_own_role()) {
            remark("while paused and without its DCS, the member uses its own role");
            add("leader", {conditions_.has_role({Role::primary, Role::standby_leader},
                                                "its role is primary or standby_leader")});
        } else {
            add("leader", {conditions_.holds_lock()});
        }
    }

    /// Before 2.0.0 this check passed in any cluster.
    void add_standby_leader() {
        if (!since({2, 0, 0})) {
            return add_leader();
        }
        if (conditions_.uses_own_role()) {
            remark("while paused and without its DCS, the member uses its own role");
            add("standby leader",
                {conditions_.has_role({Role::standby_leader}, "its role is standby_leader")});
        } else {
            add("standby leader",
                {conditions_.holds_lock(), conditions_.is_standby_cluster(true),
                 conditions_.has_role({Role::replica, Role::standby_leader}, "it is in recovery")});
        }
    }

    void add_leaders() {
        if (!since({2, 0, 0})) {
            return add_leader();
        }
        add_primary();
        // Both can add the same remark.
        const auto remarks = result_.remarks.size();
        add_standby_leader();
        result_.remarks.resize(remarks);
    }

    /// Patroni silently ignores parameters that a check does not have. `tag_` parameters exist
    /// since 2.1.0.
    void filter_by_tags() {
        const bool of_leaders = check_.route == HealthRoute::primary ||
                                check_.route == HealthRoute::leader ||
                                check_.route == HealthRoute::standby_leader;
        for (const auto& [name, value] : query_) {
            if (name.starts_with("tag_")) {
                if (of_leaders || !since({2, 1, 0})) {
                    remark(name + (of_leaders ? " is ignored by leader checks"
                                              : " is ignored before Patroni 2.1"));
                } else {
                    result_.all_of.push_back(conditions_.has_tag(name.substr(4), value));
                }
            } else if (name == "replication_state") {
                if (!since({5, 0, 0})) {
                    remark(name + " is ignored before Patroni 5.0");
                } else if (of_leaders || check_.route == HealthRoute::health) {
                    remark(name + " is ignored by this check");
                }
            } else if (name != "lag") {
                remark(name + " is not a health check parameter in any release up to 5.0");
            }
        }
        if (limit_ && (of_leaders || check_.route == HealthRoute::health)) {
            remark("lag is ignored by this check");
        }
    }

    HealthConditions conditions_;
    rest::RoutedCheck check_;
    Query query_;
    std::optional<std::int64_t> limit_;
    HealthExplanation result_;
};

}  // namespace

std::optional<HealthExplanation> explain_health_check(std::string_view target,
                                                      const HealthFacts& facts) {
    const Version version = facts.status.version.value_or(k_newest);
    if (rest::is_api_call(target, version)) {
        return std::nullopt;
    }
    auto explanation = Explainer(facts, version, target).explain();
    if (!facts.status.version) {
        explanation.remarks.push_back("the member does not report its version: 5.0 is assumed");
    }
    return explanation;
}

}  // namespace patroni
