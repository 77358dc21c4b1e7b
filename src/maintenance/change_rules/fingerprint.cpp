#include "change_rules/fingerprint.hpp"

#include "cluster_settings/setting_value.hpp"
#include "codec/document_values.hpp"
#include "codec/json.hpp"
#include "setting_checks/config_changes.hpp"
#include "transport/digest.hpp"

#include <boost/pfr/core.hpp>

#include <cstdint>
#include <type_traits>
#include <variant>

namespace patroni::change_rules {
namespace {

using codec::array_of;
using codec::or_null;

template <class T>
Value facts_of(const std::optional<T>& value);

Value facts_of(WallTime time) {
    return to_iso(time);
}

Value facts_of(std::chrono::seconds time) {
    return std::int64_t{time.count()};
}

/// The members of the plan count, however they were selected.
Value facts_of(const WhichMembers& /*which*/) {
    return {};
}

/// Where a setting was written matters only for messages.
Value facts_of(const decltype(ChangeConfig::places)& /*places*/) {
    return {};
}

/// A plan has them in its patch.
Value facts_of(const decltype(ChangeConfig::parameters)& /*parameters*/) {
    return {};
}

/// The other site is only checked, and an approval covers the warnings themselves.
Value facts_of(const Seeds& /*partner*/) {
    return {};
}

/// Takes every field of a struct, so that no new option can be forgotten.
template <class T>
Value facts_of(const T& value) {
    if constexpr (std::is_enum_v<T>) {
        return to_string(value);
    } else if constexpr (std::is_aggregate_v<T>) {
        Value fields = Value::array();
        boost::pfr::for_each_field(value,
                                   [&](const auto& field) { fields.push_back(facts_of(field)); });
        return fields;
    } else {
        return value;
    }
}

template <class T>
Value facts_of(const std::optional<T>& value) {
    return value ? facts_of(*value) : Value();
}

Value schedule_facts(const std::optional<ScheduledSwitchover>& switchover) {
    if (!switchover) {
        return {};
    }
    return Value::Array{switchover->at, or_null(switchover->from), or_null(switchover->to)};
}

/// Visits an Action, and adds what it affects. A new kind of action does not compile without that.
class ActionFacts {
public:
    explicit ActionFacts(const OperationPlan& plan) : plan_(plan) {}

    Value::Array operator()(Switchover action) const {
        action.leader.reset();  // It is only a condition. The real leader is a fact of the cluster.
        return {"switchover", facts_of(action)};
    }
    Value::Array operator()(ChangeConfig action) const {
        action.patch = changed_settings(action);
        return {"configure", facts_of(action)};
    }
    Value::Array operator()(const Failover& action) const { return {"failover", facts_of(action)}; }
    Value::Array operator()(const CancelScheduledSwitchover& action) const {
        return {"cancel switchover", facts_of(action),
                schedule_facts(plan_.seen.waiting_switchover)};
    }
    Value::Array operator()(RestartMembers action) const {
        action.restarts_any = false;  // It only selects the member.
        return {"restart", facts_of(action), members()};
    }
    Value::Array operator()(const CancelRestarts& action) const {
        return {"cancel restarts", facts_of(action), members()};
    }
    Value::Array operator()(const ReinitializeMembers& action) const {
        return {"reinitialize", facts_of(action), members()};
    }
    Value::Array operator()(const ReloadMembers& action) const {
        return {"reload", facts_of(action), members()};
    }
    Value::Array operator()(const SetPause& action) const { return {"pause", facts_of(action)}; }
    Value::Array operator()(const DemoteCluster& action) const {
        return {"demote", facts_of(action), present_source()};
    }
    Value::Array operator()(const PromoteCluster& action) const {
        return {"promote", facts_of(action), present_source()};
    }
    Value::Array operator()(RemoveCluster action) const {
        action.waits_for_expiry = false;  // That wait precedes the plan.
        const Value keys = array_of(plan_.seen.keys, [](const auto& key) { return key.first; });
        const Value objects = array_of(plan_.seen.objects.value_or(std::vector<std::string>()));
        return {"remove", facts_of(action), keys, objects};
    }

private:
    Value members() const {
        return array_of(plan_.requests, [](const PlannedRequest& one) { return one.member; });
    }

    Value present_source() const {
        const Value* source = plan_.seen.config.find("standby_cluster");
        return source != nullptr ? *source : Value();
    }

    Value changed_settings(const ChangeConfig& action) const {
        const Value before = plan_.seen.config.is_null() ? Value::object() : plan_.seen.config;
        Value after = action.replaces ? Value::object() : before;
        if (action.patch.if_object() != nullptr) {
            cluster_settings::patch_config(after, action.patch);
        }
        return array_of(setting_checks::config_changes(before, after),
                        [](const setting_checks::ConfigChange& change) {
                            return Value(Value::Array{change.setting, change.before, change.now});
                        });
    }

    const OperationPlan& plan_;
};

}  // namespace

Value cluster_facts(const OperationPlan& plan) {
    const Cluster& seen = plan.seen;
    return Value::Array{plan.scope,
                        or_null(plan.group),
                        or_null(seen.initialize),
                        or_null(seen.leader),
                        seen.paused.value_or(false),
                        seen.standby_cluster,
                        schedule_facts(seen.scheduled_switchover)};
}

Value action_facts(const OperationPlan& plan) {
    return std::visit(ActionFacts(plan), plan.action);
}

std::string fingerprint(const Value& facts) {
    constexpr std::size_t k_digits = 16;
    const auto digest = transport::sha256(codec::to_json(facts));
    if (!digest) {
        throw Failure(Error{.kind = ErrorKind::internal,
                            .message = "cannot identify the plan, because OpenSSL has no SHA-256. "
                                       "Check its configuration"});
    }
    return digest->substr(0, k_digits);
}

}  // namespace patroni::change_rules
