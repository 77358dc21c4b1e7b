#pragma once

#include <patroni/types/secret.hpp>
#include <patroni/types/url.hpp>

#include <chrono>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace [[gnu::visibility("default")]] patroni {

/// Lets `Client::status` log in to each primary, to see faults that Patroni does not report. It
/// needs libpq at run time, and PostgreSQL 10 or later. The client logs in again every few seconds.
/// docs/operations/write-checks.md describes the checks.
///
///     patroni::Client client{"etcd3://10.0.0.1", {.sql = {.logs_in = true, .user = "monitor"}}};
struct SqlOptions {
    bool logs_in = false;  ///< Variables such as PGUSER imply it only in `run_doctor`.
    /// Also commits an empty transaction. That needs no table and no grant. Implies
    /// `logs_in`.
    bool tests_writes = false;
    std::string user = {};      ///< Empty: as for psql, for example from PGUSER.
    Secret password = {};       ///< Empty: as for psql, for example from `~/.pgpass`.
    std::string database = {};  ///< Empty: from PGDATABASE or PGSERVICE, or else `postgres`.
    /// It is added to the timeout of `status`. Blocked commits need 3 s to be found.
    std::chrono::milliseconds timeout{5000};

    /// True if either option is set.
    bool is_enabled() const noexcept { return logs_in || tests_writes; }
};

/// A login to PostgreSQL from Patroni's own configuration; see `PatroniFile::superuser`.
struct ConfiguredLogin {
    std::string scope = {};  ///< Only the members of this cluster get it.
    /// With the keywords of libpq, such as "user", "password" and "sslmode". Empty: there is none.
    std::vector<std::pair<std::string, Secret>> parameters = {};

    /// The two addresses of a PostgreSQL.
    struct OwnServer {
        HostPort published;  ///< The address that the member publishes.
        HostPort local;  ///< Where its Patroni logs in. The host can be the directory of a socket.
    };
    /// Set if the PostgreSQL of the file's member is running on this host.
    std::optional<OwnServer> own_server = {};
};

}  // namespace patroni
