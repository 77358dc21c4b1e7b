#include "patctl/program.hpp"

#include "base/build_version.hpp"
#include "base/closest.hpp"
#include "codec/usage_hint.hpp"
#include "patctl/commands/commands.hpp"
#include "patctl/exit_code.hpp"
#include "patctl/failure.hpp"
#include "patctl/options/completion.hpp"
#include "patctl/options/help.hpp"

#include <algorithm>
#include <array>
#include <exception>

namespace patctl {
namespace {

/// Returns nullptr for commands of other parts of the program.
const CommandRow* find_command(const std::string& name) {
    const auto rows = command_rows();
    const auto found = std::find_if(rows.begin(), rows.end(),
                                    [&](const CommandRow& row) { return row.name == name; });
    return found == rows.end() ? nullptr : &*found;
}

/// With `--check` it is 3, because 2 means that there is no leader. The options could not be
/// parsed.
int usage_exit(const std::vector<std::string>& arguments) {
    const bool check = std::find(arguments.begin(), arguments.end(), "--check") != arguments.end();
    return check ? int{check_unknown} : int{exit_usage};
}

int unknown_command(const std::string& name, const std::vector<std::string>& arguments,
                    Terminal& terminal, const FurtherCommands& further) {
    std::vector<std::string_view> names;
    for (const auto& row : command_rows()) {
        names.push_back(row.name);
    }
    for (const auto& row : further) {
        names.push_back(row.name);
    }
    const auto close = patroni::closest(name, names);
    terminal.err("patctl: no such command: " + name +
                 (close.empty() ? std::string() : "; did you mean " + std::string(close) + "?") +
                 std::string(patroni::codec::k_usage_hint) + "patctl -h\n");
    return usage_exit(arguments);
}

/// Commands for shells and packages, which are not in the help.
std::optional<std::string> text_for_shells(const std::vector<std::string>& arguments,
                                           const Terminal& terminal,
                                           const FurtherCommands& further) {
    const std::string& word = arguments.empty() ? std::string() : arguments.front();
    if (word == "man" && arguments.size() == 1) {
        return manual(further);
    }
    constexpr std::array<std::string_view, 3> k_shells = {"bash", "zsh", "fish"};
    if (word == "completion" && arguments.size() == 2 &&
        std::ranges::count(k_shells, arguments[1]) > 0) {
        return std::string(completion_script(arguments[1]));
    }
    if (word == "complete" && arguments.size() > 1 && arguments[1] == "--") {
        std::string lines;
        for (const auto& found :
             completions({arguments.begin() + 2, arguments.end()}, terminal, further)) {
            lines += found + "\n";
        }
        return lines;
    }
    return std::nullopt;
}

/// Replaces `config set`, `config edit` and `config show`.
std::vector<std::string> with_command_names(std::vector<std::string> arguments) {
    const std::size_t index = command_index(arguments);
    if (index + 1 >= arguments.size() || arguments[index] != "config") {
        return arguments;
    }
    const std::string& what = arguments[index + 1];
    if (what == "show" || what == "edit" || what == "set") {
        arguments[index] = what == "show" ? "show-config" : "edit-config";
        arguments.erase(arguments.begin() + static_cast<std::ptrdiff_t>(index) + 1);
    }
    return arguments;
}

/// A command of patctl takes precedence over one of `further`.
int dispatch(const std::vector<std::string>& arguments, Terminal& terminal,
             const FurtherCommands& further) {
    const std::size_t index = command_index(arguments);
    const std::string word = index < arguments.size() ? arguments[index] : std::string();
    auto other = further.end();
    if (index + 1 < arguments.size()) {  // "check fleet"
        other =
            std::ranges::find(further, word + " " + arguments[index + 1], &FurtherCommand::name);
    }
    if (other == further.end()) {
        other = std::ranges::find(further, word, &FurtherCommand::name);
    }
    const bool is_ours = other == further.end() || find_command(word) != nullptr;
    if (is_ours && std::ranges::count(arguments, "--version") > 0) {
        terminal.out(std::string("patctl ") + patroni::build_version() + "\n");
        return exit_done;
    }
    if (index == arguments.size()) {
        const bool only_help = std::all_of(
            arguments.begin(), arguments.end(),
            [](const std::string& argument) { return argument == "-h" || argument == "--help"; });
        if (only_help) {
            terminal.out(overview(further));
            return exit_done;
        }
        terminal.err("patctl: no command given" + std::string(patroni::codec::k_usage_hint) +
                     "patctl -h\n");
        return usage_exit(arguments);
    }
    const CommandRow* command = find_command(word);
    if (command == nullptr && index + 1 < arguments.size()) {
        command = find_command(word + " " + arguments[index + 1]);  // "dcs dump"
    }
    if (command == nullptr && !is_ours) {
        return other->run(arguments, terminal);
    }
    if (command == nullptr) {
        return unknown_command(arguments[index], arguments, terminal, further);
    }
    return run_command(*command, arguments, terminal);
}

}  // namespace

int run_command(const CommandRow& command, const std::vector<std::string>& arguments,
                Terminal& terminal) {
    std::vector<std::string> rest = arguments;
    const auto name = rest.begin() + static_cast<std::ptrdiff_t>(command_index(arguments));
    rest.erase(name, name + (*name == command.name ? 1 : 2));  // "dcs dump" can be two words.
    const auto options = parse_options(command.name, rest);
    if (!options) {
        terminal.err("patctl " + std::string(command.name) + ": " + options.error().message +
                     std::string(patroni::codec::k_usage_hint) + "patctl " +
                     std::string(command.name) + " -h\n");
        // For a monitoring system, 2 means critical.
        return command.name == "check fleet" ? int{check_unknown} : usage_exit(arguments);
    }
    if (options->help) {
        terminal.out(command_help(command, *options->help));
        return exit_done;
    }
    return command.run(*options, terminal);
}

int run(const std::vector<std::string>& arguments, Terminal& unguarded,
        const FurtherCommands& further) {
    Terminal terminal = unguarded.guarded();
    try {
        if (const auto text = text_for_shells(arguments, terminal, further)) {
            unguarded.out(*text);
            return exit_done;
        }
        return dispatch(with_command_names(arguments), terminal, further);
    } catch (const patroni::Failure& failure) {
        return report_failure(failure.error(), terminal);
        // Commands handle expected errors, so this is a defect.
    } catch (const std::exception& failure) {
        terminal.err("patctl: internal error: " + std::string(failure.what()) + "\n");
        return exit_failed;
    }
}

}  // namespace patctl
