#include "patronictl/patronictl_program.hpp"

#include "base/text.hpp"
#include "client_config/load.hpp"
#include "patctl/commands/commands.hpp"
#include "patronictl/click_help.hpp"
#include "patronictl/patctl_source.hpp"
#include "patronictl/patronictl_commands.hpp"
#include "patronictl/patronictl_failure.hpp"
#include "patronictl/prompts.hpp"
#include "patronictl/session.hpp"
#include "python/python_text.hpp"

#include <algorithm>
#include <array>
#include <csignal>
#include <functional>
#include <poll.h>
#include <unistd.h>

namespace patronictl {
namespace {

using patroni::client_config::Dialect;

constexpr std::array k_global_options{
    OptionSpec{"config_file", "--config-file,-c", OptionKind::text, "Configuration file or folder"},
    OptionSpec{"dcs_url", "--dcs-url,--dcs,-d", OptionKind::text,
               "The store: [SCHEME://]HOST[:PORT][/NAMESPACE]"},
    OptionSpec{"insecure", "--insecure,-k", OptionKind::flag,
               "Do not verify certificates of members"},
};

/// One run: global options, the command, its own options, and its work. Errors are found in this
/// order, as in click. For example, a missing configuration is reported before an invalid option of
/// the command.
class ProgramRun {
public:
    ProgramRun(std::string_view name, Streams& streams, std::optional<PatctlSource> source)
        : streams_(streams), source_(std::move(source)) {
        const auto columns = streams.environment.variable("COLUMNS");
        help_ = {.name = name,
                 .help = "Show and change PostgreSQL clusters under Patroni.",
                 .options = k_global_options,
                 .commands = {command_table().begin(), command_table().end()},
                 .width = help_width(
                     columns ? patroni::parse_integer<std::size_t>(*columns).value_or(80) : 80)};
    }

    int dispatch(const std::vector<std::string>& arguments) {
        if (arguments.empty()) {
            return show_help();
        }
        std::vector<std::string> rest;
        const auto global =
            parse_command_line(k_global_options, {}, arguments, Arguments::end_options, &rest);
        if (global.kind != ParseOutcome::Kind::parsed) {
            return end(global, nullptr);
        }
        if (rest.empty()) {
            return usage_error("Missing command.");
        }
        const CommandSpec* command = find(rest.front());
        if (command == nullptr && looks_like_option(rest.front())) {
            return show_help();
        }
        if (command == nullptr) {
            return usage_error("No such command " + python::repr(rest.front()) + ".");
        }
        Session session(streams_, source_ ? std::move(source_->settings) : load(global.parsed),
                        log_level(), source_ ? source_->members : nullptr,
                        source_ ? source_->limit : std::nullopt);
        const auto parsed =
            parse_command_line(command->options, command->arguments, std::span(rest).subspan(1));
        if (parsed.kind != ParseOutcome::Kind::parsed) {
            return end(parsed, command);
        }
        return command->run(session, parsed.parsed);
    }

private:
    /// click reads such a word as an option, and then finds no command.
    static bool looks_like_option(std::string_view word) {
        const char first = word.empty() ? 'x' : word.front();
        return !patroni::is_letter(first) && !patroni::is_digit(first) &&
               static_cast<unsigned char>(first) < 0x80;
    }

    static const CommandSpec* find(std::string_view name) {
        const auto table = command_table();
        const auto found = std::ranges::find(table, name, &CommandSpec::name);
        return found == table.end() ? nullptr : *found;
    }

    /// The last of these variables takes precedence, as in Patroni.
    std::string log_level() const {
        std::string level = "WARNING";
        for (const auto* name : {"LOGLEVEL", "PATRONI_LOGLEVEL", "PATRONI_LOG_LEVEL"}) {
            level = streams_.environment.variable(name).value_or(level);
        }
        if (!is_log_level(level)) {
            throw Fail("Unknown level: " + python::repr(level));
        }
        return level;
    }

    /// Errors in parts of the configuration are thrown when a command needs them.
    patroni::client_config::Settings load(const Parsed& global) const {
        patroni::client_config::LoadOptions choices;
        choices.path = global.text("config_file");
        choices.dcs_url = global.text("dcs_url");
        choices.insecure = global.flag("insecure");
        auto loaded =
            patroni::client_config::load(choices, streams_.environment, Dialect::patronictl);
        if (!loaded) {
            throw Fail(to_line(loaded.error()));
        }
        return std::move(*loaded);
    }

    int show_help() const {
        streams_.out(help_.text(nullptr));
        return 0;
    }

    /// Prints the usage and the message on standard error.
    int usage_error(const std::string& message) const {
        streams_.err(help_.usage_error(nullptr, message));
        return 2;
    }

    /// Ends a run after `--help` or an invalid command line.
    int end(const ParseOutcome& outcome, const CommandSpec* command) const {
        const bool is_help = outcome.kind == ParseOutcome::Kind::help;
        (is_help ? streams_.out : streams_.err)(help_.end(outcome, command));
        return is_help ? 0 : 2;
    }

    Streams& streams_;
    std::optional<PatctlSource> source_;
    ProgramHelp help_;
};

/// Handles Ctrl-C. Like click, it starts a new line, except at a prompt, where the terminal has
/// done so. Only async-signal-safe functions are allowed here.
void interrupted(int) {
    const std::string_view text = is_asking() ? "Aborted!\n" : "\nAborted!\n";
    pollfd errors{STDERR_FILENO, POLLOUT, 0};
    if (poll(&errors, 1, 0) == 1) {  // A full pipe must not block the exit.
        [[maybe_unused]] const auto written = write(STDERR_FILENO, text.data(), text.size());
    }
    _exit(1);
}

/// Converts the exceptions of failure.hpp to messages and exit codes.
int guard(const Streams& streams, const std::function<int()>& work) {
    try {
        return work();
    } catch (const Abort&) {
        streams.err("Aborted!\n");
    } catch (const std::exception& failure) {
        streams.err("Error: " + std::string(failure.what()) + "\n");
    }
    return 1;
}

}  // namespace

int run(std::string_view name, const std::vector<std::string>& arguments, Streams& unguarded) {
    Streams streams = unguarded.guarded();
    return guard(streams,
                 [&] { return ProgramRun(name, streams, std::nullopt).dispatch(arguments); });
}

int run_process(std::string_view name, const std::vector<std::string>& arguments) {
    std::signal(SIGINT, &interrupted);
    std::signal(SIGPIPE, SIG_IGN);
    auto streams = Streams::of_process();
    return run(name, arguments, streams);
}

patctl::FurtherCommands further_commands() {
    const auto run = [](const std::vector<std::string>& arguments, patctl::Terminal& terminal) {
        auto streams = Streams::of_process();
        streams.out = terminal.out;
        streams.err = terminal.err;
        streams.styled = terminal.styled;
        streams.out_is_terminal = terminal.out_is_terminal;
        streams.environment = terminal.environment;
        streams = streams.guarded();
        return guard(streams, [&] {
            PatctlSource source = take_source(arguments, terminal);
            const auto words = source.words;
            return ProgramRun("patctl", streams, std::move(source)).dispatch(words);
        });
    };
    patctl::FurtherCommands further;
    for (const auto* command : command_table()) {
        const auto own = patctl::command_rows();
        if (std::ranges::find(own, command->name, &patctl::CommandRow::name) != own.end()) {
            continue;  // patctl has its own command of this name.
        }
        further.push_back({command->name, command->help, run, true});
    }
    return further;
}

}  // namespace patronictl
