// What systemd knows about the Patroni of one member. A host can have several.
#pragma once

#include "doctor/host_facts.hpp"
#include "doctor/host_shell.hpp"

#include <string>

namespace patroni::doctor {

/// Finds the unit by the process of Patroni, or else by the file in its command line.
Read<Systemd> read_systemd(HostShell& shell, const MemberConfig& config);

/// Returns the unit whose journal has the output of this Patroni. It fails if there is none, or if
/// this user may not read the journal.
Read<std::string> find_journal(HostShell& shell, const HostFacts& host);

/// Returns the end of that journal without prefixes. A journal in memory begins at the boot; if it
/// lacks the last run of the unit, the lines in syslog are returned.
Read<LogText> read_journal(HostShell& shell, const HostFacts& host);

}  // namespace patroni::doctor
