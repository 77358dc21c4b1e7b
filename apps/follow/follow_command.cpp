#include "follow/follow_command.hpp"

#include "base/named_file.hpp"
#include "base/text.hpp"
#include "client_config/known_members.hpp"
#include "codec/roster_types.hpp"
#include "daemon_support/listener.hpp"
#include "daemon_support/process.hpp"
#include "daemon_support/systemd.hpp"
#include "entry_points/runtime_impl.hpp"
#include "follow/client_request.hpp"
#include "follow/follower.hpp"
#include "follow/input_reader.hpp"
#include "follow/socket_clients.hpp"
#include "monitor/known_members_writer.hpp"
#include "monitor/monitor_impl.hpp"
#include "patctl/commands/commands.hpp"
#include "patctl/exit_code.hpp"
#include "patctl/failure.hpp"
#include "patctl/reporter.hpp"
#include "patctl/source/source.hpp"
#include "patctl/stop_signals.hpp"
#include "roster/merge.hpp"
#include "transport/loop_timer.hpp"

#include <chrono>
#include <csignal>
#include <filesystem>
#include <optional>
#include <string>
#include <unistd.h>
#include <utility>

namespace follow {
namespace {

using patctl::Options;
using patctl::Terminal;

constexpr std::chrono::seconds k_first_member_wait{2};

int run_follow(const Options& options, Terminal& terminal);

constexpr patctl::CommandRow k_follow{
    "follow",
    "[SOURCE] [SCOPE]",
    "print cluster events and answer queries, as JSON",
    "Prints one line of JSON for each event that matters to clients of a cluster: a new\n"
    "primary, stale connections, members, planned changes. Reads questions from standard\n"
    "input, one JSON object per line. Exits when its output is closed. If it was asked a\n"
    "question, it also exits when standard input has ended and all questions are answered.\n"
    "The Go and Python packages use it.",
    "patctl follow --etcd3 10.0.0.1:2379 batman\n"
    "echo '{\"id\": 1, \"ask\": \"select\"}' | patctl follow -c /etc/patroni.yml",
    run_follow};

patroni::Result<void> check_options(const Options& options) {
    if (options.format && options.format != patctl::Format::json) {
        return patctl::misuse("follow only prints JSON");
    }
    if (options.listen && !options.listen->starts_with("unix:")) {
        return patctl::misuse("--listen: expected a Unix socket, such as unix:/run/patctl/follow");
    }
    if (options.listen && options.has_credentials_on_stdin) {
        return patctl::misuse(
            "--credentials-on-stdin does not work with --listen. Use --password-file or "
            "--token-file");
    }
    for (const auto& file :
         {options.password_file, options.token_file, options.api_password_file}) {
        if (file == "-") {
            return patctl::misuse(
                "follow reads questions from standard input: put the password into a file");
        }
    }
    return {};
}

/// Returns false if the output could not be written. That must not end the process, which first
/// stops its changes and withdraws their announcements.
bool serve_standard_input(Followed& followed, const patroni::Descriptor& input,
                          const Options& options, Terminal& terminal) {
    followed.change_options = followed.with_memory(options);
    followed.change_environment = terminal.environment;
    const auto stop = [&] { followed.runtime.stop(); };
    std::signal(SIGPIPE, SIG_IGN);
    bool can_write = true;
    Follower follower(followed, [&](const std::string& line) {
        if (can_write && !patctl::try_write_all(STDOUT_FILENO, line)) {
            can_write = false;
            stop();
        }
    });
    const InputReader reader(followed.runtime, input.number(), STDOUT_FILENO,
                             {.on_line = [&](const std::string& line) { follower.on_line(line); },
                              .on_end = [&] { follower.on_input_end(stop); },
                              .on_output_closed = stop});
    followed.runtime.run_until_stopped();
    return can_write;
}

/// Changes are refused, because they would use the credentials of this process. Throws Failure.
void serve_socket(Followed& followed, const std::string& address, Terminal& terminal) {
    constexpr int k_owner_and_group = 0660;
    patroni::daemon_support::prepare_process();
    SocketClients clients(followed);
    patroni::daemon_support::Listener listener(
        impl_of(followed.runtime).context,
        [&](const std::string& line) { terminal.err("patctl: " + line + "\n"); });
    listener.open(patroni::daemon_support::parse_listen_address(address).value(), k_owner_and_group)
        .value();
    listener.set_handler([&](patroni::Descriptor client) { clients.add(std::move(client)); });
    patroni::daemon_support::notify_systemd("READY=1");
    followed.runtime.run_until_stopped();
}

/// A client would otherwise learn of a wrong address or namespace only when its own wait ends.
void warn_of_missing_cluster(patroni::Monitor& monitor, Terminal& terminal) {
    const auto warn = [&terminal](const patroni::Result<patroni::Selection>& selection) {
        if (!selection) {
            patctl::print_warning(terminal,
                                  "no member is known yet: " + to_line(selection.error()));
        }
    };
    monitor.start_select({}, std::chrono::milliseconds(1), warn);
}

/// Runs until the client has finished, or the Monitor ends. Returns the exit code.
int follow(const Options& options, const patctl::ResolvedSource& source, Terminal& terminal) {
    const patroni::Descriptor input = patroni::daemon_support::take_standard_input();
    patroni::Runtime runtime;
    impl_of(runtime).awaits_logins = true;
    const patctl::StopSignals signals(
        runtime, [&] { runtime.stop(); }, patctl::k_grace_of_change,
        patctl::StopSignals::Hangup::stops);
    patroni::MonitorOptions how;
    how.lock_grace = options.lock_grace.value_or(how.lock_grace);
    std::optional<std::string> end;
    Followed followed(runtime, source, std::move(how), terminal.environment, options);
    const auto warn = [&](const patroni::LogEvent& event) {
        terminal.err("patctl: warning: " + event.message + "\n");  // print_warning would keep it.
    };
    impl_of(followed.monitor)->set_identity_log({patroni::LogLevel::warning, warn});
    impl_of(followed.monitor)->watcher().set_warning_log({patroni::LogLevel::warning, warn});
    patroni::keep_known_members(runtime, followed.monitor, source.seeds, terminal.environment);
    patroni::transport::LoopTimer first_member_timer(impl_of(runtime).context);
    first_member_timer.start(k_first_member_wait,
                             [&] { warn_of_missing_cluster(followed.monitor, terminal); });
    impl_of(followed.monitor)->start_events([&](const patroni::TopologyEvent& event) {
        if (!event.now->members.empty()) {
            first_member_timer.stop();
        }
        if (event.kind == patroni::TopologyEvent::Kind::ended) {
            end = event.why;
            runtime.post([&] { runtime.stop(); });  // After the clients have got this event.
        }
    });
    if (options.listen) {
        serve_socket(followed, *options.listen, terminal);
    } else if (!serve_standard_input(followed, input, options, terminal)) {
        return patctl::exit_failed;
    }
    if (end) {
        terminal.err("patctl: follow has stopped: " + *end + "\n");
        return patctl::exit_nothing;
    }
    return patctl::exit_done;
}

patroni::Result<Options> with_credentials(Options options) {
    if (!options.has_credentials_on_stdin) {
        return options;
    }
    const auto line = patroni::read_first_line("-");
    auto credentials = line ? parse_credentials(*line) : line.error();
    if (!credentials) {
        return patctl::misuse("credentials: " + credentials.error().message);
    }
    options.credentials = *std::move(credentials);
    return options;
}

/// A file that does not exist is that of a first run. Throws Failure (config).
patroni::Known known_members(const Options& options, const patroni::Seeds& seeds,
                             const Terminal& terminal) {
    patroni::Known cached = patroni::client_config::load_known_members(seeds, terminal.environment);
    std::error_code failed;
    if (!options.known_file || (!std::filesystem::exists(*options.known_file, failed) && !failed)) {
        return cached;
    }
    const auto saved =
        patroni::known_from_json(patroni::read_text_file(*options.known_file).value());
    if (!saved) {
        throw patroni::Failure(patctl::misuse("--known-file " +
                                              patroni::in_quotes(*options.known_file) + ": " +
                                              saved.error().message));
    }
    return to_known(patroni::roster::merge(to_roster_state(*saved), to_roster_state(cached)));
}

int follow_source(const Options& options, Terminal& terminal) {
    auto source = patctl::resolve_source(options, terminal);
    if (!source) {
        return patctl::report_failure(source.error(), terminal);
    }
    if (options.scope) {
        source->seeds.scope = *options.scope;  // The URL of a member names only its own cluster.
    }
    source->client.sql = patctl::sql_options(options, *source);
    try {
        source->client.known = known_members(options, source->seeds, terminal);
        patctl::add_own_member(*source);
        return follow(options, *source, terminal);
    } catch (const patroni::Failure& failure) {
        return patctl::report_failure(failure.error(), terminal, source->advice());
    }
}

int run_follow(const Options& options, Terminal& terminal) {
    if (const auto checked = check_options(options); !checked) {
        return patctl::report_failure(checked.error(), terminal);
    }
    const auto complete = with_credentials(options);
    if (!complete) {
        return patctl::report_failure(complete.error(), terminal);
    }
    return follow_source(*complete, terminal);
}

}  // namespace

patctl::FurtherCommand further_command() {
    return {k_follow.name, k_follow.summary,
            [](const std::vector<std::string>& arguments, Terminal& terminal) {
                return patctl::run_command(k_follow, arguments, terminal);
            }};
}

}  // namespace follow
