#include "postgres/server_login.hpp"

#include "base/clock.hpp"
#include "base/cluster_name.hpp"
#include "base/host.hpp"

#include <algorithm>

namespace patroni::postgres {

bool ServerLogin::is_possible() const {
    return !parameters.empty() || has_libpq_user(environment);
}

Result<Connection> ServerLogin::connect(const HostPort& server, const Parameters& session,
                                        std::chrono::milliseconds limit) const {
    const auto open = [&](const HostPort& address, std::chrono::milliseconds time) {
        Parameters all = parameters_of(address);
        all.insert(all.end(), parameters.begin(), parameters.end());
        if (!environment.set("PGDATABASE")) {
            all.emplace_back("dbname", "postgres");
        }
        all.insert(all.end(), session.begin(), session.end());
        return Connection::open_warily(std::move(all), time);
    };
    const auto end = steady_now() + limit;
    // The published address comes first, because only it is certain to be that of the member.
    auto connection = open(server, limit);
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(end - steady_now());
    if (connection && !connection->is_open() && left.count() > 0 && own_server &&
        has_same_name(server, own_server->published)) {
        return open(own_server->local, left);
    }
    return connection;
}

ServerLogin choose_login(const SqlOptions& own, const client_config::Environment& environment,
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
        login.own_server = superuser.own_server;
        login.is_configured = login.is_possible();
    }
    return login;
}

bool has_libpq_user(const client_config::Environment& environment) {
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
