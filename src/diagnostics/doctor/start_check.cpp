#include "base/text.hpp"
#include "doctor/host_reader.hpp"
#include "doctor/log_errors.hpp"
#include "doctor/log_evidence.hpp"

namespace patroni::doctor {
namespace {

/// Passes the directories as Patroni does when it starts PostgreSQL.
constexpr Script k_show{
    "parameter",
    R"sh($as_owner "$1/postgres" -C "$2" -D "$3" --config-file="$4/postgresql.conf")sh"};

/// Prints what the next start needs: the memory, and the files of TLS and the libraries if they are
/// missing. The usual directory of server libraries has that of PL/pgSQL. Only plain names in it
/// are checked, as they are and with the suffix, which is the rule of PostgreSQL.
constexpr Script k_check_start{"start", R"sh(
programs=$1 data=$2 config=$3
show() { $as_owner "$programs/postgres" -C "$1" -D "$data" --config-file="$config/postgresql.conf"; }
put memory sed -n 's/^MemTotal: *\([0-9]*\).*/\1/p' /proc/meminfo
ssl=$(show ssl) || exit
for setting in ssl_cert_file ssl_key_file; do
  [ "$ssl" = on ] || break
  file=$(show $setting) || exit
  case $file in /*) ;; *) file=$data/$file ;; esac
  if present "$file"; then put $setting printf %s "$file"; else put missing_certificate printf %s "$file"; fi
done
path=$(show dynamic_library_path) && libraries=$(show shared_preload_libraries) || exit
put libraries printf %s "$libraries"
case $path in */*) exit 0 ;; esac
present "$programs/../lib/plpgsql.so" || exit 0
set -f; IFS=', '
for name in $libraries; do
  case $name in *[/\$\"]* | '') continue ;; esac
  present "$programs/../lib/$name" || present "$programs/../lib/$name.so" || put "missing $name" true
done)sh"};

/// PostgreSQL has refused its configuration. Otherwise it has not run at all.
bool is_refusal(const HostShell::Output& output) {
    return contains(output.errors, "FATAL:  ") || output.errors.starts_with("postgres: ");
}

/// Not attempted without data or programs.
Read<HostShell::Output> show(HostShell& shell, const HostFacts& host, const char* parameter) {
    if (host.data.whole() == nullptr) {
        return host.data.failure();
    }
    if (host.programs.whole() == nullptr) {
        return host.programs.failure();
    }
    if (host.program_directory().empty() || host.data.whole()->version.empty()) {
        return {};
    }
    const MemberConfig& config = *host.config.seen();
    auto read = shell.run(k_show, {host.program_directory(), parameter, config.data_directory(),
                                   config.config_directory()});
    const HostShell::Output* output = read.whole();
    if (output != nullptr && output->status != "0" && !is_refusal(*output)) {
        return shell.gap_of(*output);
    }
    return read;
}

std::uint64_t number_in(std::string_view text) {
    return parse_integer<std::uint64_t>(trim(text)).value_or(0);
}

void add_libraries(HostShell::Facts& facts, StartCheck& check) {
    for (const std::string_view part : split(facts["libraries"], ',')) {
        const std::string name(trim(part));
        if (facts.contains("missing " + name)) {
            check.missing_libraries.push_back(name);
        } else {
            check.other_libraries += (check.other_libraries.empty() ? "" : ",") + name;
        }
    }
}

}  // namespace

Read<std::string> read_parameter(HostShell& shell, const HostFacts& host, const char* name) {
    const auto read = show(shell, host, name);
    if (read.gap()) {
        return read.failure();
    }
    const HostShell::Output* output = read.whole();
    if (output == nullptr || output->status != "0") {
        return std::string();
    }
    return output->text.substr(0, output->text.rfind('\n'));
}

Read<StartCheck> check_start(HostShell& shell, const HostFacts& host) {
    constexpr std::uint64_t k_block_size = 8192;
    const Programs* programs = host.programs.whole();
    const bool has_data = host.data.whole() != nullptr && !host.data.whole()->version.empty();
    if (has_data && programs != nullptr && !programs->are_missing && programs->directory.empty()) {
        return Gap{"the program postgres was not found, or has another name (postgresql.bin_name)",
                   "Set postgresql.bin_dir"};
    }
    const auto read = show(shell, host, "shared_buffers");
    const HostShell::Output* buffers = read.whole();
    if (buffers == nullptr) {
        return read.gap() ? Read<StartCheck>(read.failure()) : Read<StartCheck>();
    }
    StartCheck check{.errors = find_errors(buffers->errors),
                     .evidence = postgres_evidence(buffers->errors, "postgres -C", false)};
    if (buffers->status != "0") {
        check.lacks_config_file = contains(buffers->errors, "server configuration file") &&
                                  contains(buffers->errors, "No such file");
        return check;
    }
    check.shared_buffers = k_block_size * number_in(buffers->text);
    const MemberConfig& config = *host.config.seen();
    const auto needs =
        shell.facts(k_check_start,
                    {host.program_directory(), config.data_directory(), config.config_directory()});
    if (needs.whole() == nullptr) {
        return {std::move(check), needs.gap()};
    }
    HostShell::Facts facts = *needs.whole();
    check.memory = 1024 * number_in(facts["memory"]);
    check.missing_certificate = facts["missing_certificate"];
    check.certificate = facts["ssl_cert_file"];
    add_libraries(facts, check);
    return check;
}

}  // namespace patroni::doctor
