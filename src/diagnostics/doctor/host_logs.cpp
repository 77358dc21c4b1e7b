#include "base/text.hpp"
#include "cluster_settings/setting_value.hpp"
#include "doctor/host_reader.hpp"
#include "doctor/log_errors.hpp"
#include "doctor/log_evidence.hpp"
#include "doctor/log_records.hpp"
#include "doctor/systemd_reader.hpp"

#include <algorithm>
#include <utility>

namespace patroni::doctor {
namespace {

/// `current_logfiles` exists only while PostgreSQL is running. Otherwise the newest file counts.
constexpr Script k_find_log{"find_log", R"sh(
data=$1 prefix=$2
if [ -n "$3" ] && present "$data/current_logfiles"; then
  sed -n '$s/^[a-z]* //p' "$data/current_logfiles"
elif present "${prefix%/*}"; then
  ls "${prefix%/*}" >/dev/null || exit
  ls -td -- "$prefix"* 2>/dev/null | head -n 1
fi)sh"};

constexpr Script k_read_end{"log", R"sh(
[ -f "$1" ] || { ls -dL -- "$1" >/dev/null && echo "$1 is no file" >&2; exit 1; }
tail -c "$2" -- "$1")sh"};

/// The standard error of a process can be a file.
constexpr Script k_read_output{"output", R"sh(
[ -n "$1" ] && [ -f "/proc/$1/fd/2" ] || exit 0
put name readlink "/proc/$1/fd/2"
text=$(tail -c "$2" "/proc/$1/fd/2") || exit
put text printf '%s\n' "$text")sh"};

/// Returns how the names of the files begin. With csvlog and jsonlog they have another extension.
std::string prefix_of(const std::string& log_filename) {
    const std::size_t extension = log_filename.rfind(".log");
    const std::size_t end = extension == std::string::npos ? extension : extension + 1;
    return log_filename.substr(0, std::min(log_filename.find('%'), end));
}

class LogReader {
public:
    LogReader(HostShell& shell, const Value& dynamic, const HostFacts& host)
        : shell_(shell),
          host_(host),
          config_(*host.config.seen()),
          dynamic_(host.dynamic_or_copy(dynamic), {}, client_config::Dialect::patronictl) {}

    /// If the files of PostgreSQL have an error, Patroni's configuration still has the value. It is
    /// empty if neither has one.
    Read<std::string> parameter(const char* name) {
        const auto shown = read_parameter(shell_, host_, name);
        if (shown.whole() == nullptr) {
            return shown.failure();
        }
        std::string value = *shown.whole();
        for (const Value* configured :
             {host_.parameter(name), dynamic_.find(std::string("postgresql.parameters.") + name)}) {
            if (value.empty() && configured != nullptr && !configured->is_container()) {
                value = cluster_settings::scalar_text(*configured);
            }
        }
        return value;
    }

    Read<LogText> file(const std::string& name) {
        const auto text = shell_.read(k_read_end, {name, std::to_string(k_log_bytes)});
        if (text.whole() == nullptr) {
            return text.failure();
        }
        return LogText{name, *text.whole()};
    }

    Read<std::string> postgres_prefix() {
        const auto directory = parameter("log_directory");
        if (directory.whole() == nullptr) {
            return directory.failure();
        }
        const auto name = parameter("log_filename");
        if (name.whole() == nullptr) {
            return name.failure();
        }
        return in_data_directory(directory.whole()->empty() ? "log" : *directory.whole()) + "/" +
               prefix_of(*name.whole());
    }

    /// Not attempted if there is no such file.
    Read<LogText> postgres_file() {
        const auto prefix = postgres_prefix();
        if (prefix.whole() == nullptr) {
            return prefix.failure();
        }
        const auto found = shell_.read(k_find_log, {config_.data_directory(), *prefix.whole(),
                                                    host_.running() != nullptr ? "running" : ""});
        if (found.whole() == nullptr) {
            return found.failure();
        }
        const std::string name(trim(*found.whole()));
        return name.empty() ? Read<LogText>() : file(in_data_directory(name));
    }

    Read<LogText> output() {
        const auto read = shell_.facts(k_read_output, {config_.pid, std::to_string(k_log_bytes)});
        if (read.whole() == nullptr) {
            return read.failure();
        }
        HostShell::Facts facts = *read.whole();
        if (facts.empty()) {
            return read_journal(shell_, host_);
        }
        return LogText{facts["name"], facts["text"]};
    }

private:
    std::string in_data_directory(const std::string& path) const {
        return path.starts_with('/') ? path : config_.data_directory() + "/" + path;
    }

