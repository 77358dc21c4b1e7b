#include "doctor/member_config.hpp"

#include "base/text.hpp"
#include "client_config/load.hpp"
#include "cluster_settings/setting_value.hpp"
#include "observe/member_identity.hpp"
#include "observe/published_addresses.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <utility>
#include <vector>

namespace patroni::doctor {
namespace {

/// Prints the pid, the working directory, the command line and the variables, with \1 after each.
/// Only root sees the directory and the variables of other users.
constexpr Script k_list_processes{"processes", R"sh(
for file in $(grep -lE '^(patroni|python)' /proc/[0-9]*/comm 2>/dev/null | head -n 200); do
  process=${file%/comm}
  grep -qa patroni "$process/cmdline" || continue
  printf '%s\1%s\1' "${process#/proc/}" "$(readlink "$process/cwd")"
  cat "$process/cmdline"; printf '\1'; cat "$process/environ"; printf '\1'
done 2>/dev/null
ls -d /proc/self/comm >/dev/null)sh"};

constexpr Script k_list_files{"files", R"sh(
sed -n 's/^ExecStart=.*patroni  *\(\/[^ %]*\)\( .*\)*$/\1/p' /etc/systemd/system/patroni*.service \
  /etc/systemd/system/patroni*.service.d/*.conf /usr/lib/systemd/system/patroni*.service 2>/dev/null
ls -d /etc/patroni/*.yml /etc/patroni/*.yaml /etc/patroni.yml /etc/patroni.yaml \
  /run/postgres.yml 2>/dev/null
if present /etc/patroni; then ls /etc/patroni >/dev/null; fi)sh"};

constexpr Script k_read_files{"file", R"sh(
present "$1" || exit 0
if [ -d "$1" ]; then ls "$1" >/dev/null || exit; fi
for file in "$1" "$1"/*.yml "$1"/*.yaml; do
  if [ -f "$file" ]; then put "$file" head -c 1000000 "$file"; fi
done)sh"};

/// A way in which Patroni is or could be started.
struct Start {
    std::optional<std::string> file = {};
    std::string pid = {};
    std::string directory = ".";
    std::map<std::string, std::string> variables = {};
};

std::string below(const std::string& directory, std::string_view file) {
    return (file.starts_with('/') ? "" : directory + "/") + std::string(file);
}

/// The interpreter and its options can precede the program.
std::optional<Start> start_of(std::string_view command_line, std::string_view directory) {
    const auto words = split(command_line, '\0');
    const auto program = std::ranges::find_if(words, [](std::string_view word) {
        const std::string_view name = word.substr(word.rfind('/') + 1);
        return name == "patroni" || name == "patroni.py";
    });
    if (program == words.end()) {
        return std::nullopt;
    }
    Start start{.directory = std::string(directory.starts_with('/') ? directory : ".")};
    const auto file = std::find_if(program + 1, words.end(), [](std::string_view word) {
        return !word.empty() && !word.starts_with('-');
    });
    if (file != words.end()) {
        start.file = below(start.directory, *file);
    }
    return start;
}

struct Processes {
    std::vector<Start> visible;
    /// Those of other users. Their files are not read, because they could name any program.
    std::vector<Start> hidden;
};

Read<Processes> running_patronis(HostShell& shell) {
    const Read<std::string> text = shell.read(k_list_processes);
    if (text.whole() == nullptr) {
        return text.failure();
    }
    const auto fields = split(*text.whole(), '\1');
    Processes processes;
    for (std::size_t i = 0; i + 3 < fields.size(); i += 4) {
        auto start = start_of(fields[i + 2], fields[i + 1]);
        if (!start || !parse_integer<unsigned>(fields[i])) {
            continue;
        }
        start->pid = fields[i];
        for (const std::string_view variable : split(fields[i + 3], '\0')) {
            const std::size_t sign = variable.find('=');
            start->variables.emplace(variable.substr(0, sign), variable.substr(sign + 1));
        }
        const bool is_hidden = fields[i + 1].empty() && fields[i + 3].empty();
        (is_hidden ? processes.hidden : processes.visible).push_back(*std::move(start));
    }
    return processes;
}

/// Returns why it is unknown whether a Patroni runs with this file; nullopt if none does.
std::optional<Gap> hidden_process(const HostShell& shell, const Read<Processes>& processes,
                                  const MemberConfig& config) {
    if (processes.whole() == nullptr) {
        return processes.failure();
    }
    for (const Start& start : processes.whole()->hidden) {
        const bool has_other_file =
            start.file && start.file->starts_with('/') && *start.file != config.argument();
        if (!has_other_file) {
            return shell.denied("the process of Patroni belongs to another user");
        }
    }
    return std::nullopt;
}

/// A file that does not exist is a read that was not attempted.
FoundConfig load(HostShell& shell, const Start& start) {
    client_config::Texts files;
    if (start.file) {
        const auto read = shell.facts(k_read_files, {*start.file});
        if (read.whole() == nullptr) {
            return {read.failure()};
        }
        if (read.whole()->empty()) {
            return {};
        }
        files.assign(read.whole()->begin(), read.whole()->end());
    }
    client_config::Environment environment;
    environment.variable = [&](const std::string& name) {
        const auto found = start.variables.find(name);
        return found != start.variables.end() ? std::optional(found->second) : std::nullopt;
    };
    auto configuration = client_config::load_member(start.file, files, environment);
    if (!configuration) {
        return {Gap{escape_untrusted(to_line(configuration.error()), 400), "Correct that file"},
                configuration.error()};
    }
    return {MemberConfig{*std::move(configuration), start.pid, start.directory,
                         environment.set("PATH").value_or(""), environment.set("TZ").value_or("")}};
}

/// Returns the running Patronis first. It is partial if a list could not be read.
Read<std::vector<Start>> possible_starts(HostShell& shell, const Read<Processes>& processes) {
    constexpr std::size_t k_max_starts = 40;
    std::vector<Start> starts;
    if (processes.whole() != nullptr) {
        starts = processes.whole()->visible;
    }
    const Read<std::string> files = shell.read(k_list_files);
    if (files.whole() == nullptr) {
        return {std::move(starts), files.gap()};
    }
    for (const std::string_view file : split(*files.whole(), '\n')) {
        if (file.starts_with('/') &&
            std::ranges::count(starts, std::optional<std::string>(file), &Start::file) == 0) {
            starts.push_back({std::string(file)});
        }
    }
    starts.resize(std::min(starts.size(), k_max_starts));
    return {std::move(starts), processes.gap()};
}

/// A host can have several members, and a copied file can have the name of another one.
int similarity(const MemberConfig& config, const MemberHealth& member) {
    const auto api = observe::published_api(member);
    return (api && config.api_address() == api->address ? 2 : 0) +
           (config.text("name") == observe::name_in_patroni(member) ? 1 : 0);
}

}  // namespace

std::string MemberConfig::text(std::string_view key) const {
    const Value* value = configuration.find(key);
    return value != nullptr && !value->is_null() && !value->is_container()
               ? cluster_settings::scalar_text(*value)
               : std::string();
}

std::string MemberConfig::path(std::string_view key) const {
    const std::string file = text(key);
    return file.empty() ? file : below(directory, file);
}

std::string MemberConfig::argument() const {
    const client_config::Place* place = configuration.place("");
    return place != nullptr ? place->source : "";
}

std::string MemberConfig::file() const {
    const client_config::Place* place = configuration.place("name");
    return place != nullptr ? escape_untrusted(place->source) : "its patroni.yml";
}

std::string MemberConfig::config_directory() const {
    const std::string configured = path("postgresql.config_dir");
    return configured.empty() ? data_directory() : configured;
}

std::string MemberConfig::scope() const {
    const std::string group = text("citus.group");
    return text("scope") + (group.empty() ? "" : "/" + group);
}

std::optional<HostPort> MemberConfig::api_address() const {
    auto address = parse_host_port(text("restapi.connect_address"), 8008);
    return address ? std::optional(*std::move(address)) : std::nullopt;
}

FoundConfig local_member_config(HostShell& shell, const client_config::Configuration& own) {
    const client_config::Place* place = own.place("");
    const MemberConfig given{own};
    const Read<Processes> processes = running_patronis(shell);
    if (processes.whole() == nullptr) {
        return {{given, processes.gap()}};
    }
    for (const Start& start : processes.whole()->visible) {
        std::error_code error;
        const bool is_same =
            start.file
                ? place != nullptr && std::filesystem::equivalent(*start.file, place->source, error)
                : start.variables.contains("PATRONI_NAME") &&
                      start.variables.at("PATRONI_NAME") == given.text("name");
        if (!is_same) {
            continue;
        }
        FoundConfig found = load(shell, start);
        if (found.config.whole() == nullptr) {
            return {{given, found.config.failure()}};
        }
        if (found.config.whole()->scope() == given.scope()) {
            return found;
        }
    }
    return {{given, hidden_process(shell, processes, given)}};
}

FoundConfig find_member_config(HostShell& shell, const std::string& scope,
                               const MemberHealth& member) {
    const Read<Processes> processes = running_patronis(shell);
    const Read<std::vector<Start>> starts = possible_starts(shell, processes);
    std::optional<Gap> unread = starts.gap();
    FoundConfig invalid;
    std::optional<MemberConfig> best;
    for (const Start& start : *starts.seen()) {
        FoundConfig found = load(shell, start);
        if (const MemberConfig* config = found.config.whole()) {
            const int best_similarity = best ? similarity(*best, member) : 0;
            if (config->scope() == scope && similarity(*config, member) > best_similarity) {
                best = *config;
            }
        } else if (found.invalid_file && !invalid.invalid_file) {
            invalid = std::move(found);
        } else if (!found.invalid_file && !unread) {
            unread = found.config.gap();
        }
    }
    if (best && best->pid.empty()) {
        return {{*best, hidden_process(shell, processes, *best)}};
    }
    if (best) {
        return {*std::move(best)};
    }
    if (unread) {
        return {*std::move(unread)};  // The file of this member can be among those.
    }
    if (invalid.invalid_file) {
        return invalid;
    }
    return {shell.denied("no configuration of Patroni for this member was found there")};
}

}  // namespace patroni::doctor
