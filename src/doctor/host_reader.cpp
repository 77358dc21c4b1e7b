#include "doctor/host_reader.hpp"

#include "base/text.hpp"
#include "codec/json.hpp"

#include <sstream>

namespace patroni::doctor {
namespace {

constexpr Script k_read_data = R"sh(
data=$1 wal=$2
if [ -d "$data" ] && ! ls "$data" >/dev/null 2>&1; then put unreadable true; fi
put mode stat -L -c %a "$data"
put version head -c 20 "$data/PG_VERSION"
put identifier od -An -N8 -tu8 "$data/global/pg_control"
put altered sed 's/[ =].*//' "$data/postgresql.auto.conf"
put dynamic head -c 1000000 "$data/patroni.dynamic.json"
put disk df -Pk "$data/pg_wal"
if [ -n "$(ls -A "$wal" 2>/dev/null)" ]; then put wal true; fi)sh";

/// postmaster.pid survives a crash, and another process can get its pid. A postmaster works in its
/// data directory. Not every user may see that, but everyone sees a port that listens (state 0A).
/// The only child of the startup process is `restore_command`. Field 22 of `stat` is its start.
constexpr Script k_read_postmaster = R"sh(
data=$1 file=$1/postmaster.pid
pid=$(head -n 1 "$file" 2>/dev/null | tr -cd 0-9)
[ -n "$pid" ] && [ -d "/proc/$pid" ] || exit
port=$(printf %04X "$(sed -n 4p "$file" | tr -cd 0-9)")
$as_owner test "/proc/$pid/cwd" -ef "$data" 2>/dev/null ||
  grep -qs ":$port [0-9A-F:]* 0A " /proc/net/tcp /proc/net/tcp6 || exit
put file head -n 8 "$file"
for name in standby.signal recovery.signal recovery.conf; do
  if [ -e "$data/$name" ]; then put standby true; fi
done
children() { grep -l "^PPid:.$1\$" /proc/[0-9]*/status 2>/dev/null | head -n 50 | tr -cd '0-9\n'; }
titles() { for child; do tr -d '\0' <"/proc/$child/cmdline"; echo; done; }
if grep -q '^stopping' "$file" && [ $(($(date +%s) - $(stat -c %Y "$file"))) -ge 3 ]; then
  put titles titles $(children "$pid")
fi
startup=$(grep -lsa '^postgres: .*startup ' $(children "$pid" | sed 's|.*|/proc/&/cmdline|') /dev/null | head -n 1 | tr -cd 0-9)
command=$(children "${startup:-none}" | head -n 1)
ticks=$(sed 's/.*) //' "/proc/${command:-none}/stat" 2>/dev/null | cut -d ' ' -f 20)
if [ -n "$ticks" ] && [ $(($(cut -d . -f 1 /proc/uptime) - ticks / 100)) -ge 10 ]; then
  put restore titles "$startup"
fi)sh";

