#include "patctl/options/help_texts.hpp"

#include "patctl/options/options.hpp"

#include <algorithm>

namespace patctl {
namespace {

struct OptionText {
    std::string_view command;
    std::string_view key;
    std::string_view help;
};
constexpr OptionText k_option_texts[] = {
    {"api", "member", "name of the member, or HOST:PORT"},
    {"api", "timeout", "limit for the request (default: 2.5; longer for writes)"},
    {"demote-cluster", "anyway",
     "demote although the other site lacks WAL, has diverged, or is\n"
     "another database. Commits can be lost"},
    {"doctor", "timeout", "limit for each step (default: 2.5; Kubernetes: 10)"},
    {"drain", "anyway",
     "continue although etcd would lose its quorum, a server would not\n"
     "start again, or a leader may stay on the host"},
    {"edit-config", "anyway", "also send values that would be ignored or do harm"},
    {"edit-config", "quiet", "do not print the plan"},
    {"failover", "anyway", "promote a candidate that has not caught up; commits can be lost"},
    {"follow", "timeout", "has no effect; put --timeout into the command of a change"},
    {"postmortem", "timeout", "limit for a request (default: 2.5); a host gets 24 times that"},
    {"promote-cluster", "anyway",
     "promote although WAL is missing, or both sites would accept writes"},
    {"reinit", "anyway",
     "first cancel what a busy member is doing. In follow, also accept\n"
     "the loss of a former primary's writes"},
    {"remove", "anyway", "also delete the keys of a running cluster"},
    {"restart", "announce", "announce it this long before, at least loop_wait + 1 s"},
    {"restart", "anyway",
     "restart although a server may not start again, a replica is\n"
     "missing, or commits would be blocked"},
    {"resume", "anyway",
     "in follow, accept the loss of a second primary's writes. On the\n"
     "command line, the plan only warns of it, even without this option"},
    {"status", "quiet", "with --check: print nothing if the cluster is healthy"},
    {"switchover", "anyway", "accept invalid files, or an unreachable leader; commits can be lost"},
    {"wait", "timeout", "limit for the whole command (default: 5min)"},
};

struct ExitCodeText {
    std::string_view commands;  ///< Comma-separated.
    std::string_view lines;
};
constexpr ExitCodeText k_exit_code_texts[] = {
    {"api",
     "  0  an HTTP status below 400\n"
     "  1  the request was refused\n"
     "  2  wrong options or configuration\n"
     "  4  the result of a write is unknown\n"
     "  5  no member responded\n"},
    {"health",
     "  0  HTTP status 200\n"
     "  1  another status\n"
     "  2  wrong options or configuration\n"
     "  5  the member did not respond\n"},
    {"discover",
     "  0  the source was read\n"
     "  2  wrong options or configuration\n"
     "  3  the list may be incomplete\n"
     "  5  the source could not be read, or has no such cluster\n"},
    {"status",
     "  0  all members responded, even if some are unhealthy. For monitoring, use --check\n"
     "  2  wrong options or configuration\n"
     "  3  the source or some members did not respond\n"
     "  5  nothing could be read\n"
     "With --check:\n"
     "  0  the cluster is healthy\n"
     "  1  it is degraded\n"
     "  2  writes fail, or two servers may accept them\n"
     "  3  its state is unknown, or the options are wrong\n"},
    {"explain,dcs dump",
     "  0  the cluster was read, whatever its state\n"
     "  2  wrong options or configuration\n"
     "  5  the source could not be read, or has no such cluster\n"},
    {"wait",
     "  0  the state was reached\n"
     "  1  it was not reached in time\n"
     "  2  wrong options or configuration\n"
     "  5  the source could not be read, or has no such cluster\n"},
    {"dsn",
     "  0  a member was found\n"
     "  1  there is no suitable member\n"
     "  2  wrong options or configuration\n"
     "  5  the source could not be read, or has no such cluster\n"},
    {"doctor",
     "  0  no problem was found, even with AT RISK or INCOMPLETE\n"
     "  2  wrong options or configuration\n"
     "  3  a problem was found, or with --strict a risk\n"
     "  5  a problem was found, and no member is healthy\n"},
    {"postmortem",
     "  0  the logs were read, whether or not they show an incident\n"
     "  2  wrong options or configuration\n"
     "  3  some logs could not be read\n"
     "  5  no log could be read\n"},
    {"psql,logs",
     "  2  wrong options or configuration\n"
     "  5  the source could not be read, or has no such cluster\n"
     "  Once kubectl has started, the exit code is its own.\n"},
    {"silence",
     "  0  the silence was set\n"
     "  2  wrong options or configuration\n"
     "  Any other code: the console has refused it, or could not be reached.\n"},
    {"watch,follow,serve",
     "  0  it was stopped\n"
     "  2  wrong options or configuration\n"
     "  Any other code: it could not continue.\n"},
};
constexpr std::string_view k_change_codes =
    "  0  done or scheduled; with --dry-run, the change is possible\n"
    "  1  refused, or not done as requested; with --dry-run, also a serious warning\n"
    "  2  wrong options or configuration, or no terminal for the confirmation\n"
    "  4  the result is unknown. Run patctl status before you repeat the command\n"
    "  5  nothing could be reached, so nothing was changed\n";

}  // namespace

std::string_view option_help(std::string_view command, const OptionSpec& option) {
    for (const OptionText& text : k_option_texts) {
        if (text.command == command && text.key == option.key) {
            return text.help;
        }
    }
    if (option.key == "timeout" && is_change(command)) {
        return "limit for the whole command (default: 5min for each change)";
    }
    return option.help;
}

std::string_view exit_code_lines(std::string_view command) {
    if (is_change(command)) {
        return k_change_codes;
    }
    for (const ExitCodeText& text : k_exit_code_texts) {
        if (std::ranges::count(parts_of(text.commands), command) > 0) {
            return text.lines;
        }
    }
    return {};
}

}  // namespace patctl
