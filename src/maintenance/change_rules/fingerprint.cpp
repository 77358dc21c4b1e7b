#include "change_rules/fingerprint.hpp"

#include "cluster_settings/setting_value.hpp"
#include "codec/document_values.hpp"
#include "codec/json.hpp"
#include "setting_checks/config_changes.hpp"
#include "transport/digest.hpp"

#include <cstdint>
#include <variant>

namespace patroni::change {
namespace {

using codec::array_of;
using codec::or_null;

Value facts_of(const std::optional<ScheduledSwitchover>& switchover) {
    if (!switchover) {
        return {};
    }
    return Value::Array{switchover->at, or_null(switchover->from), or_null(switchover->to)};
}

Value facts_of(const Restart& restart) {
    const Value role = restart.role ? Value(to_string(*restart.role)) : Value();
    const Value timeout = restart.timeout ? Value(std::int64_t{restart.timeout->count()}) : Value();
    return Value::Array{or_null(restart.schedule), role, or_null(restart.postgres_version),
                        restart.only_if_pending, timeout};
}

/// Visits an Action. A new kind of action does not compile without its facts.
class ActionFacts {
public:
    explicit ActionFacts(const OperationPlan& plan) : plan_(plan) {}

    /// The expected leader is only a condition. The real one is a fact of the cluster.
    Value::Array operator()(const SwitchLeader& action) const {
        return {"switchover", or_null(action.candidate), or_null(action.at),
                action.accept_data_loss};
    }
    Value::Array operator()(const FailOver& action) const {
        return {"failover", action.candidate, action.accept_asynchronous, action.accept_data_loss,
                action.requires_catch_up};
    }
    Value::Array operator()(const CancelScheduledSwitchover& /*action*/) const {
        return {"cancel switchover", facts_of(plan_.seen.waiting_switchover)};
    }
    Value::Array operator()(const RestartMembers& action) const {
        return {"restart", members(), facts_of(action.how)};
    }
    Value::Array operator()(const CancelRestarts& /*action*/) const {
        return {"cancel restarts", members()};
    }
    Value::Array operator()(const ReinitializeMembers& action) const {
        return {"reinitialize", members(), action.how.force, action.how.from_leader,
                action.accept_data_loss};
    }
    Value::Array operator()(const ReloadMembers& /*action*/) const { return {"reload", members()}; }
    Value::Array operator()(const SetPause& action) const {
        return {"pause", action.on, action.accept_data_loss};
    }
    Value::Array operator()(const ChangeConfig& action) const {
        return {"configure", changed_settings(action), action.replaces, action.anyway};
    }
    Value::Array operator()(const DemoteCluster& action) const {
        const StandbySource& source = action.source;
        return {"demote",
                present_source(),
                or_null(source.host),
                or_null(source.port),
                or_null(source.restore_command),
                or_null(source.primary_slot_name)};
    }
    Value::Array operator()(const PromoteCluster& /*action*/) const {
        return {"promote", present_source()};
    }
    Value::Array operator()(const RemoveCluster& action) const {
        const Value keys = array_of(plan_.seen.keys, [](const auto& key) { return key.first; });
        const Value objects = array_of(plan_.seen.objects.value_or(std::vector<std::string>()));
        return {"remove", keys, objects, action.anyway};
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
            settings::patch_config(after, action.patch);
        }
        return array_of(settings::config_changes(before, after),
                        [](const settings::ConfigChange& change) {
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
                        facts_of(seen.scheduled_switchover)};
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

}  // namespace patroni::change
