#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/document_values.hpp"
#include "codec/documents.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"

namespace patroni::codec {

Value config_document(const Value& config) {
    const auto number = [&](std::string_view name) {
        return cluster_settings::number_in_effect(config, name);
    };
    const Value configured = object_field(object_field(config, "postgresql"), "parameters");
    Value parameters = Value::object();
    if (const auto* all = configured.if_object()) {
        for (const auto& [name, value] : *all) {
            if (!value.is_null()) {
                parameters.set(name, plain_text(value));
            }
        }
    }
    std::string_view mode = "off";
    if (cluster_settings::is_synchronous(config)) {
        mode = cluster_settings::is_quorum_mode(config) ? "quorum" : "on";
    }
    return Value::object(
        {{"format", "patroni.config/1"},
         {"ttl", number("ttl")},
         {"loop_wait", number("loop_wait")},
         {"retry_timeout", number("retry_timeout")},
         {"maximum_lag_on_failover", number("maximum_lag_on_failover")},
         {"paused", cluster_settings::is_truthy(config.find("pause"))},
         {"failsafe_mode", cluster_settings::is_truthy(config.find("failsafe_mode"))},
         {"synchronous_mode", mode},
         {"synchronous_mode_strict",
          cluster_settings::is_truthy(config.find("synchronous_mode_strict"))},
         {"parameters", std::move(parameters)},
         {"settings", config}});
}

Value history_document(const History& history) {
    const auto entry_value = [](const HistoryEntry& entry) {
        return Value::object({{"timeline", entry.timeline},
                              {"lsn", entry.lsn.text()},
                              {"reason", entry.reason},
                              {"timestamp", or_null(entry.timestamp)},
                              {"new_leader", or_null(entry.new_leader)},
                              {"new_leader_alias", or_null(entry.new_leader_alias)}});
    };
    return Value::object({{"format", "patroni.history/1"},
                          {"entries", array_of(history.entries, entry_value)},
                          {"unreadable", std::uint64_t{history.unreadable}}});
}

}  // namespace patroni::codec
