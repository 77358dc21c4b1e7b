#include "doctor/leader_needs.hpp"

#include "base/proxy.hpp"
#include "base/text.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/fields.hpp"
#include "doctor/host_reader.hpp"
#include "observe/published_addresses.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <map>
#include <sstream>

namespace patroni::doctor {
namespace {

/// $1 is the PATH of Patroni, which PostgreSQL inherits.
constexpr Script k_check_files{"needed_files", R"sh(
path=$1; shift
$as_owner true || exit
for file; do
    case $file in
    /*) if ! present "$file"; then put "missing $file" true
        elif ! $as_owner test -x "$file"; then put "plain $file" true; fi ;;
    *) [ -z "$path" ] || (PATH=$path; command -v "$file" >/dev/null) || put "missing $file" true ;;
    esac
done)sh"};

/// A host of Patroni has Python. Patroni would log a connection without a request as an error.
constexpr Script k_test_apis{"other_apis", R"sh(
path=${1:+$1:}$PATH; shift
$as_owner env PATH="$path" python3 -ISc '
import socket, sys, threading
def test(name, scheme, host, port):
    try:
        link = socket.create_connection((host, port), 1)
    except OSError as error:
        return sys.stdout.write("%s\0%s\0" % (name, error.strerror or error))
    if scheme == "https":
        import ssl
        link = ssl.SSLContext().wrap_socket(link)
    link.sendall(b"GET /liveness HTTP/1.0\r\n\r\n")
    while link.recv(4096):
        pass
for first in range(1, len(sys.argv), 4):
    threading.Thread(target=test, args=sys.argv[first:first + 4]).start()
' "$@")sh"};

using Commands = std::map<std::string, std::string>;  ///< By setting.

bool is_plain_path(std::string_view word) {
    const bool is_relative = contains(word, "/") && !word.starts_with('/');
    return !is_relative && std::ranges::all_of(word, [](char c) {
        return is_letter(c) || is_digit(c) || c == '/' || c == '.' || c == '_' || c == '-';
    });
}

/// Returns the words of each command in a list or a pipeline, up to the first construct that only a
/// shell understands.
std::vector<Words> simple_commands(std::string_view command) {
    std::vector<Words> commands(1);
    std::istringstream words{std::string(command)};
    for (std::string word; words >> word;) {
        const bool is_quoted = word.size() > 2 && word.front() == '"' && word.back() == '"';
        if (is_quoted) {
            word = word.substr(1, word.size() - 2);
        }
        const bool changes_environment =
            word == "." || word == "source" || word.starts_with("PATH=");
        if (changes_environment || word.find_first_of("'\"`$\\(#;") != std::string::npos) {
            break;
        }
        const bool is_variable = commands.back().empty() && contains(word, "=");
        if (word == "&&" || word == "||" || word == "|") {
            commands.emplace_back();
        } else if (!is_variable) {
            commands.back().push_back(word);
        }
        if (commands.back().size() == 2 && commands.back().front() == "envdir") {
            commands.emplace_back();
        }
    }
    return commands;
}

/// Returns the script of an interpreter, or the target directory of a copy; empty without one.
std::string needed_argument(const Words& words) {
    constexpr std::array<std::string_view, 5> k_interpreters = {"sh", "bash", "python", "python3",
                                                                "envdir"};
    const std::string program = words.front().substr(words.front().rfind('/') + 1);
    if (words.size() > 1 && std::ranges::count(k_interpreters, program) > 0) {
        return words[1];
    }
    if (program == "cp" && words.back().ends_with("/%f")) {
        return words.back().substr(0, words.back().rfind('/'));
    }
    return {};
}

Commands commands_of_patroni(const HostFacts& host, const Value& dynamic) {
    // A key of the file replaces the whole key of the dynamic configuration.
    Value section = Value::object();
    for (const Value* layer : {dynamic.find("postgresql"), host.configured("postgresql")}) {
        if (layer != nullptr && layer->if_object() != nullptr) {
            for (const auto& [key, value] : *layer->if_object()) {
                section.set(key, value);
            }
        }
    }
    Commands commands;
    const auto add = [&](const std::string& key, const std::string& field) {
        commands["postgresql." + key + "." + field] =
            codec::text_field(codec::object_field(section, key), field);
    };
    for (const char* event : {"on_start", "on_stop", "on_restart", "on_reload", "on_role_change"}) {
        add("callbacks", event);
    }
    add("recovery_conf", "restore_command");
    for (const Value& method : codec::list_field(section, "create_replica_methods")) {
        add(cluster_settings::scalar_text(method), "command");
    }
    for (const std::string key : {"pre_promote", "before_stop"}) {
        commands["postgresql." + key] = codec::text_field(section, key);
    }
    return commands;
}

/// Empty if archiving is off.
Read<std::string> read_archive_command(HostShell& shell, const HostFacts& host) {
    const auto mode = read_parameter(shell, host, "archive_mode");
    if (mode.whole() == nullptr) {
        return mode.failure();
    }
    if (mode.whole()->empty() || *mode.whole() == "off") {
        return std::string();
    }
    return read_parameter(shell, host, "archive_command");
}

}  // namespace

std::vector<NeededFile> files_in_command(const std::string& setting, std::string_view command) {
    std::vector<NeededFile> files;
    const bool creates_directory = contains(command, "mkdir");
    for (const Words& words : simple_commands(command)) {
        if (words.empty() || !is_plain_path(words.front())) {
            continue;
        }
        files.push_back({.setting = setting, .path = words.front()});
        const std::string argument = needed_argument(words);
        if (argument.starts_with('/') && is_plain_path(argument) && !creates_directory) {
            files.push_back({.setting = setting, .path = argument, .is_program = false});
        }
    }
    return files;
}

Read<std::vector<NeededFile>> read_needed_files(HostShell& shell, const HostFacts& host,
                                                const Value& dynamic) {
    if (host.config.whole() == nullptr) {
        return {};
    }
    const Read<std::string> archive_command = read_archive_command(shell, host);
    if (archive_command.whole() == nullptr) {
        return archive_command.failure();
    }
    std::vector<NeededFile> files = files_in_command("archive_command", *archive_command.whole());
    for (const auto& [setting, command] : commands_of_patroni(host, dynamic)) {
        std::ranges::move(files_in_command(setting, command), std::back_inserter(files));
    }
    if (files.empty()) {
        return files;
    }
    Words arguments{host.config.whole()->search_path};
    std::ranges::transform(files, std::back_inserter(arguments), &NeededFile::path);
    const auto read = shell.facts(k_check_files, arguments);
    if (read.whole() == nullptr) {
        return read.failure();
    }
    for (NeededFile& file : files) {
        if (read.whole()->contains("missing " + file.path)) {
            file.state = NeededFile::State::missing;
        } else if (file.is_program && read.whole()->contains("plain " + file.path)) {
            file.state = NeededFile::State::not_executable;
        }
    }
    return files;
}

Read<HostShell::Facts> test_other_apis(HostShell& shell, const HostFacts& host,
                                       const ClusterStatus& status) {
    // Another source can have addresses that the members do not use among themselves.
    if (status.lock_source != FactSource::dcs) {
        return {};
    }
    Words arguments{host.config.seen()->search_path};
    for (const MemberHealth& member : status.members) {
        const auto api = observe::published_api(member);
        if (member.name != host.member && member.observed_at && api && !is_behind_proxy(api)) {
            arguments.insert(arguments.end(),
                             {member.name, api->tls ? "https" : "http", api->address.host,
                              std::to_string(api->address.port)});
        }
    }
    if (arguments.size() == 1) {
        return {};
    }
    return shell.facts(k_test_apis, arguments);
}

}  // namespace patroni::doctor