    HostShell& shell_;
    const HostFacts& host_;
    const MemberConfig& config_;
    client_config::Configuration dynamic_;
};

/// Returns an empty text if it is unknown.
std::string patronis_zone(const HostFacts& host) {
    if (host.config.seen() != nullptr && !host.config.seen()->zone.empty()) {
        return host.config.seen()->zone;
    }
    return host.accounts.seen() != nullptr ? host.accounts.seen()->zone : "";
}

/// Makes a complete summary partial, if its source has a gap.
Read<LogSummary> with_gap(const Read<LogSummary>& summary, const std::optional<Gap>& gap) {
    return summary.whole() != nullptr ? Read<LogSummary>(*summary.whole(), gap) : summary;
}

Read<LogSummary> postgres_in(const Read<LogText>& log, bool has_sessions) {
    if (log.seen() == nullptr) {
        return log.failure();
    }
    return with_gap(summarize_postgres(*log.seen(), has_sessions), log.gap());
}

Read<LogSummary> patroni_in(const Read<LogText>& log, const HostFacts& host) {
    if (log.seen() == nullptr) {
        return log.failure();
    }
    return with_gap(summarize_patroni(*log.seen(), patronis_zone(host)), log.gap());
}

/// Commands such as `archive_command` print into a plain log.
Read<LogSummary> postgres_in_file(const LogText& file) {
    const Read<LogSummary> read = summarize_postgres(file);
    LogSummary summary = *read.seen();
    if (!file.name.ends_with(".csv") && !file.name.ends_with(".json")) {
        summary.command_output = command_output(file.text, file.name);
    }
    if (!summary.command_output.empty()) {
        summary.context.push_back(summary.command_output);
    }
    return {std::move(summary), read.gap()};
}

/// Without a collector, PostgreSQL writes to the output of Patroni.
Read<LogSummary> read_without_file(LogReader& reader, const Read<LogText>& output) {
    if (output.seen() != nullptr && !read_records(output.seen()->text).empty()) {
        return postgres_in(output, true);
    }
    const auto destination = reader.parameter("log_destination");
    if (destination.whole() == nullptr) {
        return destination.failure();
    }
    if (contains(*destination.whole(), "syslog")) {
        return Gap{"it goes to syslog"};
    }
    return postgres_in(output, true);
}

Read<LogSummary> read_postgres_log(LogReader& reader, const Read<LogText>& output) {
    const auto collector = reader.parameter("logging_collector");
    if (collector.whole() == nullptr) {
        return collector.failure();
    }
    const bool has_collector = cluster_settings::postgres_boolean(*collector.whole()) == true;
    const auto file =
        has_collector || collector.whole()->empty() ? reader.postgres_file() : Read<LogText>();
    if (file.gap()) {
        return file.failure();
    }
    if (file.whole() == nullptr) {
        return read_without_file(reader, output);
    }
    // With a collector, the output has only the errors of a start that has not reached its log.
    const Read<LogSummary> early = postgres_in(output, !has_collector);
    const bool is_relevant =
        early.seen() != nullptr && (!has_collector || !early.seen()->errors.empty());
    return joined_logs(is_relevant ? early : Read<LogSummary>(), postgres_in_file(*file.whole()));
}

}  // namespace

void read_logs(HostShell& shell, const Value& dynamic,
               const std::optional<Read<LogText>>& pod_output, HostFacts& host) {
    LogReader reader(shell, dynamic, host);
    const Read<LogText> output = pod_output ? *pod_output : reader.output();
    host.postgres_log = read_postgres_log(reader, output);
    host.patroni_log = patroni_in(output, host);
    const std::string directory = host.config.seen()->path("log.dir");
    if (directory.empty()) {
        return;
    }
    host.patroni_log =
        joined_logs(host.patroni_log, patroni_in(reader.file(directory + "/patroni.log"), host));
    // Only the output has the last words of a Patroni that has ended, and the errors of programs.
    if (host.running() == nullptr) {
        host.patroni_log = with_gap(host.patroni_log, output.gap());
    }
}

void summarize_output(const Read<LogText>& output, HostFacts& host) {
    host.postgres_log = postgres_in(output, true);
    host.patroni_log = patroni_in(output, host);
}

Read<std::string> postgres_log_prefix(HostShell& shell, const Value& dynamic,
                                      const HostFacts& host) {
    return LogReader(shell, dynamic, host).postgres_prefix();
}

}  // namespace patroni::doctor
