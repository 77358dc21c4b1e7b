#include "doctor/systemd_reader.hpp"

#include "base/text.hpp"
#include "doctor/log_errors.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>
#include <vector>

namespace patroni::doctor {
namespace {

/// Shows each unit that can be that of this Patroni. An empty line ends its properties.
constexpr Script k_read_units{"units", R"sh(
pid=$1 instance=$2
[ -d /run/systemd/system ] || exit 0
booted=$(systemctl show -p UserspaceTimestamp) || exit
booted=${booted#*=}
put booted echo "$booted"
if since=$(date -d "$booted" +%s 2>/dev/null); then put uptime echo $(($(date +%s) - since)); fi
own=$(sed -n 's|.*/\([^/]*\.service\).*|\1|p' "/proc/${pid:-none}/cgroup" 2>/dev/null | head -n 1)
put own echo "$own"
names=$(ls -d /etc/systemd/system/*patroni*.service /etc/systemd/system/*.wants/*patroni*.service \
  /usr/lib/systemd/system/*patroni*.service /lib/systemd/system/*patroni*.service 2>/dev/null |
  sed -e 's|.*/||' -e '/@\.service$/d' | sort -u | head -n 50)
set -f
put units systemctl show -p Id -p LoadState -p ActiveState -p Result -p MainPID -p ExecStart \
  -p ExecMainStatus -p Environment -p UnitFileState -p InactiveEnterTimestamp -p SyslogIdentifier \
  -p CanReload -- $own $names "$instance")sh"};

/// Prints the first of these units that has a line. If none has, that can be for lack of rights.
constexpr Script k_find_journal{"find_journal", R"sh(
for unit; do
  line=$(journalctl -q --no-pager -o cat -n 1 -u "$unit") || exit
  if [ -n "$line" ]; then echo "$unit"; exit; fi
done
journalctl -q --no-pager --system -n 1 >/dev/null)sh"};

constexpr Script k_read_journal{"journal", R"sh(
text=$(journalctl -q --no-pager -o cat -n 1000 -u "$1") || exit
printf '%s\n' "$text" | tail -c "$2")sh"};

/// Only the end of the file is searched, which can have gigabytes.
constexpr Script k_read_syslog{"syslog", R"sh(
for file in /var/log/syslog /var/log/messages; do
  present "$file" || continue
  [ -r "$file" ] || head -c 1 "$file" || exit
  tail -c 20000000 "$file" | grep -aF -e " $1[" | tail -n 1000 | sed 's/^[^]]*\]:* //' | tail -c "$2"
  exit
done)sh"};

using Properties = std::map<std::string, std::string, std::less<>>;

std::vector<Properties> units_in(std::string_view text) {
    std::vector<Properties> units(1);
    for (const std::string_view line : split(text, '\n')) {
        const std::size_t sign = line.find('=');
        if (line.empty()) {
            units.emplace_back();
        } else if (sign != std::string_view::npos) {
            units.back().emplace(line.substr(0, sign), line.substr(sign + 1));
        }
    }
    return units;
}

/// Debian's unit patroni@15-main runs /etc/patroni/15-main.yml.
std::string instance_for(const MemberConfig& config) {
    const std::string stem = std::filesystem::path(config.argument()).stem();
    const bool is_plain = !stem.empty() && std::ranges::all_of(stem, [](char c) {
        return is_letter(c) || is_digit(c) || c == '-' || c == '_' || c == '.';
    });
    return is_plain ? "patroni@" + stem : "patroni";
}

/// A Patroni that was started by hand is in the unit of sshd or cron.
bool runs(Properties& unit, const MemberConfig& config, const std::string& own_unit) {
    if (!config.pid.empty()) {
        return unit["Id"] == own_unit &&
               (unit["MainPID"] == config.pid || contains(own_unit, "patroni"));
    }
    // A masked unit has no command.
    if (unit["LoadState"] == "masked") {
        return unit["Id"] == instance_for(config) + ".service";
    }
    const std::string words = unit["ExecStart"] + " " + unit["Environment"] + " ";
    const std::string file = config.argument();
    return file.starts_with('/') &&
           (contains(words, " " + file + " ") || contains(words, "=" + file + " "));
}

/// "Wed 2026-12-30 14:39:38 UTC"
std::string without_weekday(const std::string& time) {
    const std::size_t blank = time.find(' ');
    return blank == std::string::npos ? "" : escape_untrusted(time.substr(blank + 1), 40);
}

Unit unit_of(Properties& unit) {
    const std::string& id = unit["Id"];
    return {.name = id.substr(0, id.rfind(".service")),
            .state = unit["ActiveState"],
            .result = unit["Result"],
            .status = unit["ExecMainStatus"],
            .file_state = unit["UnitFileState"],
            .ended_at = without_weekday(unit["InactiveEnterTimestamp"]),
            .identifier = unit["SyslogIdentifier"].empty() ? "patroni" : unit["SyslogIdentifier"],
            .can_reload = unit["CanReload"] == "yes"};
}

/// Without a running systemd, only the usual names are left.
Read<Words> possible_units(const HostFacts& host) {
    const Systemd* systemd = host.systemd.whole();
    if (systemd == nullptr) {
        return host.systemd.failure();
    }
    if (systemd->unit) {
        return Words{systemd->unit->name};
    }
    if (systemd->is_running) {
        return Gap{"its output is in no file, and no unit of systemd runs it", "Set log.dir"};
    }
    return Words{instance_for(*host.config.seen()), "patroni"};
}

/// The result is empty if the journal has no line of this Patroni.
Read<std::string> unit_with_lines(HostShell& shell, const HostFacts& host) {
    const Read<Words> units = possible_units(host);
    if (units.whole() == nullptr) {
        return units.failure();
    }
    const Read<std::string> found = shell.read(k_find_journal, *units.whole());
    if (found.whole() != nullptr && (host.unit() != nullptr || !trim(*found.whole()).empty())) {
        return std::string(trim(*found.whole()));
    }
    if (host.unit() != nullptr || (found.gap() && !found.gap()->remedy.empty())) {
        return found.failure();
    }
    return Gap{"its output is neither in a file nor in a journal", "Set log.dir"};
}

/// systemd logs each failure of a unit. With Storage=none, the journal keeps only older lines.
bool lacks_last_run(std::string_view journal, const Unit* unit) {
    constexpr std::size_t k_end_bytes = 2000;
    const std::string_view end =
        journal.substr(journal.size() - std::min(journal.size(), k_end_bytes));
    return unit != nullptr && unit->state == "failed" && !contains(end, "Failed with result") &&
           !contains(end, "entered failed state");
}

}  // namespace

Read<Systemd> read_systemd(HostShell& shell, const MemberConfig& config) {
    const auto read = shell.facts(k_read_units, {config.pid, instance_for(config) + ".service"});
    if (read.whole() == nullptr) {
        return read.failure();
    }
    HostShell::Facts facts = *read.whole();
    Systemd systemd{
        .is_running = facts.contains("units"),
        .booted_at = without_weekday(facts["booted"]),
        .uptime = std::chrono::seconds(parse_integer<int>(facts["uptime"]).value_or(0))};
    std::map<std::string, std::set<std::string>> units_by_identifier;
    for (Properties& unit : units_in(facts["units"])) {
        // Of two units for one file, the one that has run or would run counts.
        const bool is_used =
            unit["UnitFileState"] == "enabled" || unit["ActiveState"] != "inactive";
        if (!unit["Id"].empty() && runs(unit, config, facts["own"]) && (!systemd.unit || is_used)) {
            systemd.unit = unit_of(unit);
        }
        if (is_used && unit["LoadState"] == "loaded") {
            units_by_identifier[unit_of(unit).identifier].insert(unit_of(unit).name);
        }
    }
    if (systemd.unit) {
        auto& sharing = units_by_identifier[systemd.unit->identifier];
        sharing.erase(systemd.unit->name);
        if (!sharing.empty()) {
            systemd.unit->identifier.clear();
        }
    }
    return systemd;
}

Read<std::string> find_journal(HostShell& shell, const HostFacts& host) {
    Read<std::string> unit = unit_with_lines(shell, host);
    if (unit.whole() != nullptr && unit.whole()->empty()) {
        return Gap{"the journal has no line of " + shown_word(host.unit()->name)};
    }
    return unit;
}

Read<LogText> read_journal(HostShell& shell, const HostFacts& host) {
    const Read<std::string> unit = unit_with_lines(shell, host);
    if (unit.whole() == nullptr) {
        return unit.failure();
    }
    const std::string size = std::to_string(k_log_bytes);
    if (!unit.whole()->empty()) {
        const Read<std::string> text = shell.read(k_read_journal, {*unit.whole(), size});
        if (text.whole() == nullptr) {
            return text.failure();
        }
        if (!lacks_last_run(*text.whole(), host.unit())) {
            return LogText{"journal", *text.whole(), true};
        }
    }
    if (host.unit()->identifier.empty()) {
        return Gap{"the journal lacks its last lines, and in syslog another unit has the same name",
                   "Set SyslogIdentifier in its unit"};
    }
    const Read<std::string> text = shell.read(k_read_syslog, {host.unit()->identifier, size});
    if (text.whole() == nullptr) {
        return text.failure();
    }
    if (trim(*text.whole()).empty()) {
        return Gap{"neither the journal nor syslog has its last lines"};
    }
    return LogText{"syslog", *text.whole(), true};
}

}  // namespace patroni::doctor
