#include "client_config/configured_login.hpp"

#include "cluster_settings/setting_value.hpp"

#include <array>
#include <string_view>
#include <utility>

namespace patroni::config {

ConfiguredLogin configured_login(const Configuration& configuration, const std::string& purpose) {
    constexpr std::array k_keywords = {"user",    "password", "sslmode",     "sslrootcert",
                                       "sslcert", "sslkey",   "sslpassword", "channel_binding"};
    const auto text_at = [&](const std::string& key) {
        const Value* value = configuration.find(key);
        return value != nullptr && !value->is_null() && !value->is_container()
                   ? settings::scalar_text(*value)
                   : std::string();
    };
    const std::string section = "postgresql.authentication." + purpose + ".";
    ConfiguredLogin login{.scope = text_at("scope")};
    for (const std::string_view keyword : k_keywords) {
        std::string value =
            text_at(section + std::string(keyword == "user" ? "username" : keyword));
        if (!value.empty()) {
            login.parameters.emplace_back(keyword, Secret(std::move(value)));
        }
    }
    return login;
}

ConfiguredLogin superuser_for(const Settings& settings, const Seeds& source) {
    if (settings.store && is_store(source.kind) &&
        (settings.store->is_replaced || settings.store->seeds.name_space != source.name_space)) {
        return {};
    }
    return configured_login(settings.configuration, "superuser");
}

}  // namespace patroni::config
