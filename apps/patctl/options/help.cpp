#include "patctl/options/help.hpp"

#include "base/build_version.hpp"
#include "base/text.hpp"
#include "patctl/options/help_texts.hpp"

#include <algorithm>

namespace patctl {
namespace {

constexpr std::string_view k_sources =
    "\nSCOPE is the name of a cluster. SOURCE is the URL of any member, http://HOST:PORT, or of\n"
    "the DCS: etcd3://HOST, etcd://, consul://, zookeeper:// or kubernetes://[CONTEXT]/NAMESPACE.\n"
    "Without a source, patctl uses the URL in PATCTL_SOURCE, or the first configuration file of:\n"
    "PATRONICTL_CONFIG_FILE, $XDG_CONFIG_HOME/patroni/patronictl.yaml (default: ~/.config),\n"
    "/etc/patroni/*.yml, /etc/patroni.yml. Without these, it uses the kubeconfig or the pod.\n";

std::string padded(std::string text, std::size_t width) {
    text.resize(std::max(text.size(), width), ' ');
    return text;
}

bool is_source_without_store(const OptionSpec& option) {
    return option.key == "registrator" || option.key == "api" || option.key == "members";
}

std::string option_line(std::string_view command, const OptionSpec& option) {
    // The first name is the long one. Other long names are not shown.
    const auto names = parts_of(option.names);
    const auto letter = std::ranges::find(names, 2U, &std::string_view::size);
    std::string left = letter != names.end() ? std::string(*letter) + ", " : "    ";
    left += std::string(names[0]);
    if (option.takes_value()) {
        left += " " + value_word(option);
    }
    constexpr std::size_t k_left = 28;
    if (left.size() >= k_left) {
        left += "\n" + std::string(k_left + 2, ' ');
    }
    std::string text;
    for (const auto line : patroni::split(option_help(command, option), '\n')) {
        text += "  " + padded(left, k_left) + std::string(line) + "\n";
        left.clear();
    }
    return text;
}

/// True for the options of all commands, and for the login of all changes.
bool is_shared(const OptionSpec& option) {
    return option.commands.empty() || option.key.starts_with("api-");
}

std::string own_options(const CommandRow& command) {
    std::string lines;
    for (const auto& option : option_rows()) {
        if (has_option(command.name, option) && !is_shared(option)) {
            lines += option_line(command.name, option);
        }
    }
    return lines.empty() ? lines : "\n" + std::string(k_own) + ":\n" + lines;
}

std::string shared_options(const CommandRow& command) {
    std::string text;
    std::string_view heading;
    for (const auto& option : option_rows()) {
        if (!has_option(command.name, option) || !is_shared(option) ||
            (command.needs_store && is_source_without_store(option))) {
            continue;
        }
        if (option.heading != heading) {
            heading = option.heading;
            text += "\n" + std::string(heading) + ":\n";
        }
        text += option_line(command.name, option);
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
                       "\n" + own_options(command);
    text += "\nExamples:\n";
    for (const auto example : patroni::split(command.examples, '\n')) {
        text += "  " + std::string(example) + "\n";
    }
    if (const std::string_view codes = exit_code_lines(command.name); !codes.empty()) {
        text += "\nExit codes:\n" + std::string(codes);
    }
    text += shared_options(command);
    if (asks_clusters) {
        text += k_sources;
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
