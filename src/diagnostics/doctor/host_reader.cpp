#include "doctor/host_reader.hpp"

#include "base/text.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "doctor/systemd_reader.hpp"

#include <span>

namespace patroni::doctor {
namespace {

/// The owner is the first one of these paths who is not root.
constexpr Script k_read_accounts{"accounts", R"sh(
user=$(id -un 2>/dev/null || id -u) || exit
put shell echo "$user"
if [ "$user" = root ] || [ -n "$PATCTL_SUDO" ]; then user=${SUDO_USER:-$user}; fi
put login echo "$user"
owner=$(stat -L -c %U -- "$@" 2>/dev/null | grep -vx root | head -n 1)
put owner echo "$owner"
if command -v sudo >/dev/null; then put sudo true; fi
zone=$(readlink /etc/localtime | sed -n 's|.*zoneinfo/||p')
put zone echo "${zone:-$(date +%Z)}")sh"};

constexpr Script k_read_data{"data", R"sh(
data=$1 wal=$2
if [ -n "$wal" ] && [ -n "$(ls -A "$wal" 2>/dev/null)" ]; then put wal true; fi
present "$data" || exit 0
ls "$data" >/dev/null || exit
put mode stat -L -c %a "$data"
put_file() { if present "$data/$2"; then name=$1 file=$data/$2; shift 2; put "$name" "$@" "$file"; fi; }
put_file version PG_VERSION head -c 20
put_file identifier global/pg_control od -An -N8 -tu8
put_file altered postgresql.auto.conf sed 's/[ =].*//'
put_file dynamic patroni.dynamic.json head -c 1000000)sh"};

/// postmaster.pid survives a crash, and another process can get its pid. A postmaster works in its
/// data directory. Not every user may see that, but everyone sees a port that listens (state 0A).
/// The only child of the startup process is `restore_command`. Field 22 of `stat` is its start.
constexpr Script k_read_postmaster{"postmaster", R"sh(
data=$1 file=$1/postmaster.pid
present "$file" || exit 0
pid=$(head -n 1 "$file") || exit
pid=$(echo "$pid" | tr -cd 0-9)
[ -n "$pid" ] && [ -d "/proc/$pid" ] || exit 0
port=$(printf %04X "$(sed -n 4p "$file" | tr -cd 0-9)")
$as_owner test "/proc/$pid/cwd" -ef "$data" 2>/dev/null ||
  grep -qs ":$port [0-9A-F:]* 0A " /proc/net/tcp /proc/net/tcp6 || exit 0
put file head -n 8 "$file"
for name in standby.signal recovery.signal recovery.conf; do
  if present "$data/$name"; then put standby true; fi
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
fi)sh"};

/// $2 is empty unless a postmaster runs in that directory.
constexpr Script k_read_suspended{"suspended", R"sh(
is_suspended() { grep -qs '^State:.T' "/proc/${1:-none}/status"; }
if is_suspended "$1"; then put patroni echo "$1"; fi
[ -n "$2" ] || exit 0
pid=$(head -n 1 "$2/postmaster.pid") || exit
pid=$(echo "$pid" | tr -cd 0-9)
if is_suspended "$pid"; then put postmaster echo "$pid"; fi
stopped=$(grep -ls '^State:.T' /proc/[0-9]*/status)
child=$(grep -ls "^PPid:.$pid\$" $stopped /dev/null | head -n 1 | tr -cd 0-9)
if [ -n "$child" ]; then
  put child echo "$child"
  put title sed 's/\x00//g' "/proc/$child/cmdline"
fi)sh"};

/// Without `bin_dir`, Patroni searches its PATH.
constexpr Script k_read_programs{"programs", R"sh(
if [ -n "$1" ]; then program=$1/postgres; else program=$(PATH=${2:-$PATH}; command -v postgres); fi
case $program in /* | ./*) ;; *) exit 0 ;; esac
if present "$program"; then
  put directory dirname "$program"
  put version $as_owner "$program" --version
else
  put missing true
fi)sh"};

/// Debian's postgresql.service starts each cluster whose start.conf has `auto`, or that has no such
/// file. Other units name their data directory.
constexpr Script k_read_system{"system", R"sh(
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
done
true)sh"};

/// `basebackup` is a map, or a list of maps and flags.
std::string wal_directory(const MemberConfig& config) {
    const Value* options = config.configuration.find("postgresql.basebackup");
    if (options == nullptr) {
        return {};
    }
    const Value::Array* list = options->if_array();
    for (const Value& option : list != nullptr ? std::span(*list) : std::span(options, 1)) {
        if (std::string path = codec::text_field(option, "waldir"); path.starts_with('/')) {
            return path;
        }
    }
    return {};
}

Read<Accounts> read_accounts(HostShell& shell, const MemberConfig& config) {
    const auto* programs = config.configuration.place("postgresql.bin_dir");
    const auto read = shell.facts(k_read_accounts, {"/proc/" + config.pid, config.data_directory(),
                                                    programs != nullptr ? programs->source : ""});
    if (read.whole() == nullptr) {
        return read.failure();
    }
    HostShell::Facts facts = *read.whole();
    return Accounts{.login = facts["login"],
                    .shell = facts["shell"],
                    .owner = facts["owner"],
                    .has_sudo = facts.contains("sudo"),
                    .zone = facts["zone"]};
}

Read<DataDirectory> read_data(HostShell& shell, const MemberConfig& config) {
    const std::string wal = wal_directory(config);
    const auto read = shell.facts(k_read_data, {config.data_directory(), wal});
    if (read.whole() == nullptr) {
        return read.failure();
    }
    HostShell::Facts facts = *read.whole();
    // The identifier is the first field of pg_control, in the byte order of that host.
    DataDirectory data{.version = std::string(trim(facts["version"])),
                       .system_identifier = std::string(trim(facts["identifier"]))};
    // Since PostgreSQL 11, the group may read it.
    constexpr unsigned k_forbidden = 0027;
    data.is_exposed = !data.version.empty() &&
                      (parse_integer<unsigned>(facts["mode"], 8).value_or(0) & k_forbidden) != 0;
    for (const std::string_view name : split(facts["altered"], '\n')) {
        data.altered_parameters.emplace(name);
    }
    if (auto dynamic = codec::parse_json(facts["dynamic"])) {
        data.dynamic = *std::move(dynamic);
    }
    if (facts.contains("wal") && data.version.empty()) {
        data.used_wal_directory = wal;
    }
    return data;
}

Read<std::optional<Postmaster>> read_postmaster(HostShell& shell, const MemberConfig& config) {
    enum Line : std::size_t { port = 3, socket_directory = 4, listen_address = 5, state = 7 };
    const auto read = shell.facts(k_read_postmaster, {config.data_directory()});
    if (read.whole() == nullptr) {
        return read.failure();
    }
    HostShell::Facts facts = *read.whole();
    const auto lines = split(facts["file"], '\n');
    if (lines.size() <= listen_address) {
        return std::optional<Postmaster>();
    }
    Postmaster postmaster{.port = std::string(trim(lines[port])),
                          .socket_directory = std::string(lines[socket_directory]),
                          .listen_address = std::string(lines[listen_address]),
                          .is_primary = !facts.contains("standby"),
                          .state = lines.size() > state ? std::string(trim(lines[state])) : "",
                          .waits_for_restore = std::string(trim(facts["restore"]))};
    for (const std::string_view title : split(facts["titles"], '\n')) {
        if (!trim(title).empty()) {
            postmaster.delays_shutdown.emplace_back(trim(title));
        }
    }
    return std::optional(std::move(postmaster));
}

Read<Suspended> read_suspended(HostShell& shell, const MemberConfig& config,
                               const HostFacts& host) {
    const std::string data = host.running() != nullptr ? config.data_directory() : "";
    const auto read = shell.facts(k_read_suspended, {config.pid, data});
    if (read.whole() == nullptr) {
        return read.failure();
    }
    HostShell::Facts facts = *read.whole();
    return Suspended{.patroni = facts["patroni"],
                     .postmaster = facts["postmaster"],
                     .child = facts["child"],
                     .child_title = std::string(trim(facts["title"]))};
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

Read<Programs> read_programs(HostShell& shell, const MemberConfig& config,
                             const Read<DataDirectory>& data) {
    if (config.configuration.find("postgresql.bin_name") != nullptr) {
        return Programs();
    }
    std::string configured = config.path("postgresql.bin_dir");
    // Patroni also takes `bin_dir` from the dynamic configuration.
    if (configured.empty()) {
        if (data.whole() == nullptr) {
            return data.failure();
        }
        configured =
            codec::text_field(codec::object_field(data.whole()->dynamic, "postgresql"), "bin_dir");
    }
    const auto read = shell.facts(k_read_programs, {configured, config.search_path});
    if (read.whole() == nullptr) {
        return read.failure();
    }
    HostShell::Facts facts = *read.whole();
    if (facts.contains("missing")) {
        return Programs{.directory = configured, .are_missing = true};
    }
    return Programs{.directory = facts["directory"], .version = major_version(facts["version"])};
}

Read<HostSystem> read_system(HostShell& shell, const MemberConfig& config) {
    const std::string device = config.path("watchdog.device");
    const auto read =
        shell.facts(k_read_system, {config.data_directory(), config.config_directory(),
                                    device.empty() ? "/dev/watchdog" : device});
    if (read.whole() == nullptr) {
        return read.failure();
    }
    HostShell::Facts facts = *read.whole();
    return HostSystem{.has_watchdog = facts.contains("watchdog"), .rival_unit = facts["unit"]};
}

}  // namespace

bool read_host(HostShell& shell, HostFacts& host) {
    const MemberConfig* config = host.config.seen();
    if (config == nullptr || config->data_directory().empty()) {
        return false;
    }
    host.accounts = read_accounts(shell, *config);
    const Accounts* accounts = host.accounts.whole();
    if (accounts == nullptr) {
        return false;
    }
    if (accounts->shell == "root") {
        shell.run_programs_as(accounts->owner);
    }
    host.systemd = read_systemd(shell, *config);
    host.data = read_data(shell, *config);
    host.volumes = read_volumes(shell, host);
    host.postmaster = read_postmaster(shell, *config);
    host.suspended = read_suspended(shell, *config, host);
    host.programs = read_programs(shell, *config, host.data);
    host.system = read_system(shell, *config);
    return true;
}

}  // namespace patroni::doctor
