#include "doctor/host_commands.hpp"

#include "base/text.hpp"
#include "doctor/host_logins.hpp"

namespace patroni::doctor {
namespace {

std::string as_root(const HostFacts& host, const std::string& command) {
    const Accounts* accounts = host.accounts.whole();
    if (accounts == nullptr) {
        return {};
    }
    if (accounts->login == "root") {
        return command;
    }
    return accounts->has_sudo ? "sudo " + command : "";
}

/// The programs of PostgreSQL refuse root.
std::string as_owner(const HostFacts& host, const std::string& command) {
    const Accounts* accounts = host.accounts.whole();
    if (accounts == nullptr || accounts->owner.empty()) {
        return {};
    }
    if (accounts->login == accounts->owner) {
        return command;
    }
    const std::string owner = shell_word(accounts->owner);
    if (accounts->login == "root") {
        return "runuser -u " + owner + " -- " + command;
    }
    // With --sudo-user, the account may have the right for nothing but that shell.
    if (accounts->shell == accounts->owner) {
        return "sudo -u " + owner + " /bin/sh -c " + shell_word(command);
    }
    return accounts->has_sudo ? "sudo -u " + owner + " " + command : "";
}

/// Debian does not have the programs on the PATH. A relative path works only in one directory.
std::string postgres_command(const HostFacts& host, const char* program,
                             const std::string& arguments) {
    const std::string directory = host.program_directory();
    if (!directory.starts_with('/')) {
        return {};
    }
    return as_owner(host, shell_word(directory + "/" + program) + " " + arguments);
}

std::string absolute_data_directory(const HostFacts& host) {
    const std::string data =
        host.config.seen() != nullptr ? host.config.seen()->data_directory() : "";
    return data.starts_with('/') ? shell_word(data) : "";
}

}  // namespace

std::string patroni_command(const HostFacts& host, std::string_view action) {
    const Unit* unit = host.unit();
    if (unit == nullptr || unit->file_state == "masked" ||
        (action == "reload" && !unit->can_reload)) {
        return {};
    }
    return as_root(host, "systemctl " + std::string(action) + " " + shell_word(unit->name));
}

std::string journal_command(const HostFacts& host) {
    const Unit* unit = host.unit();
    return unit != nullptr ? as_root(host, "journalctl -n 100 -u " + shell_word(unit->name)) : "";
}

std::string disable_rival_command(const HostFacts& host) {
    const HostSystem* system = host.system.seen();
    if (system == nullptr || system->rival_unit.empty()) {
        return {};
    }
    return as_root(host, "systemctl disable " + shell_word(system->rival_unit));
}

std::string pg_ctl_command(const HostFacts& host, std::string_view action) {
    const std::string data = absolute_data_directory(host);
    return data.empty() ? ""
                        : postgres_command(host, "pg_ctl", std::string(action) + " -D " + data);
}

std::string chmod_command(const HostFacts& host) {
    const std::string data = absolute_data_directory(host);
    return data.empty() ? "" : as_owner(host, "chmod 700 " + data);
}

std::string psql_command(const HostFacts& host, const std::string& statement) {
    const std::string socket = socket_directory(host);
    if (host.running() == nullptr || socket.empty()) {
        return {};
    }
    const std::string user = host.user("superuser");
    return postgres_command(host, "psql",
                            "-h " + shell_word(socket) + " -p " + shell_word(host.running()->port) +
                                (user.empty() ? "" : " -U " + shell_word(user)) +
                                " -d postgres -c '" + statement + "'");
}

}  // namespace patroni::doctor
