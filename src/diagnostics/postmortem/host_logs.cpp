#include "base/start_task.hpp"
#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "codec/pod_text.hpp"
#include "doctor/cluster_reader.hpp"
#include "doctor/host_reader.hpp"
#include "doctor/host_route.hpp"
#include "doctor/systemd_reader.hpp"
#include "postmortem/log_scanner.hpp"
#include "postmortem/log_sources.hpp"

#include <algorithm>
#include <future>
#include <utility>

namespace patroni::postmortem {
namespace {

using doctor::HostShell;
using doctor::Script;
using doctor::Words;

constexpr std::size_t k_max_bytes = 3'000'000;

/// Prints the newest files whose names have one of these beginnings, and that are recent enough.
/// It prints "more" if it leaves some out.
constexpr Script k_list_logs{"list_logs", R"sh(
minutes=$1; shift
for prefix; do
  if [ -d "${prefix%/*}" ] && ! ls "${prefix%/*}" >/dev/null; then echo "${prefix%/*}"; fi
  oldest=$(ls -td -- "$prefix"* | sed -n 201p)
  if [ -n "$oldest" ] && [ -n "$(find -H "$oldest" -prune -mmin "-$minutes")" ]; then echo more; fi
  ls -td -- "$prefix"* | head -n 200 | while IFS= read -r file; do
    find -H "$file" -prune -type f -mmin "-$minutes"
  done
done 2>/dev/null
true)sh"};

/// Runs a command, and numbers its lines with a message. Of the lines that repeat in each HA loop,
/// the first and the last six are enough. A long line loses its middle, as in LogScanner. A failure
/// of the command becomes a line too.
constexpr Script k_filter{"filter", R"sh(
messages=$1 size=$2 repeated=$3 failed=$4; shift 4
case $1 in
file)
  [ -f "$2" ] && [ -r "$2" ] || exit
  case $(od -An -N2 -tx1 "$2") in
  *1f*8b) set -- gzip -dcf -- "$2" ;;
  *) set -- cat -- "$2" ;;
  esac ;;
syslog)
  [ -r "$2" ] || exit
  set -- sh -c 'grep -aF -e " $2[" -e "$3.service" "$1" || [ $? = 1 ]' sh "$2" "$3" "$4" ;;