/// Without `bin_dir`, Patroni searches its PATH.
constexpr Script k_read_programs = R"sh(
if [ -n "$1" ]; then program=$1/postgres; else program=$(PATH=${2:-$PATH}; command -v postgres); fi
case $program in /* | ./*) ;; *) exit ;; esac
if [ -x "$program" ]; then
  put directory dirname "$program"
  put version $as_owner "$program" --version
elif ! ls "$program" 2>&1 | grep -q 'Permission denied'; then
  put missing true
fi)sh";

/// Debian's postgresql.service starts each cluster whose start.conf has `auto`, or that has no such
/// file. Other units name their data directory.
constexpr Script k_read_system = R"sh(
data=$1 config=$2
if [ -c "$3" ] && $as_owner test -w "$3"; then put watchdog true; fi
found=$(grep -lsF -e "'$data'" /etc/postgresql/*/*/postgresql.conf | head -n 1)
if [ -n "$found" ]; then config=${found%/*}; fi
cluster=$(echo "${config#/etc/postgresql/}" | tr / -)
for unit in /etc/systemd/system/*.wants/postgresql*.service; do
  name=${unit##*/}
  [ -L "$unit" ] || continue
  case $name:$config in
    "postgresql@$cluster.service":*) ;;
    postgresql.service:/etc/postgresql/*)
      if [ -e "$config/start.conf" ]; then grep -qE '^[[:space:]]*auto' "$config/start.conf"
      else [ -d /run/systemd/system ]; fi || continue ;;
    *) cat "$unit" "/etc/systemd/system/$name.d"/*.conf 2>/dev/null | grep -qF -e "=$data" || continue ;;
  esac
  put unit echo "$name"
done)sh";

/// `basebackup` is a map, or a list of maps and flags.
std::string wal_directory(const MemberConfig& config) {
    const Value* options = config.configuration.find("postgresql.basebackup");
    if (options == nullptr) {
        return {};
    }
    for (const Value& option :
         options->if_array() != nullptr ? *options->if_array() : Value::Array{*options}) {
        const Value* directory = option.find("waldir");
        if (directory != nullptr && directory->if_string() != nullptr &&
            directory->if_string()->starts_with('/')) {
            return *directory->if_string();
        }
    }
    return {};
}

/// The second line of `df -Pk` has the name, the size, the used and the free part.
void read_disk(const std::string& table, HostFacts& host) {
    constexpr std::uint64_t k_unit = 1024;
    std::istringstream line(table.substr(table.find('\n') + 1));
    std::string name;
    std::uint64_t size = 0;
    std::uint64_t used = 0;
    std::uint64_t free = 0;
    if (line >> name >> size >> used >> free) {
        host.disk_bytes = size * k_unit;
        host.free_bytes = free * k_unit;
    }
}

void read_data(HostShell& shell, HostFacts& host) {
    const std::string wal = wal_directory(host.config);
    auto facts = shell.facts(k_read_data, {host.data_directory, wal});
    host.is_readable = !facts.contains("unreadable");
    host.data_version = trim(facts["version"]);
    // Since PostgreSQL 11, the group may read it.
    constexpr unsigned k_forbidden = 0027;
    host.is_exposed = !host.data_version.empty() &&
                      (parse_integer<unsigned>(facts["mode"], 8).value_or(0) & k_forbidden) != 0;
    // It is the first field of pg_control, in the byte order of that host.
    host.system_identifier = trim(facts["identifier"]);
    for (const std::string_view name : split(facts["altered"], '\n')) {
        host.altered_parameters.emplace(name);
    }
    if (auto dynamic = codec::parse_json(facts["dynamic"])) {
        host.dynamic = *std::move(dynamic);
    }
    read_disk(facts["disk"], host);
    if (facts.contains("wal") && host.is_readable && host.data_version.empty()) {
        host.used_wal_directory = wal;
    }
}

void read_postmaster(HostShell& shell, HostFacts& host) {
    enum Line : std::size_t { port = 3, socket_directory = 4, listen_address = 5 };
    auto facts = shell.facts(k_read_postmaster, {host.data_directory});
    const auto lines = split(facts["file"], '\n');
    if (lines.size() <= listen_address) {
        return;
    }
    host.postmaster = {std::string(trim(lines[port])), std::string(lines[socket_directory]),
                       std::string(lines[listen_address]), !facts.contains("standby")};
    host.postmaster->waits_for_restore = trim(facts["restore"]);
    for (const std::string_view title : split(facts["titles"], '\n')) {
        if (!trim(title).empty()) {
            host.postmaster->delays_shutdown.emplace_back(trim(title));
        }
    }
}

/// Returns "18" for "postgres (PostgreSQL) 18.1", and "9.6" for 9.6.24.
std::string major_version(std::string_view text) {
    constexpr std::string_view k_before = "(PostgreSQL) ";
    const std::size_t begin = text.find(k_before);
    if (begin == std::string_view::npos) {
        return {};
    }
    text.remove_prefix(begin + k_before.size());
    return std::string(
        text.substr(0, text.starts_with("9.") ? 3 : text.find_first_not_of("0123456789")));
}

void read_programs(HostShell& shell, HostFacts& host) {
    if (host.config.configuration.find("postgresql.bin_name") != nullptr) {
        return;
    }
    // Patroni also takes `bin_dir` from the dynamic configuration.
    const Value* postgresql = host.dynamic.find("postgresql");
    const Value* shared = postgresql != nullptr ? postgresql->find("bin_dir") : nullptr;
    std::string configured = host.config.path("postgresql.bin_dir");
    if (configured.empty() && shared != nullptr && shared->if_string() != nullptr) {
        configured = *shared->if_string();
    }
    auto facts = shell.facts(k_read_programs, {configured, host.config.search_path});
    host.lacks_programs = facts.contains("missing");
    host.programs = host.lacks_programs ? configured : facts["directory"];
    host.program_version = major_version(facts["version"]);
}

}  // namespace

void read_host(HostShell& shell, HostFacts& host) {
    const MemberConfig& config = host.config;
    host.data_directory = config.path("postgresql.data_dir");
    const std::string config_directory = config.path("postgresql.config_dir");
    host.config_directory = config_directory.empty() ? host.data_directory : config_directory;
    if (const auto* place = config.configuration.place("name")) {
        host.config_file = escape_untrusted(place->source);
    }
    if (host.data_directory.empty()) {
        return;
    }
    const auto* programs = config.configuration.place("postgresql.bin_dir");
    shell.drop_privileges(
        {"/proc/" + config.pid, host.data_directory, programs != nullptr ? programs->source : ""});
    read_data(shell, host);
    read_postmaster(shell, host);
    read_programs(shell, host);
    const std::string device = config.path("watchdog.device");
    auto facts = shell.facts(k_read_system, {host.data_directory, host.config_directory,
                                             device.empty() ? "/dev/watchdog" : device});
    host.has_watchdog = facts.contains("watchdog");
    host.rival_unit = facts["unit"];
}

}  // namespace patroni::doctor
