// Logins from the host of a member, with `psql` and the credentials of its Patroni.
#pragma once

#include "doctor/host_facts.hpp"
#include "doctor/host_shell.hpp"
#include "postgres/connection.hpp"

#include <patroni/status.hpp>

#include <string>
#include <vector>

namespace patroni::doctor {

/// Returns the directory of the Unix socket through which Patroni connects; empty if it uses TCP.
std::string socket_directory(const HostFacts& host);

/// Returns `postgresql.authentication.PURPOSE` with the keywords of libpq.
postgres::Parameters configured_login(const MemberConfig& config, const std::string& purpose);

// For the others, `host` must have a running postmaster.

/// Replaces the shell by a session of the superuser.
postgres::Query open_session(HostShell& shell, const HostFacts& host);

/// Logs in as Patroni does. Returns why its PostgreSQL refuses that; empty if it does not.
Read<std::string> test_own_login(HostShell& shell, const HostFacts& host);

/// Connects to the first ten databases as the superuser. Returns the errors, by database.
Read<HostShell::Facts> test_databases(HostShell& shell, const HostFacts& host);

/// Logs in to each target for replication, and to the first one for pg_rewind if it is used.
/// Returns the failures.
Read<std::vector<RefusedLogin>> test_logins(HostShell& shell, const HostFacts& host,
                                            const std::vector<const MemberHealth*>& targets,
                                            bool uses_rewind);

}  // namespace patroni::doctor
