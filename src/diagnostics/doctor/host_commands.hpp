// Commands for the host of a member, which work as printed for the account that has logged in.
// Each result is empty if the unit, the path or the user is unknown. The advice then has only
// words.
#pragma once

#include "doctor/host_facts.hpp"

#include <string>
#include <string_view>

namespace patroni::doctor {

/// Returns "sudo systemctl start patroni@15-main" for "start".
std::string patroni_command(const HostFacts& host, std::string_view action);
/// Returns a command that shows the end of the output of Patroni.
std::string journal_command(const HostFacts& host);
/// Returns a command that keeps systemd from starting PostgreSQL beside Patroni.
std::string disable_rival_command(const HostFacts& host);

/// Returns "sudo -u postgres /usr/lib/postgresql/15/bin/pg_ctl reload -D ..." for "reload".
std::string pg_ctl_command(const HostFacts& host, std::string_view action);
/// Returns a command that makes the data directory private.
std::string chmod_command(const HostFacts& host);
/// Returns psql with the login of Patroni, if that uses a Unix socket. `statement` must contain
/// neither text of a server nor a quote.
std::string psql_command(const HostFacts& host, const std::string& statement);

}  // namespace patroni::doctor
