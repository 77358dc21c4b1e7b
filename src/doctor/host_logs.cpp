#include "base/text.hpp"
#include "doctor/host_reader.hpp"
#include "doctor/log_errors.hpp"
#include "doctor/log_evidence.hpp"
#include "doctor/log_records.hpp"
#include "settings/setting_value.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace patroni::doctor {
namespace {

/// `current_logfiles` exists only while PostgreSQL is running. Otherwise the newest file counts.
constexpr Script k_current_log = R"sh(sed -n '$s/^[a-z]* //p' "$1/current_logfiles" 2>/dev/null)sh";
constexpr Script k_newest_log = R"sh(ls -td -- "$1"* 2>/dev/null | head -n 1)sh";

constexpr Script k_read_end = R"sh([ -f "$1" ] && tail -c "$2" <"$1")sh";

/// The standard error of a process can be a file. Under systemd, it is in the journal.
constexpr Script k_read_output = R"sh(
if [ -n "$1" ] && [ -f "/proc/$1/fd/2" ]; then
  put name readlink "/proc/$1/fd/2"
  text() { tail -c "$2" "/proc/$1/fd/2" | tr -d '\0'; }
else
  put name echo journal
  text() { journalctl -q --no-pager -o cat -n 1000 -u 'patroni*' | tail -c "$2" | tr -d '\0'; }
fi
put text text "$1" "$2")sh";

struct LogFile {
    std::string name;
    std::string text;
};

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
          dynamic_(dynamic.is_null() ? host.dynamic : dynamic, {}, config::Dialect::patronictl) {}

    /// If the files of PostgreSQL have an error, Patroni's configuration still has the value.
    std::string parameter(const char* name) {
        std::string value = read_parameter(shell_, host_, name);
        for (const Value* configured :
             {host_.parameter(name), dynamic_.find(std::string("postgresql.parameters.") + name)}) {
            if (value.empty() && configured != nullptr && !configured->is_container()) {
                value = settings::scalar_text(*configured);
            }
        }
        return value;
    }

    std::optional<LogFile> file(const std::string& name) {
        auto output = shell_.run(k_read_end, {name, std::to_string(k_log_bytes)});
        return output.status == "0" ? std::optional(LogFile{name, std::move(output.text)})
                                    : std::nullopt;
    }

    std::string postgres_prefix() {
        const std::string directory = parameter("log_directory");
        return in_data_directory(directory.empty() ? "log" : directory) + "/" +
               prefix_of(parameter("log_filename"));
    }

    std::optional<LogFile> postgres_file() {
        std::string name = host_.postmaster ? line_of(k_current_log, host_.data_directory) : "";
        name = name.empty() ? line_of(k_newest_log, postgres_prefix()) : in_data_directory(name);
        return name.empty() ? std::nullopt : file(name);
    }

    LogFile output() {
        auto facts = shell_.facts(k_read_output, {host_.config.pid, std::to_string(k_log_bytes)});
        return {facts["name"], facts["text"]};
    }

private:
    std::string line_of(Script script, const std::string& argument) {
        return std::string(trim(shell_.run(script, {argument}).text));
    }

    std::string in_data_directory(const std::string& path) const {
        return path.starts_with('/') ? path : host_.data_directory + "/" + path;
    }

    HostShell& shell_;
    const HostFacts& host_;
    config::Configuration dynamic_;
};

void add(std::string line, std::vector<std::string>& lines) {
    if (!line.empty() && std::ranges::count(lines, line) == 0) {
        lines.push_back(std::move(line));
    }
}

/// Returns false if the file has no message of PostgreSQL.
bool add_postgres(const LogFile& log, bool has_sessions, HostLogs& logs) {
    if (read_records(log.text).empty()) {
        return false;
    }
    auto& errors = logs.postgres ? *logs.postgres : logs.postgres.emplace();
    std::ranges::move(find_errors(log.text), std::back_inserter(errors));
    add(postgres_evidence(log.text, log.name, has_sessions), logs.errors);
    add(postgres_context(log.text, log.name), logs.context);
    return true;
}

void add_patroni(const LogFile& file, HostLogs& logs) {
    const std::string log = plain_patroni_log(file.text);
    std::ranges::move(find_patroni_errors(log), std::back_inserter(logs.patroni));
    const std::string error = patroni_evidence(log, file.name);
    add(error, logs.errors);
    // A traceback ends with the same exception.
    if (std::string line = program_evidence(log, file.name);
        !error.ends_with(line.substr(std::min(line.find(": ") + 1, line.size())))) {
        add(std::move(line), logs.errors);
    }
    add(patroni_context(log, file.name), logs.context);
    if (contains(log, " INFO: ") || contains(log, " ERROR: ")) {
        logs.has_patroni = true;
        logs.paused_since = paused_since(log);
        logs.repeated_error = repeated_error(log, file.name);
    }
}

}  // namespace

void read_logs(HostShell& shell, const Value& dynamic, std::string output, HostFacts& host) {
    LogReader reader(shell, dynamic, host);
    HostLogs logs;
    const LogFile own_output =
        output.empty() ? reader.output() : LogFile{"log of the pod", std::move(output)};
    const std::string collector = reader.parameter("logging_collector");
    const bool has_collector = settings::postgres_boolean(collector) == true;
    const auto file = has_collector || collector.empty() ? reader.postgres_file() : std::nullopt;
    // With a collector, the output has only the errors of a start that has not reached its log.
    add_postgres(own_output, !has_collector, logs);
    if (has_collector && logs.errors.empty()) {
        logs = {};
    }
    const bool is_read = file && add_postgres(*file, true, logs);
    if (is_read && !file->name.ends_with(".csv") && !file->name.ends_with(".json")) {
        logs.command_output = command_output(file->text, file->name);
        add(logs.command_output, logs.context);
    }
    if (is_translated(file ? file->text : own_output.text)) {
        logs.obstacle = "it is translated, and only English is understood";
    } else if (!is_read && contains(reader.parameter("log_destination"), "syslog")) {
        logs.obstacle = "it goes to syslog";
    }
    add_patroni(own_output, logs);
    if (const std::string directory = host.config.path("log.dir"); !directory.empty()) {
        add_patroni(reader.file(directory + "/patroni.log").value_or(LogFile()), logs);
    }
    host.logs = std::move(logs);
}

std::string postgres_log_prefix(HostShell& shell, const Value& dynamic, const HostFacts& host) {
    return LogReader(shell, dynamic, host).postgres_prefix();
}

HostLogs logs_in_output(const std::string& output) {
    const LogFile log{"log of the pod", output};
    HostLogs logs;
    add_postgres(log, true, logs);
    add_patroni(log, logs);
    return logs;
}

}  // namespace patroni::doctor
