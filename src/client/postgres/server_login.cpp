#include "postgres/server_login.hpp"

#include "base/cluster_name.hpp"

#include <algorithm>

namespace patroni::postgres {

bool ServerLogin::is_possible() const {
    return !parameters.empty() || has_libpq_user(environment);
}

ServerLogin choose_login(const SqlOptions& own, const config::Environment& environment,
                         const ConfiguredLogin& superuser, const std::string& cluster) {
    ServerLogin login{.environment = environment};
    if (!own.user.empty()) {
        login.parameters.emplace_back("user", own.user);
    }
    if (!own.password.empty()) {
        login.parameters.emplace_back("password", own.password.reveal());
    }
    // The groups of Citus share their logins.
    const bool belongs = !cluster.empty() && superuser.scope == ClusterName::parse(cluster).scope;
    if (!login.is_possible() && belongs) {
        login.parameters = parameters_of(superuser);
        login.is_configured = login.is_possible();
    }
    return login;
}

bool has_libpq_user(const config::Environment& environment) {
    return environment.set("PGUSER") || environment.set("PGSERVICE");
}

Parameters parameters_of(const ConfiguredLogin& login) {
    Parameters parameters;
    for (const auto& [keyword, value] : login.parameters) {
        parameters.emplace_back(keyword, value.reveal());
    }
    return parameters;
}

std::string password_in(const Parameters& login) {
    const auto found = std::ranges::find(login, "password", &Parameters::value_type::first);
    return found != login.end() ? found->second : std::string();
}

}  // namespace patroni::postgres