esac
{ "$@" 2>/dev/null || printf '\n%s\n' "$failed"; } | grep -anF -e "$messages" -e "$failed" |
  awk -v repeated="$repeated" '
  function flush(i) {
    if (held > 6) print repeated
    for (i = held > 6 ? held - 6 : 0; i < held; i++) print line[i % 6]
    held = 0
  }
  length($0) > 4000 { $0 = substr($0, 1, 3500) substr($0, length($0) - 499) }
  match($0, /no action\. |Lock owner: |Local timeline=/) {
    type = substr($0, RSTART, RLENGTH); key = substr($0, RSTART); sub(/ lsn=.*|".*/, "", key)
    if (last[type] == key) { line[held++ % 6] = $0; next }
    flush(); last[type] = key; print; next
  }
  { flush(); split("", last); print }
  END { flush() }' | tail -c "$size")sh"};

constexpr std::string_view k_failed = "patctl: this command has failed";

/// A journal in memory begins at the boot. Syslog then has the older lines.
constexpr Script k_find_syslog{"find_syslog", R"sh(
if ls -d /var/log/journal/*/ >/dev/null 2>&1; then exit 0; fi
ls /var/log/syslog.1 /var/log/syslog /var/log/messages 2>/dev/null
true)sh"};

/// The output of a running Patroni can be a file, or else it is in the journal.
constexpr Script k_find_output{
    "find_output", R"sh(if [ -f "/proc/$1/fd/2" ]; then readlink "/proc/$1/fd/2"; fi)sh"};

class HostLogReader {
public:
    HostLogReader(std::string member, const Span& period)
        : member_(std::move(member)), period_(period) {}

    Logs read(const doctor::HostRoute& route, const MemberHealth& member, const std::string& scope,
              const Cluster& published, const doctor::Request& request) && {
        const auto end = std::chrono::steady_clock::now() + request.options.timeout * 2;
        if (!route.logs.empty() && member.pod->is_running.has_value()) {
            read_pod(route, *member.pod, end);
            add_last_end(*member.pod);
        }
        auto shell = doctor::open_shell(route, member, end);
        if (!shell) {
            leave_out("its host", escape_untrusted(to_line(shell.error()), 300));
            return std::move(logs_);
        }
        const auto found =
            route.is_local ? doctor::local_member_config(*shell, request.configured->configuration)
                           : doctor::find_member_config(*shell, scope, member);
        doctor::HostFacts host{.member = member_, .config = found.config};
        if (found.config.seen() == nullptr) {
            leave_out("its host", found.config.failure());
        } else if (doctor::read_host(*shell, host)) {
            read_files(*shell, host, published.config);
        } else {
            leave_out("its host", host.accounts.gap().value_or(Gap{"its file has no data_dir"}));
        }
        return std::move(logs_);
    }

private:
    void read_pod(const doctor::HostRoute& route, const Pod& pod, doctor::Deadline end) {
        auto shell = doctor::open_own_shell(route, end);
        if (!shell) {
            return leave_out("the log of the pod", escape_untrusted(to_line(shell.error()), 300));
        }
        Words command = route.logs;
        command.insert(command.end(), {"--tail=-1", "--timestamps"});
        scan(*shell, "log of the pod", command);
        if (!pod.last_end.empty()) {
            command.emplace_back("--previous");
            scan(*shell, "previous log of the pod", command);
        }
    }

    /// A container that is killed logs nothing about it.
    void add_last_end(const Pod& pod) {
        if (pod.last_end == "OOMKilled" && pod.last_ended_at >= period_.begin &&
            pod.last_ended_at <= period_.end) {
            logs_.logs.push_back({.file = "status of the pod",
                                  .member = member_,
                                  .events = {{Kind::out_of_memory, *pod.last_ended_at}}});
        }
    }

    void read_files(HostShell& shell, const doctor::HostFacts& host, const Value& dynamic) {
        const auto since = std::max(period_.begin, WallTime());
        const auto age = std::chrono::ceil<std::chrono::minutes>(wall_now() - since).count() + 60;
        const doctor::MemberConfig& config = *host.config.seen();
        Words prefixes{std::to_string(std::max<std::int64_t>(age, 1))};
        const auto prefix = doctor::postgres_log_prefix(shell, dynamic, host);
        if (prefix.whole() != nullptr) {
            // A quiet PostgreSQL sends no line, but its log was read.
            logs_.logs.push_back(
                {.file = *prefix.whole(), .member = member_, .program = Program::postgres});
            prefixes.push_back(*prefix.whole());
        } else {
            leave_out("the PostgreSQL log", prefix.failure());
        }
        if (const std::string directory = config.path("log.dir"); !directory.empty()) {
            prefixes.push_back(directory + "/patroni.log");
        }
        const auto listed = shell.read(k_list_logs, prefixes);
        const auto output = shell.read(k_find_output, {config.pid});
        if (listed.whole() == nullptr || output.whole() == nullptr) {
            return leave_out("its logs", listed.gap().value_or(output.failure()));
        }
        const std::string files = *listed.whole() + *output.whole();
        for (const std::string_view file : split(files, '\n')) {
            if (file.starts_with('/') || file.starts_with('.')) {
                scan(shell, std::string(file), {"file", std::string(file)});
            } else if (file == "more") {
                leave_out("its older logs",
                          Gap{"only the newest 200 files are read",
                              "Select a shorter period, or pass them with --logs"});
            }
        }
        if (output.whole()->empty()) {
            read_journal(shell, host, since);
        }
    }

    void read_journal(HostShell& shell, const doctor::HostFacts& host, WallTime since) {
        const Read<std::string> unit = doctor::find_journal(shell, host);
        if (unit.whole() != nullptr) {
            const auto seconds = std::chrono::floor<std::chrono::seconds>(since).time_since_epoch();
            scan(shell, "journal",
                 {"journalctl", "-q", "--no-pager", "-o", "short-iso-precise", "-u", *unit.whole(),
                  "--since=@" + std::to_string(seconds.count())});
        } else if (host.unit() != nullptr || host.configured("log.dir") == nullptr) {
            leave_out("the journal", unit.failure());
        }
        if (host.unit() != nullptr && host.configured("log.dir") == nullptr &&
            wall_now() - host.systemd.seen()->uptime > since) {
            read_syslog(shell, *host.unit());
        }
    }

    void read_syslog(HostShell& shell, const doctor::Unit& unit) {
        const auto files = shell.read(k_find_syslog);
        if (files.whole() == nullptr) {
            return leave_out("syslog", files.failure());
        }
        for (const std::string_view file : split(trim(*files.whole()), '\n')) {
            if (!file.empty() && unit.identifier.empty()) {
                return leave_out("syslog", Gap{"another unit has the same name there",
                                               "Set SyslogIdentifier in its unit"});
            }
            if (!file.empty()) {
                scan(shell, std::string(file),
                     {"syslog", std::string(file), unit.identifier, unit.name});
            }
        }
    }

    void scan(HostShell& shell, const std::string& name, Words command) {
        command.insert(command.begin(),
                       {joined(messages(), "\n", &Message::text), std::to_string(k_max_bytes),
                        std::string(k_repeated_lines), std::string(k_failed)});
        const std::string what = escape_untrusted(name);
        const auto read = shell.run(k_filter, command);
        if (read.whole() == nullptr) {
            return leave_out(what, "its host took too long. Select a shorter period");
        }
        const HostShell::Output& output = *read.whole();
        if (output.status != "0") {
            return leave_out(what, shell.denied("this user may not read it"));
        }
        if (trim(output.text).ends_with(k_failed)) {
            leave_out(what, "it could not be read to its end");
        }
        std::string_view text = output.text;
        if (text.size() >= k_max_bytes) {
            leave_out("the beginning of " + what, "it has too many events");
            text.remove_prefix(text.find('\n') + 1);
        }
        LogScanner scanner(
            {.file = name, .period = period_, .near = wall_now(), .is_numbered = true});
        scanner.add(text);
        const auto scanned = scanner.finish();
        Logs own;
        if (!scanner.is_other_text()) {
            own.add(shown_word(member_) + ", " + what, scanned);
        }
        for (Log& log : own.logs) {
            log.member = member_;
        }
        logs_.add(std::move(own));
    }

    void leave_out(const std::string& what, const std::string& why) { leave_out(what, Gap{why}); }

    void leave_out(const std::string& what, const Gap& gap) {
        logs_.add(shown_word(member_) + ", " + what, gap);
    }

    std::string member_;
    Span period_;
    Logs logs_;
};

}  // namespace

Logs read_host_logs(const ClusterStatus& status, const Cluster& published,
                    const doctor::Request& request, const Span& period) {
    const auto read = [&](const MemberHealth& member, const doctor::HostRoute& route) {
        return HostLogReader(member.name, period)
            .read(route, member, status.scope, published, request);
    };
    Logs logs;
    std::vector<std::future<Logs>> tasks;
    for (const MemberHealth& member : doctor::members_with_own(status, request)) {
        const auto route = doctor::route_to(request, status.scope, member);
        if (route && *route && tasks.size() < doctor::k_max_hosts) {
            tasks.push_back(start_task(read, member, **route));
        } else {
            logs.unread.push_back(shown_word(member.name) + ", its host: " +
                                  (!route && !member.pod && codec::has_pods(status)
                                       ? "it has no pod"
                                   : !route ? "add --ssh, or pass its logs with --logs"
                                   : *route ? "only 32 hosts are read"
                                            : route->error().message));
        }
    }
    for (auto& task : tasks) {
        logs.add(task.get());
    }
    return logs;
}

}  // namespace patroni::postmortem
