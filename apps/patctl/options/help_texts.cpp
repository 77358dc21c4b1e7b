#include "patctl/options/help_texts.hpp"

#include "patctl/options/options.hpp"

namespace patctl {
namespace {

constexpr CommandGroup k_groups[] = {
    {"See the state of clusters", "status,watch,discover"},
    {"Find the cause of a problem", "doctor,explain,postmortem,health,logs,dcs dump"},
    {"Connect to a cluster", "dsn,wait,psql,follow,api"},
    {"Monitor clusters", "serve,check fleet,check,silence"},
    {"Change the leader", "switchover,failover,drain"},
    {"Maintain a cluster", "edit-config,restart,reload,reinit,pause,resume,flush,remove"},
    {"Switch between two sites", "demote-cluster,promote-cluster"},
};

struct OptionText {
    std::string_view commands;  ///< Comma-separated.
    std::string_view key;
    std::string_view help;
};
constexpr OptionText k_option_texts[] = {
    {"api", "member", "member that gets the request: its name, or HOST:PORT"},
    {"api", "timeout", "limit for the request (default: 2.5 s; longer for writes)"},
    {"api", "verbose", "also print the HTTP status and the headers; -vv traces requests"},
    {"check fleet", "verbose", "add a line for each number that is not OK"},
    {"check fleet,silence", "cacert", "CA file for a console that uses HTTPS"},
    {"check fleet,silence", "token-file", "file with the console's token; - for standard input"},
    {"demote-cluster", "anyway",
     "demote although the other site is not found, lacks WAL, has\n"
     "diverged, or is another database. Commits can be lost"},
    {"doctor", "timeout", "limit for each step (default: 2.5 s; Kubernetes: 10 s)"},
    {"doctor", "verbose",
     "also show each value of the configuration, and where it comes\n"
     "from; -vv traces requests"},
    {"drain", "anyway",
     "continue although etcd would lose its quorum, a server would not\n"
     "start again, or a leader may stay on the host"},
    {"drain", "peer-token-file", "file with the token for --server, if --token-file is Consul's"},
    {"drain", "server",
     "URL of a running patctl serve; it suppresses the alerts of the\n"
     "host's members until they are back, for at most 1 h"},
    {"edit-config", "anyway", "also send values that would be ignored or do harm"},
    {"edit-config", "quiet", "do not print the plan"},
    {"failover", "anyway", "promote a candidate that has not caught up; commits can be lost"},
    {"follow", "listen", "serve clients on the socket unix:PATH, not on standard input"},
    {"postmortem", "timeout",
     "limit for a request (default: 2.5 s); reading a host may take\n"
     "24 times as long"},
    {"promote-cluster", "anyway",
     "promote although WAL is missing, or both sites would accept writes"},
    {"reinit", "anyway",
     "first cancel what a busy member is doing; implies\n"
     "--accept-data-loss"},
    {"remove", "anyway", "also delete the keys of a running cluster"},
    {"restart", "announce",
     "announce each restart this long before, so that routers can\n"
     "prepare for it (at least loop_wait + 1 s)"},
    {"restart", "anyway",
     "restart although a server may not start again, a replica is\n"
     "missing, or commits would be blocked"},
    {"resume", "anyway", "implies --accept-data-loss"},
    {"serve", "store", "watch the DCS at URL, and call it NAME; repeatable"},
    {"status", "quiet", "with --check: print nothing if the cluster is healthy"},
    {"status", "verbose", "show more columns; -vv traces requests"},
    {"switchover", "anyway",
     "continue although configuration files are invalid, or the leader\n"
     "is unreachable. Commits can be lost"},
    {"wait", "timeout", "how long to wait (default: 5 min)"},
};

struct ExitCodeText {
    std::string_view commands;  ///< Comma-separated.
    std::string_view lines;
};
constexpr ExitCodeText k_exit_code_texts[] = {
    {"api",
     "  0  an HTTP status below 400\n"
     "  1  an HTTP status of 400 or higher, or the write was refused\n"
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
     "  0  the cluster is healthy, even if it is paused\n"
     "  1  it is degraded, or a primary was found although the DCS cannot be read\n"
     "  2  it has no leader, writes fail, or two servers may accept them\n"
     "  3  its state is unknown, the source has no cluster, or the options are wrong\n"
     "  Of several clusters, the worst decides: 2, then 3, then 1.\n"},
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
     "  3  a problem was found, or PostgreSQL has refused your login. With --strict\n"
     "     also for AT RISK and INCOMPLETE\n"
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
    {"check fleet",
     "  0  OK\n"
     "  1  WARNING\n"
     "  2  CRITICAL\n"
     "  3  UNKNOWN, or the options are wrong\n"},
    {"silence",
     "  0  the silence was set\n"
     "  2  wrong options, or the console has refused it\n"
     "  5  the console could not be reached\n"},
    {"watch,follow,serve",
     "  0  it was stopped\n"
     "  2  wrong options or configuration\n"
     "  Any other code: it could not continue.\n"},
};
constexpr std::string_view k_change_codes =
    "  0  done, scheduled or not needed; with --dry-run, the change is possible\n"
    "  1  refused, not done as requested, or carried out with a bad effect such as blocked\n"
    "     commits; with --dry-run, also a serious warning\n"
    "  2  wrong options or configuration, or no terminal for the confirmation\n"
    "  4  the result is unknown. Run patctl status before you repeat the command\n"
    "  5  nothing could be reached, so nothing was changed\n";

}  // namespace

std::span<const CommandGroup> command_groups() {
    return k_groups;
}

std::optional<std::string_view> own_text(std::string_view command, const OptionSpec& option) {
    for (const OptionText& text : k_option_texts) {
        if (list_has(text.commands, command) && text.key == option.key) {
            return text.help;
        }
    }
    if (option.key == "timeout" && is_change(command)) {
        return "limit for the whole command (default: 5 min for each change)";
    }
    return std::nullopt;
}

std::string_view exit_code_lines(std::string_view command) {
    if (is_change(command)) {
        return k_change_codes;
    }
    for (const ExitCodeText& text : k_exit_code_texts) {
        if (list_has(text.commands, command)) {
            return text.lines;
        }
    }
    return {};
}

}  // namespace patctl
