#include "patctl/options/help.hpp"

#include "base/build_version.hpp"
#include "base/text.hpp"

#include <algorithm>

namespace patctl {
namespace {

constexpr std::string_view k_sources =
    "\nSCOPE is the name of a cluster. SOURCE is the URL of any member, http://HOST:PORT, or of\n"
    "the DCS: etcd3://HOST, etcd://, consul://, zookeeper:// or kubernetes://[CONTEXT]/NAMESPACE.\n"
    "Without a source, patctl uses the URL in PATCTL_SOURCE, or the first configuration file of:\n"
    "PATRONICTL_CONFIG_FILE, $XDG_CONFIG_HOME/patroni/patronictl.yaml (default: ~/.config),\n"
    "/etc/patroni/*.yml, /etc/patroni.yml. Without these, it uses the kubeconfig or the pod.\n";
constexpr std::string_view k_default_codes =
    "0 success, 2 wrong options or configuration,\n"
    "3 some members did not respond, 5 nothing could be read.";
constexpr std::string_view k_request_codes =
    "0 success, 1 another HTTP status, 2 wrong options or configuration,\n"
    "3 some members did not respond, 4 unknown result of a write, 5 nothing could be read.";
constexpr std::string_view k_wait_codes =
    "0 success, 1 no such state or member in time,\n"
    "2 wrong options or configuration, 5 nothing could be read.";
constexpr std::string_view k_change_codes =
    "0 done or scheduled, 1 refused or failed,\n"
    "2 wrong options or configuration, 4 unknown result, 5 nothing could be reached.";

bool changes(std::string_view command) {
    return has_option(command, *find_option(option_rows(), "--dry-run"));
}

std::string_view exit_codes(std::string_view command) {
    if (changes(command)) {
        return k_change_codes;
    }
    if (command == "wait" || command == "dsn") {
        return k_wait_codes;
    }
    return command == "api" || command == "health" ? k_request_codes : k_default_codes;
}

std::string padded(std::string text, std::size_t width) {
    text.resize(std::max(text.size(), width), ' ');
    return text;
}

/// Returns the text of an option, which can depend on the command.
std::string_view option_help(std::string_view command, const OptionSpec& option) {
    struct Special {
        std::string_view command, key, help;
    };
    constexpr Special k_specials[] = {
        {"api", "member", "name of the member, or HOST:PORT"},
        {"api", "timeout", "limit for the request (default: 2.5; longer for writes)"},
        {"doctor", "timeout", "limit for each of two steps (default: 2.5; Kubernetes: 10)"},
        {"follow", "timeout", "limit for each change (default: 5min)"},
        {"postmortem", "timeout", "limit for a request (default: 2.5); a host gets 24 times that"},
        {"restart", "announce", "announce it this long before, at least loop_wait + 1 s"},
        {"resume", "anyway", "for clients of follow: accept the loss of a second primary's writes"},
        {"switchover", "anyway", "override checks: server files, leader that does not respond"},
        {"wait", "timeout", "limit for the whole command (default: 5min)"},
    };
    for (const Special& special : k_specials) {
        if (special.command == command && special.key == option.key) {
            return special.help;
        }
    }
    return option.key == "timeout" && changes(command)
               ? "limit for the whole command (default: 5min for each change)"
               : option.help;
}

bool is_source_without_store(const OptionSpec& option) {
    return option.key == "registrator" || option.key == "api" || option.key == "members";
}

std::string option_lines(const CommandRow& command) {
    std::string text;
    std::string_view heading;
    for (const auto& option : option_rows()) {
        if (!has_option(command.name, option) ||
            (command.needs_store && is_source_without_store(option))) {
            continue;
        }
        if (option.heading != heading) {
            heading = option.heading;
            text += "\n" + std::string(heading) + ":\n";
        }
        // The first name is the long one. Other long names are not shown.
        const auto names = parts_of(option.names);
        const auto letter = std::ranges::find(names, 2U, &std::string_view::size);
        std::string left = letter != names.end() ? std::string(*letter) + ", " : "    ";
        left += std::string(names[0]);
        if (option.takes_value()) {
            left += " " + value_word(option);
        }
        constexpr std::size_t k_left = 28;
        text += "  " +
                (left.size() < k_left ? padded(left, k_left)
                                      : left + "\n" + std::string(k_left + 2, ' ')) +
                std::string(option_help(command.name, option)) + "\n";
    }
    return text;
}

}  // namespace

std::string overview(const FurtherCommands& further) {
    std::string text =
        "patctl - inspect and manage PostgreSQL clusters run by Patroni\n\n"
        "usage: patctl COMMAND [SOURCE] [OPTIONS] [SCOPE]\n\n";
    const auto add = [&text](std::string_view name, std::string_view summary) {
        text += "  " + padded(std::string(name), 17) + std::string(summary) + "\n";
    };
    for (const auto& row : command_rows()) {
        add(row.name, row.summary);
    }
    for (const auto& row : further) {
        if (!row.is_of_patronictl) {
            add(row.name, row.help);
        }
    }
    if (std::ranges::count(further, true, &FurtherCommand::is_of_patronictl) > 0) {
        text += "\nThe commands of patronictl, with its options (patctl COMMAND --help):\n\n";
    }
    for (const auto& row : further) {
        if (row.is_of_patronictl) {
            add(row.name, row.help);
        }
    }
    text += k_sources;
    text +=
        "Options that replace SOURCE: --registrator URL, --etcd3 HOSTS, --etcd HOSTS,\n"
        "--consul HOSTS, --zookeeper HOSTS, --kubernetes NAMESPACE, --api URLS, --members LIST,\n"
        "-d URL and -c FILE.\n";
    text +=
        "\nSee also: patctl COMMAND -h (all options, with examples), patctl --version,\n"
        "patctl completion bash|zsh|fish.\n";
    return text;
}

std::string command_help(const CommandRow& command) {
    const bool asks_clusters = has_option(command.name, *find_option(option_rows(), "--etcd3"));
    std::string text = "usage: patctl " + std::string(command.name) + " " +
                       std::string(command.arguments) + "\n\n" + std::string(command.description) +
                       "\n" + option_lines(command);
    if (asks_clusters) {
        text += std::string(k_sources) + "\nExit codes: " + std::string(exit_codes(command.name)) +
                "\n";
    }
    text += "\nExamples:\n";
    for (const auto example : patroni::split(command.examples, '\n')) {
        text += "  " + std::string(example) + "\n";
    }
    return text;
}

std::string manual(const FurtherCommands& further) {
    std::string text = std::string(".TH PATCTL 1 \"\" \"patctl ") + patroni::build_version() +
                       "\" \"User Commands\"\n.SH NAME\npatctl \\- inspect and manage PostgreSQL "
                       "clusters run by Patroni\n"
                       ".SH OVERVIEW\n" +
                       patroni::verbatim_troff(overview(further)) + ".SH COMMANDS\n";
    for (const auto& row : command_rows()) {
        text += ".SS " + std::string(row.name) + "\n" + patroni::verbatim_troff(command_help(row));
    }
    return text + ".SH SEE ALSO\n.BR patronictl (1)\n";
}

}  // namespace patctl
