#include "patctl/options/options.hpp"

#include "base/closest.hpp"
#include "base/cluster_name.hpp"
#include "base/text.hpp"
#include "codec/seeds_url.hpp"
#include "patctl/failure.hpp"
#include "patctl/options/option_values.hpp"

#include <patroni/types/url.hpp>

#include <algorithm>
#include <array>
#include <utility>

namespace patctl {
namespace {

using patroni::Error;
using patroni::Result;

/// SOURCE, SCOPE and members; `assign_arguments` tells them apart.
constexpr ArgumentSpec k_places{.key = "place", .metavar = "SCOPE", .many = true};
constexpr std::array k_default_arguments{k_places};
constexpr std::array k_api_arguments{ArgumentSpec{"word", "METHOD", true},
                                     ArgumentSpec{"word", "PATH", true}, k_places};
constexpr std::array k_health_arguments{ArgumentSpec{"word", "MEMBER", true},
                                        ArgumentSpec{"word", "PATH", true}, k_places};
/// The same order as in patronictl.
constexpr std::array k_flush_arguments{k_places, ArgumentSpec{.key = "word",
                                                              .metavar = "restart or switchover",
                                                              .required = true,
                                                              .choices = "restart,switchover"}};

/// Shared options that the parser accepts, but that a command ignores or refuses when it runs.
struct UnusedOptions {
    std::string_view commands;  ///< Comma-separated.
    std::string_view keys;      ///< Comma-separated.
};
constexpr UnusedOptions k_unused_options[] = {
    // They need the DCS as their source.
    {"watch,dcs dump,serve,psql,logs", "registrator,api,members"},
    {"remove", "api,members"},
    // They need Kubernetes.
    {"psql,logs", "etcd3,etcd,consul,zookeeper,user,password-file,token-file"},
    // They query no member.
    {"watch,dcs dump,psql,logs", "address,through-api-server"},
    // They have one format.
    {"dsn,wait,psql,logs,serve,follow", "format"},
    // They run until they are stopped.
    {"watch,serve,follow", "timeout"},
    // It would leave other leaders on the host.
    {"drain", "selector"},
};

/// The shared options of a command that queries `patctl serve`, and no cluster.
constexpr std::string_view k_console_options = "cacert,insecure,token-file,timeout,help";

std::span<const ArgumentSpec> arguments_of(std::string_view command) {
    return command == "api"      ? std::span<const ArgumentSpec>(k_api_arguments)
           : command == "health" ? std::span<const ArgumentSpec>(k_health_arguments)
           : command == "flush"  ? std::span<const ArgumentSpec>(k_flush_arguments)
                                 : std::span<const ArgumentSpec>(k_default_arguments);
}

std::string joined(const std::vector<std::string_view>& words, std::string_view last_separator) {
    std::string text;
    for (std::size_t i = 0; i < words.size(); ++i) {
        text += i == 0 ? "" : i + 1 == words.size() ? last_separator : ", ";
        text += words[i];
    }
    return text;
}

std::string required_arguments(std::string_view command) {
    std::vector<std::string_view> words;
    for (const auto& argument : arguments_of(command)) {
        if (argument.required) {
            words.push_back(argument.metavar);
        }
    }
    return joined(words, " and ");
}

std::string unknown_option(const std::string& name, std::string_view command) {
    std::string message = "no such option: " + name;
    if (name.starts_with("--")) {
        std::vector<std::string_view> keys;
        for (const auto& option : option_rows()) {
            if (uses_option(command, option)) {
                keys.push_back(option.key);
            }
        }
        const auto close = patroni::closest(std::string_view(name).substr(2), keys);
        message += close.empty() ? "" : "; did you mean --" + std::string(close) + "?";
    }
    return message;
}

std::string message_for(const Mistake& mistake, std::string_view command) {
    const std::string option =
        mistake.option != nullptr ? "--" + std::string(mistake.option->key) : std::string();
    switch (mistake.kind) {
        case Mistake::Kind::no_such_option:
            return unknown_option(mistake.name, command);
        case Mistake::Kind::takes_no_value:
            return option + " takes no value";
        case Mistake::Kind::needs_value:
            return option + " needs a value: " + option + " " + value_word(*mistake.option);
        case Mistake::Kind::no_choice:
            if (mistake.option == nullptr) {
                return "expected " + joined(parts_of(mistake.argument->choices), " or ") +
                       ", not \"" + mistake.value + "\"";
            }
            return option + ": unknown " + std::string(mistake.option->key) + " \"" +
                   mistake.value + "\"; expected " +
                   joined(parts_of(mistake.option->choices), " or ");
        case Mistake::Kind::bad_value:
            return option + ": " + mistake.problem;
        case Mistake::Kind::missing:
            return std::string(command) + " needs " + required_arguments(command);
        case Mistake::Kind::too_much:
            break;
    }
    return "unexpected argument \"" + mistake.words.front() + "\"";
}

/// Refuses options of other commands, and names these commands.
Result<void> check_command(const Parsed& parsed, std::string_view command) {
    for (const auto& option : option_rows()) {
        if (parsed.flag(option.key) && !has_option(command, option)) {
            const auto owners = parts_of(option.commands);
            if (owners.empty()) {
                return misuse(std::string(command) + " has no option --" + std::string(option.key));
            }
            return misuse("--" + std::string(option.key) + " belongs to the " +
                          (owners.size() == 1 ? std::string(owners.front()) + " command"
                                              : "commands " + joined(owners, " and ")));
        }
    }
    return {};
}

/// Returns the keys of the arguments that are no URL and no setting. "member" can be repeated.
std::vector<std::string_view> argument_keys(std::string_view command) {
    if (command == "drain") {
        return {"word", "scope"};
    }
    if (command == "silence") {
        return {"scope", "word", "member"};
    }
    const bool has_members =
        command != "api" && has_option(command, *find_option(option_rows(), "--member"));
    return has_members ? std::vector<std::string_view>{"scope", "member"}
                       : std::vector<std::string_view>{"scope"};
}

Error too_many(std::string_view command, const std::string& argument, const Parsed& parsed) {
    return misuse(command == "drain"
                      ? "drain needs one HOST or MEMBER, optionally followed by a SCOPE"
                      : "unexpected argument \"" + argument + "\": SCOPE is already \"" +
                            *parsed.text("scope") + "\"");
}

/// An argument with "://" is the SOURCE wherever it is.
Result<void> assign_arguments(std::string_view command, Parsed& parsed) {
    auto keys = argument_keys(command);
    if (parsed.flag("scope")) {
        std::erase(keys, "scope");
    }
    std::size_t next = 0;
    const std::vector<std::string> arguments = parsed.texts("place");
    for (const std::string& argument : arguments) {
        if (argument.empty()) {
            return misuse("SCOPE is empty: expected the name of a cluster");
        }
        const std::size_t url = argument.find("://");
        if (command == "edit-config" && setting_problem(argument).empty() &&
            argument.find('=') < url) {
            parsed.add("set", argument);
        } else if (url != std::string::npos ||
                   (next == 0 && !parsed.flag("url") && !parsed.flag("scope") &&
                    patroni::looks_like_source(argument))) {
            if (parsed.flag("url")) {
                return misuse("two sources are given as URLs; give one");
            }
            parsed.add("url", (url == std::string::npos ? "http://" : "") + argument);
        } else if (const auto slash = argument.find(":/"); slash != std::string::npos) {
            return misuse("did you mean " + std::string(argument).insert(slash + 1, "/") + "?");
        } else if (next == keys.size()) {
            return too_many(command, argument, parsed);
        } else {
            parsed.add(keys[next], argument);
            next += keys[next] == "member" ? 0 : 1;
        }
    }
    return {};
}

Result<void> check_arguments(std::string_view command, const Parsed& parsed) {
    if (command == "drain" && !parsed.flag("word")) {
        return misuse("drain needs one HOST or MEMBER, optionally followed by a SCOPE");
    }
    if (command == "silence") {
        if (!parsed.flag("word")) {
            return misuse("silence needs a SCOPE and a time, such as 30min or 2h");
        }
        if (auto problem = silence_problem(*parsed.text("word")); !problem.empty()) {
            return misuse(std::move(problem));
        }
    }
    return {};
}

/// Removes the words after `--` and returns them. `logs` has the short options of kubectl.
std::vector<std::string> take_passed_on(std::string_view command, std::vector<std::string>& words) {
    if (command != "psql" && command != "logs") {
        return {};
    }
    const auto dashes = std::ranges::find(words, "--");
    std::vector<std::string> rest(dashes == words.end() ? dashes : dashes + 1, words.end());
    words.erase(dashes, words.end());
    if (command == "logs") {
        std::ranges::replace(words, std::string("-f"), std::string("--follow"));
        std::ranges::replace(words, std::string("-p"), std::string("--previous"));
    }
    return rest;
}

}  // namespace

std::chrono::seconds usual_notice() {
    return std::chrono::seconds(
        *patroni::parse_integer<int>(find_option(option_rows(), "--announce")->usual));
}

bool has_option(std::string_view command, const OptionSpec& option) {
    const auto owners = parts_of(option.commands);
    if (command == "check fleet" && owners.empty()) {
        return list_has(k_console_options, option.key) || option.key == "verbose";
    }
    return owners.empty() || std::ranges::find(owners, command) != owners.end();
}

bool uses_option(std::string_view command, const OptionSpec& option) {
    if (command == "silence" && option.commands.empty()) {
        return list_has(k_console_options, option.key);
    }
    return has_option(command, option) &&
           std::ranges::none_of(k_unused_options, [&](const UnusedOptions& unused) {
               return list_has(unused.commands, command) && list_has(unused.keys, option.key);
           });
}

bool is_about_source(const OptionSpec& option) {
    return option.commands.empty() && (option.heading == k_source || option.heading == k_access);
}

bool is_change(std::string_view command) {
    return has_option(command, *find_option(option_rows(), "--dry-run"));
}

void set_kubernetes_options(std::string_view command, Options& options) {
    const auto is = [command](std::string_view names) {
        return std::ranges::count(parts_of(names), command) > 0;
    };
    // `restart demo-1` must not restart all members of its cluster.
    options.scope_may_be_pod = !is("restart,reinit,reload,flush,remove,drain,silence,serve,follow");
    options.uses_kubectl = !is("serve,follow,check fleet") && !options.all;
    options.accepts_published = is("status,explain,wait,doctor,postmortem");
}

bool is_pod_name(std::string_view name) {
    name = name.substr(0, name.find('@'));
    const auto dash = name.rfind('-');
    return dash != std::string_view::npos &&
           patroni::parse_integer<unsigned>(name.substr(dash + 1));
}

std::string scope_of_argument(const std::string& argument) {
    const auto parts = patroni::split(argument, '/');
    if (parts.size() == 2 && parts[0] == "pod" && is_pod_name(parts[1])) {
        return std::string(parts[1]);  // As `kubectl get -o name` prints it.
    }
    const auto is_group = [](std::string_view part) {
        return !part.empty() && patroni::is_digit(part.front());
    };
    const bool has_group = parts.size() == 3 && is_group(parts[2]);
    if ((parts.size() != 2 && !has_group) || parts[1].empty() || is_group(parts[1])) {
        return argument;
    }
    const std::string scope = std::string(parts[1]) + "@" + std::string(parts[0]);
    return has_group ? scope + "/" + std::string(parts[2]) : scope;
}

std::size_t command_index(const std::vector<std::string>& arguments) {
    std::size_t i = 0;
    while (i < arguments.size() && arguments[i].size() > 1 && arguments[i][0] == '-') {
        const OptionSpec* option = find_option(option_rows(), arguments[i]);
        i += option != nullptr && option->takes_value() ? 2 : 1;
    }
    return std::min(i, arguments.size());
}

bool is_wanted(const std::string& scope, const Options& options) {
    return scope.empty() || patroni::selects_cluster(options.scope.value_or(""), scope);
}

Result<Options> parse_options(std::string_view command, std::span<const std::string> arguments,
                              Options given) {
    const OptionSpec& help = option_rows().back();
    std::vector<std::string> words(arguments.begin(), arguments.end());
    if (command == "pause" || command == "resume") {
        std::erase(words, "--wait");  // Earlier versions had it.
    }
    auto passed_on = take_passed_on(command, words);
    auto read = read_command_line(option_rows(), arguments_of(command), help, words);
    if (const auto* mistake = std::get_if<Mistake>(&read)) {
        return misuse(message_for(*mistake, command));
    }
    if (const auto* wanted = std::get_if<HelpWanted>(&read)) {
        Options options;
        options.help = wanted->name == "-h" ? Help::brief : Help::full;
        return options;
    }
    auto& parsed = std::get<Parsed>(read);
    if (auto fits = check_command(parsed, command); !fits) {
        return std::move(fits).error();
    }
    if (given.url) {
        parsed.add("url", *given.url);
    }
    if (given.scope) {
        parsed.add("scope", *given.scope);
    }
    if (auto assigned = assign_arguments(command, parsed); !assigned) {
        return std::move(assigned).error();
    }
    if (auto checked = check_arguments(command, parsed); !checked) {
        return std::move(checked).error();
    }
    Options options = options_of(parsed, std::move(given));
    options.passed_on = std::move(passed_on);
    set_kubernetes_options(command, options);
    return options;
}

}  // namespace patctl
