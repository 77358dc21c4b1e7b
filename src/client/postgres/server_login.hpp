// Chooses the login to PostgreSQL for all checks.
#pragma once

#include "client_config/environment.hpp"
#include "postgres/connection.hpp"

#include <patroni/types/sql_options.hpp>

#include <chrono>
#include <optional>
#include <string>

namespace patroni::postgres {

struct ServerLogin {
    client_config::Environment environment = {};
    /// They replace libpq's variables.
    Parameters parameters = {};
    /// True for the superuser of Patroni's file. It may be admitted only on the server's own host.
    bool is_configured = false;
    std::optional<ConfiguredLogin::OwnServer> own_server = {};  ///< Only for that superuser.

    /// False if there is no login.
    bool is_possible() const;

    /// Logs in at `server`. If that fails for `own_server`, it logs in where Patroni does.
    /// `session` has further keywords of libpq. The default database is that of PGDATABASE, or
    /// else `postgres`.
    Result<Connection> connect(const HostPort& server, const Parameters& session,
                               std::chrono::milliseconds limit) const;
};

/// Returns the user's own login: that of `own`, or else that of libpq's variables. Without one, it
/// returns `superuser` if that belongs to `cluster`. A server of another cluster could
/// read its password.
ServerLogin choose_login(const SqlOptions& own, const client_config::Environment& environment,
                         const ConfiguredLogin& superuser = {}, const std::string& cluster = {});

/// True if the variables of libpq select a login.
bool has_libpq_user(const client_config::Environment& environment);

Parameters parameters_of(const ConfiguredLogin& login);

/// Empty if it has none.
std::string password_in(const Parameters& login);

}  // namespace patroni::postgres
