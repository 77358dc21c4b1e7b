#include "doctor/member_config.hpp"

#include "base/text.hpp"
#include "config/load.hpp"
#include "settings/setting_value.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <utility>
#include <vector>

namespace patroni::doctor {
namespace {

/// Prints the pid, the working directory, the command line and the variables, with \1 after each.
/// Only root sees those of other users, whose configuration could name any program.
constexpr Script k_list_processes = R"sh(
for file in $(grep -lE '^(patroni|python)' /proc/[0-9]*/comm 2>/dev/null | head -n 200); do
  process=${file%/comm}
  [ -r "$process/environ" ] && grep -qa patroni "$process/cmdline" 2>/dev/null || continue
  printf '%s\1%s\1' "${process#/proc/}" "$(readlink "$process/cwd")"
  cat "$process/cmdline"; printf '\1'; cat "$process/environ"; printf '\1'
done 2>/dev/null)sh";

constexpr Script k_list_files = R"sh(
sed -n 's/^ExecStart=.*patroni  *\(\/[^ ]*\).*/\1/p' /etc/systemd/system/patroni*.service \
  /etc/systemd/system/patroni*.service.d/*.conf /usr/lib/systemd/system/patroni*.service 2>/dev/null
ls -d /etc/patroni/*.yml /etc/patroni/*.yaml /etc/patroni.yml /etc/patroni.yaml \
  /run/postgres.yml 2>/dev/null)sh";

constexpr Script k_read_files = R"sh(
for file in "$1" "$1"/*.yml "$1"/*.yaml; do
  if [ -f "$file" ] && [ -r "$file" ]; then put "$file" head -c 1000000 "$file"; fi
done)sh";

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

std::vector<Start> running_patronis(HostShell& shell) {
    const std::string text = shell.run(k_list_processes).text;
    const auto fields = split(text, '\1');
    std::vector<Start> starts;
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
        starts.push_back(*std::move(start));
    }
    return starts;
}

Result<MemberConfig> load(HostShell& shell, const Start& start) {
    config::Texts files;
    if (start.file) {
        const auto read = shell.facts(k_read_files, {*start.file});
        if (read.empty()) {
            return Error{.kind = ErrorKind::not_found,
                         .message = "this user cannot read " + escape_untrusted(*start.file)};
        }
        files.assign(read.begin(), read.end());
    }
    config::Environment environment;
    environment.variable = [&](const std::string& name) {
        const auto found = start.variables.find(name);
        return found != start.variables.end() ? std::optional(found->second) : std::nullopt;
    };
    auto configuration = config::load_member(start.file, files, environment);
    if (!configuration) {
        return std::move(configuration).error();
    }
    return MemberConfig{*std::move(configuration), start.pid, start.directory,
                        environment.set("PATH").value_or("")};
}

/// A host can have several members, and a copied file can have the name of another one.
int similarity(const MemberConfig& config, const MemberHealth& member) {
    const auto& api = member.discovered.api;
    return (api && config.api_address() == api->address ? 2 : 0) +
           (config.text("name") == member.name ? 1 : 0);
}

}  // namespace

std::string MemberConfig::text(std::string_view key) const {
    const Value* value = configuration.find(key);
    return value != nullptr && !value->is_null() && !value->is_container()
               ? settings::scalar_text(*value)
               : std::string();
}

std::string MemberConfig::path(std::string_view key) const {
    const std::string file = text(key);
    return file.empty() ? file : below(directory, file);
}

std::string MemberConfig::scope() const {
    const std::string group = text("citus.group");
    return text("scope") + (group.empty() ? "" : "/" + group);
}

std::optional<HostPort> MemberConfig::api_address() const {
    auto address = parse_host_port(text("restapi.connect_address"), 8008);
    return address ? std::optional(*std::move(address)) : std::nullopt;
}

MemberConfig local_member_config(HostShell& shell, const config::Configuration& own) {
    const config::Place* place = own.place("");
    MemberConfig given{own};
    for (const Start& start : running_patronis(shell)) {
        std::error_code error;
        const bool is_same =
            start.file
                ? place != nullptr && std::filesystem::equivalent(*start.file, place->source, error)
                : start.variables.contains("PATRONI_NAME") &&
                      start.variables.at("PATRONI_NAME") == given.text("name");
        if (auto config = is_same ? load(shell, start) : Error();
            config && config->scope() == given.scope()) {
            return *std::move(config);
        }
    }
    return given;
}

Result<MemberConfig> find_member_config(HostShell& shell, const std::string& scope,
                                        const MemberHealth& member) {
    constexpr std::size_t k_max_starts = 40;
    std::vector<Start> starts = running_patronis(shell);
    const std::string files = shell.run(k_list_files).text;
    for (const std::string_view file : split(files, '\n')) {
        if (file.starts_with('/') &&
            std::ranges::count(starts, std::optional<std::string>(file), &Start::file) == 0) {
            starts.push_back({std::string(file)});
        }
    }
    starts.resize(std::min(starts.size(), k_max_starts));
    Result<MemberConfig> best =
        Error{.kind = ErrorKind::not_found,
              .message = "no configuration of Patroni for this member was found there"};
    for (const Start& start : starts) {
        auto config = load(shell, start);
        const int best_similarity = best ? similarity(*best, member) : 0;
        const bool is_better =
            config ? config->scope() == scope && similarity(*config, member) > best_similarity
                   : !best && best.error().kind != ErrorKind::config;
        if (is_better) {
            best = std::move(config);
        }
    }
    return best;
}

}  // namespace patroni::doctor
