#include "patctl/options/help.hpp"

#include "base/build_version.hpp"
#include "base/text.hpp"
#include "patctl/options/help_texts.hpp"

#include <algorithm>
#include <utility>

namespace patctl {
namespace {

constexpr std::string_view k_first_examples =
    "Examples:\n"
    "  # Show the primary and the health of each replica. The URL is that of any member.\n"
    "  patctl status http://10.0.0.1:8008\n"
    "  # Find the cause of a problem in the cluster batman. The URL is that of etcd.\n"
    "  patctl doctor etcd3://10.0.0.1 batman\n"
    "  # See what a switchover would do. Without --dry-run, patctl asks before it starts.\n"
    "  patctl switchover etcd3://10.0.0.1 batman --candidate pg2 --dry-run\n";

constexpr std::string_view k_any_source =
    "SCOPE is the name of a cluster. SOURCE is the URL of any member, http://HOST:PORT, or of\n"
    "the DCS: etcd3://HOST, etcd://, consul://, zookeeper:// or "
    "kubernetes://[CONTEXT]/NAMESPACE.\n";
constexpr std::string_view k_dcs_source =
    "SCOPE is the name of a cluster. SOURCE is the URL of the DCS: etcd3://HOST, etcd://,\n"
    "consul://, zookeeper:// or kubernetes://[CONTEXT]/NAMESPACE.\n";
constexpr std::string_view k_kubernetes_source =
    "SCOPE is the name of a cluster or of a pod. SOURCE is kubernetes://[CONTEXT]/NAMESPACE.\n";
constexpr std::string_view k_default_sources =
    "Without a source, patctl uses the URL in PATCTL_SOURCE, or the first configuration file of:\n"
    "PATRONICTL_CONFIG_FILE, $XDG_CONFIG_HOME/patroni/patronictl.yaml (default: ~/.config),\n"
    "/etc/patroni/*.yml, /etc/patroni.yml. Without these, it uses the kubeconfig or the pod.\n";

std::string padded(std::string text, std::size_t width) {
    text.resize(std::max(text.size(), width), ' ');
    return text;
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
    for (const auto line : patroni::split(own_text(command, option).value_or(option.help), '\n')) {
        text += "  " + padded(left, k_left) + std::string(line) + "\n";
        left.clear();
    }
    return text;
}

/// True for the options of all commands or of all changes, unless they have another meaning here.
bool is_shared(std::string_view command, const OptionSpec& option) {
    const bool is_common =
        option.commands.empty() || option.key.starts_with("api-") || option.heading == k_change;
    return is_common && !own_text(command, option);
}

std::string own_options(std::string_view command) {
    std::string lines;
    std::string redefined;  // Shared options with another meaning are the least important ones.
    for (const auto& option : option_rows()) {
        if (uses_option(command, option) && !is_shared(command, option)) {
            (option.commands.empty() ? redefined : lines) += option_line(command, option);
        }
    }
    lines += redefined;
    return lines.empty() ? lines : "\n" + std::string(k_own) + ":\n" + lines;
}

std::string shared_options(std::string_view command) {
    std::string text;
    std::string_view heading;
    for (const auto& option : option_rows()) {
        if (!uses_option(command, option) || !is_shared(command, option)) {
            continue;
        }
        if (option.heading != heading) {
            heading = option.heading;
            text += "\n" + std::string(heading) + ":\n";
        }
        text += option_line(command, option);
    }
    return text;
}

/// Explains SOURCE and SCOPE. It is empty for a command without a source.
std::string about_sources(std::string_view command) {
    for (const auto& [option, text] : {std::pair{"--api", k_any_source},
                                       {"--etcd3", k_dcs_source},
                                       {"--kubernetes", k_kubernetes_source}}) {
        if (uses_option(command, *find_option(option_rows(), option))) {
            return "\n" + std::string(text) + std::string(k_default_sources);
        }
    }
    return {};
}

std::string command_line(std::string_view name, std::string_view summary) {
    return "  " + padded(std::string(name), 17) + std::string(summary) + "\n";
}

/// It is empty if this program lacks the command, as the demos do.
std::string group_line(std::string_view name, const FurtherCommands& further) {
    const auto rows = command_rows();
    if (const auto row = std::ranges::find(rows, name, &CommandRow::name); row != rows.end()) {
        return command_line(name, row->summary);
    }
    const auto other = std::ranges::find(further, name, &FurtherCommand::name);
    return other == further.end() ? std::string() : command_line(name, other->help);
}

}  // namespace

std::string overview(const FurtherCommands& further) {
    std::string text =
        "patctl - inspect and manage PostgreSQL clusters run by Patroni\n\n"
        "usage: patctl COMMAND [SOURCE] [OPTIONS] [SCOPE]\n\n";
    text += k_first_examples;
    for (const CommandGroup& group : command_groups()) {
        text += "\n" + std::string(group.task) + ":\n";
        for (const std::string_view name : parts_of(group.commands)) {
            text += group_line(name, further);
        }
    }
    if (std::ranges::count(further, true, &FurtherCommand::is_of_patronictl) > 0) {
        text += "\nThe commands of patronictl, with its options and its output:\n";
    }
    for (const auto& row : further) {
        if (row.is_of_patronictl) {
            text += command_line(row.name, row.help);
        }
    }
    text += "\n" + std::string(k_any_source) + std::string(k_default_sources);
    text +=
        "Options that replace SOURCE: --registrator URL, --etcd3 HOSTS, --etcd HOSTS,\n"
        "--consul HOSTS, --zookeeper HOSTS, --kubernetes NAMESPACE, --api URLS, --members LIST,\n"
        "-d URL and -c FILE.\n";
    text +=
        "\npatctl COMMAND -h shows examples, exit codes and options; --help adds the shared "
        "options.\nSee also: patctl --version, patctl completion bash|zsh|fish.\n";
    return text;
}

std::string command_help(const CommandRow& command, Help length) {
    const std::string name(command.name);
    std::string text = "usage: patctl " + name + " " + std::string(command.arguments) + "\n\n" +
                       std::string(command.description) + "\n\nExamples:\n";
    for (const auto example : patroni::split(command.examples, '\n')) {
        text += "  " + std::string(example) + "\n";
    }
    text += "\nExit codes:\n" + std::string(exit_code_lines(name)) + own_options(name);
    const std::string sources = about_sources(name);
    if (length == Help::full) {
        return text + shared_options(name) + sources;
    }
    return text + "\npatctl " + name + " --help adds the shared options" +
           (sources.empty() ? ".\n" : ", and explains SOURCE and SCOPE.\n");
}

std::string manual(const FurtherCommands& further) {
    std::string text = std::string(".TH PATCTL 1 \"\" \"patctl ") + patroni::build_version() +
                       "\" \"User Commands\"\n.SH NAME\npatctl \\- inspect and manage PostgreSQL "
                       "clusters run by Patroni\n"
                       ".SH OVERVIEW\n" +
                       patroni::verbatim_troff(overview(further)) + ".SH COMMANDS\n";
    for (const auto& row : command_rows()) {
        text += ".SS " + std::string(row.name) + "\n" +
                patroni::verbatim_troff(command_help(row, Help::full));
    }
    return text + ".SH SEE ALSO\n.BR patronictl (1)\n";
}

}  // namespace patctl
