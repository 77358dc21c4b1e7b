#include "base/text.hpp"
#include "doctor/host_reader.hpp"
#include "doctor/log_errors.hpp"
#include "doctor/log_evidence.hpp"

namespace patroni::doctor {
namespace {

/// Passes the directories as Patroni does when it starts PostgreSQL.
HostShell::Output show(HostShell& shell, const HostFacts& host, const char* parameter) {
    if (host.programs.empty() || host.lacks_programs || host.data_version.empty()) {
        return {};
    }
    return shell.run(
        R"($as_owner "$1/postgres" -C "$2" -D "$3" --config-file="$4/postgresql.conf")",
        {host.programs, parameter, host.data_directory, host.config_directory});
}

bool exists(HostShell& shell, const std::string& file) {
    return shell.run(R"(test -e "$1")", {file}).status != "1";
}

/// The usual directory of server libraries has that of PL/pgSQL. Only plain names in it are
/// checked.
void check_libraries(HostShell& shell, const HostFacts& host, StartCheck& check) {
    const std::string libraries = host.programs + "/../lib/";
    if (!exists(shell, libraries + "plpgsql.so") ||
        contains(read_parameter(shell, host, "dynamic_library_path"), "/")) {
        return;
    }
    const std::string setting = read_parameter(shell, host, "shared_preload_libraries");
    for (const std::string_view part : split(setting, ',')) {
        const std::string name(trim(part));
        if (!name.empty() && name.find_first_of("/$\"") == std::string::npos &&
            !exists(shell, libraries + name + ".so")) {
            check.missing_libraries.push_back(name);
        } else {
            check.other_libraries += (check.other_libraries.empty() ? "" : ",") + name;
        }
    }
}

std::uint64_t number_in(const HostShell::Output& output) {
    return parse_integer<std::uint64_t>(trim(output.text)).value_or(0);
}

}  // namespace

std::string read_parameter(HostShell& shell, const HostFacts& host, const char* name) {
    const HostShell::Output output = show(shell, host, name);
    // Warnings come before the value.
    const std::string_view lines = std::string_view(output.text).substr(0, output.text.rfind('\n'));
    return std::string(output.status == "0" ? split(lines, '\n').back() : "");
}

StartCheck check_start(HostShell& shell, const HostFacts& host) {
    constexpr std::uint64_t k_block_size = 8192;
    const HostShell::Output buffers = show(shell, host, "shared_buffers");
    StartCheck check{.errors = find_errors(buffers.text),
                     .evidence = postgres_evidence(buffers.text, "postgres -C", false)};
    if (buffers.status != "0") {
        return check;
    }
    check.shared_buffers = k_block_size * number_in(buffers);
    check.memory =
        1024 * number_in(shell.run(R"(sed -n 's/^MemTotal: *\([0-9]*\).*/\1/p' /proc/meminfo)"));
    if (read_parameter(shell, host, "ssl") == "on") {
        for (const char* setting : {"ssl_cert_file", "ssl_key_file"}) {
            std::string file = read_parameter(shell, host, setting);
            file.insert(0, file.starts_with('/') ? "" : host.data_directory + "/");
            if (!exists(shell, file)) {
                check.missing_certificate = file;
            }
        }
    }
    check_libraries(shell, host, check);
    return check;
}

}  // namespace patroni::doctor
