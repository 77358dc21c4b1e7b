#include "setting_checks/role_settings.hpp"

#include "cluster_settings/dynamic_config.hpp"
#include "setting_checks/config_changes.hpp"

#include <utility>

namespace patroni::setting_checks {
namespace {

constexpr std::array<std::string_view, 4> k_sections_with_roles{"parameters", "pg_hba", "pg_ident",
                                                                "pg_hosts"};

Value merged_parameters(const Value* general, const Value& of_role) {
    Value merged =
        general != nullptr && general->if_object() != nullptr ? *general : Value::object();
    if (const auto* parameters = of_role.if_object()) {
        for (const auto& [name, value] : *parameters) {
            if (!is_same_for_all_roles(std::string(k_parameters) + name)) {
                merged.set(name, value);
            }
        }
    }
    return merged;
}

}  // namespace

std::string section_for_role(std::string_view section, Role role) {
    return std::string(section) + "_" + std::string(to_string(role));
}

std::optional<std::string> name_for_all_roles(std::string_view name) {
    for (const std::string_view section : k_sections_with_roles) {
        const std::string general = "postgresql." + std::string(section);
        for (const Role role : k_roles) {
            const std::string own = section_for_role(general, role);
            if (name == own || name.starts_with(own + ".")) {
                return general + std::string(name.substr(own.size()));
            }
        }
    }
    return std::nullopt;
}

bool is_same_for_all_roles(std::string_view name) {
    const auto* known = cluster_settings::find_dynamic_setting(name);
    return name.starts_with(k_parameters) && known != nullptr &&
           known->reading != cluster_settings::Reading::text;
}

Value config_for_role(Value config, Role role) {
    const Value* stored = config.find("postgresql");
    if (stored == nullptr) {
        return config;
    }
    Value postgresql = *stored;
    for (const std::string_view section : k_sections_with_roles) {
        if (const Value* own = stored->find(section_for_role(section, role))) {
            postgresql.set(
                std::string(section),
                section == "parameters" ? merged_parameters(stored->find(section), *own) : *own);
        }
    }
    config.set("postgresql", std::move(postgresql));
    return config;
}

}  // namespace patroni::setting_checks
