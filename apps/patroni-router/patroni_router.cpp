// The program patroni-router; see docs/operations/router.md.
#include "base/build_version.hpp"
#include "base/text.hpp"
#include "codec/seeds_url.hpp"
#include "daemon_support/process.hpp"
#include "entry_points/runtime_impl.hpp"
#include "patroni-router/control.hpp"
#include "patroni-router/port_state.hpp"
#include "patroni-router/router.hpp"

#include <patroni/patroni_file.hpp>
#include <patroni/seeds.hpp>

#include <algorithm>
#include <array>
#include <chrono>
#include <cmath>
#include <cstdlib>
#include <ctime>
#include <iostream>
#include <optional>
#include <sstream>
#include <string>
#include <vector>

namespace {

using patroni::Error;
using patroni::ErrorKind;
using patroni::Result;
using patroni::router::PortSettings;
using patroni::router::RouterSettings;

constexpr const char* k_usage =
    "usage: patroni-router [-c FILE | SOURCE SCOPE] [--primary ADDRESS] [--replica ADDRESS]\n"
    "                      [--wait SECONDS] [--control FILE]\n"
    "       patroni-router check [the same]\n"
    "       patroni-router status | why PORT | sessions [MEMBER]         [--control FILE]\n"
    "       patroni-router cut MEMBER | hold PORT | release PORT | reload\n"
    "\n"
    "Connects PostgreSQL clients to the right member of a Patroni cluster, through switchovers\n"
    "and failovers. Clients wait while no primary accepts writes.\n"
    "\n"
    "  -c FILE             patroni-router.yml, or Patroni's own configuration file\n"
    "                      (default: /etc/patroni.yml and the like)\n"
    "  SOURCE SCOPE        instead of a file: the DCS or a member, and the name of the cluster,\n"
    "                      such as etcd3://10.0.0.1 batman\n"
    "  --primary ADDRESS   port for the primary (default: 127.0.0.1:5000)\n"
    "  --replica ADDRESS   port for the nearest replica, or the primary if there is no replica\n"
    "                      (default: 127.0.0.1:5001)\n"
    "  --wait SECONDS      refuse a client after it has waited this long (default: 30 s)\n"
    "\n"
    "Example:\n"
    "  patroni-router etcd3://10.0.0.1 batman --primary 127.0.0.1:5000\n"
    "\n"
    "Commands for a running router on this host:\n"
    "  status              show where each port routes\n"
    "  why PORT            show the reason for each member\n"
    "  sessions [MEMBER]   list the connected clients, of all members or of one\n"
    "  cut MEMBER          terminate the sessions on a member\n"
    "  hold PORT           let new clients wait until `release`\n"
    "  release PORT        end a hold\n"
    "  reload              read the configuration again, like SIGHUP\n"
    "  --control FILE      control socket of the router, if it is not the default one\n"
    "\n"
    "Other commands and options:\n"
    "  check               show what the router would do, without connecting anywhere\n"
    "  --version, --help\n"
    "\n"
    "Exit codes:\n"
    "  0  done, or the router was stopped\n"
    "  1  the router could not start, could not be reached, or has refused the command\n"
    "  2  wrong options or configuration\n"
    "\n"
    "SIGTERM stops the router: it refuses new clients, and sessions have 10 seconds to end.\n"
    "In the foreground of a terminal, it also stops when the terminal closes.\n";

struct Options {
    std::vector<std::string> words;  ///< A command, or SOURCE and SCOPE.
    std::optional<std::string> file, primary, replica, wait, control;
};

Error misuse(std::string message) {
    return {.kind = ErrorKind::config, .message = std::move(message)};
}

Result<Options> read_options(const std::vector<std::string>& words) {
    Options options;
    const std::array named{std::pair{"-c", &options.file}, std::pair{"--primary", &options.primary},
                           std::pair{"--replica", &options.replica},
                           std::pair{"--wait", &options.wait},
                           std::pair{"--control", &options.control}};
    for (std::size_t i = 0; i < words.size(); ++i) {
        const std::string& word = words[i];
        if (!word.starts_with("-")) {
            options.words.push_back(word);
            continue;
        }
        const auto equals = word.starts_with("--") ? word.find('=') : std::string::npos;
        const std::string name = word.substr(0, equals);
        const auto* const known = std::ranges::find(
            named, name, [](const auto& one) { return std::string_view(one.first); });
        if (known == named.end()) {
            return misuse("unknown option " + name + "; see --help");
        }
        if (equals == std::string::npos && i + 1 == words.size()) {
            return misuse(name + " needs a value; see --help");
        }
        *known->second = equals == std::string::npos ? words[++i] : word.substr(equals + 1);
    }
    return options;
}

Result<RouterSettings> settings_of(const std::string& source, const std::string& scope) {
    if (!patroni::looks_like_source(source)) {
        const auto meant = patroni::closest_command(source);
        return misuse("\"" + source +
                      "\" is neither a command nor a SOURCE, which begins with etcd3://, "
                      "consul:// or http://" +
                      (meant.empty() ? "" : "; did you mean " + std::string(meant) + "?"));
    }
    auto seeds = patroni::Seeds::from_url(source);
    if (!seeds) {
        return std::move(seeds).error();
    }
    // If a member belongs to another cluster, the port reports that.
    if (seeds->kind != patroni::Seeds::Kind::api) {
        seeds->scope = scope;
    }
    RouterSettings settings;
    settings.clusters.push_back({.name = scope,
                                 .seeds = *std::move(seeds),
                                 .monitor = {},
                                 .ports = patroni::router::default_ports(scope),
                                 .source = {}});
    return settings;
}

Result<void> change_ports(const Options& options, std::vector<PortSettings>& ports) {
    for (const auto& [given, port] :
         {std::pair{&options.primary, &ports[0]}, std::pair{&options.replica, &ports[1]}}) {
        if (*given) {
            auto address = patroni::daemon_support::parse_listen_address(**given);
            if (!address) {
                return misuse("port " + port->name + ": " + address.error().message);
            }
            port->listen = {*std::move(address)};
        }
        if (options.wait) {
            const auto seconds = patroni::parse_integer<int>(*options.wait);
            if (!seconds || *seconds < 0) {
                return misuse("--wait: expected a number of seconds, not \"" + *options.wait +
                              "\"");
            }
            port->wait = std::chrono::seconds(*seconds);
        }
    }
    return {};
}

Result<RouterSettings> read_settings(const Options& options) {
    const bool has_source = options.words.size() == 2;
    if ((has_source && options.file) || (!has_source && !options.words.empty())) {
        const auto meant = patroni::closest_command(options.words.front());
        return misuse("use either -c FILE, or the SOURCE and SCOPE of a cluster" +
                      (meant.empty() ? "" : "; did you mean " + std::string(meant) + "?"));
    }
    auto settings = has_source ? settings_of(options.words[0], options.words[1])
                               : patroni::router::read_router_file(options.file.value_or(""));
    if (!settings) {
        return settings;
    }
    if (options.control) {
        settings->control = *options.control;
    }
    if (!options.primary && !options.replica && !options.wait) {
        return settings;
    }
    if (!settings->file.empty()) {
        return misuse("--primary, --replica and --wait cannot be combined with " + settings->file +
                      ". Set `listen` and `wait` in that file");
    }
    if (auto changed = change_ports(options, settings->clusters.front().ports); !changed) {
        return std::move(changed).error();
    }
    return settings;
}

/// Empty for systemd's journal, which adds its own.
std::string timestamp() {
    if (std::getenv("JOURNAL_STREAM") != nullptr) {
        return "";
    }
    const std::time_t seconds = std::time(nullptr);
    std::tm parts{};
    std::array<char, 32> text{};
    const auto size =
        std::strftime(text.data(), text.size(), "%F %T ", ::localtime_r(&seconds, &parts));
    return {text.data(), size};
}

int fail(const Error& error, int status) {
    std::cerr << "patroni-router: " << to_line(error) << '\n';
    return status;
}

std::string rules_of(const PortSettings& port) {
    const patroni::Selector& selector = port.selector;
    std::string rules;
    for (const auto& [name, value] : selector.tags) {
        rules += (rules.empty() ? " with " : " and ") + name + "=" + value;
    }
    if (selector.max_lag_bytes) {
        rules += ", at most " + std::to_string(*selector.max_lag_bytes) + " bytes behind";
    }
    if (const auto limit = selector.max_lag_seconds) {
        rules += std::isinf(*limit)
                     ? ", however old its data is"
                     : ", at most " + patroni::router::seconds_text(*limit) + " behind";
    }
    if (selector.target == patroni::Selector::Target::replica && selector.or_primary) {
        rules += ", or to the primary if no replica matches";
    }
    const std::chrono::duration<double> wait = port.wait;
    std::ostringstream seconds;
    seconds << wait.count();
    return rules + "; clients wait up to " + seconds.str() + " s";
}

void print_cluster(const patroni::router::ClusterSettings& cluster) {
    const std::string& scope = cluster.ports.front().scope;
    std::cout << "cluster " << cluster.name << (scope.empty() ? "" : " (scope " + scope + ")")
              << ", watched through " << to_string(cluster.seeds.kind) << " at "
              << patroni::joined(cluster.seeds.endpoints, ", ", &patroni::Origin::text) << '\n';
    for (const PortSettings& port : cluster.ports) {
        std::cout << "  " << port.name
                  << (port.listen.empty()
                          ? " (only for drivers)"
                          : " on " + patroni::joined(port.listen, ", ",
                                                     &patroni::daemon_support::ListenAddress::text))
                  << " routes to role " << to_string(port.selector.target) << rules_of(port)
                  << '\n';
    }
}

int check(const Options& options) {
    const auto settings = read_settings(options);
    if (!settings) {
        return fail(settings.error(), 2);
    }
    for (const std::string& warning : settings->warnings) {
        std::cerr << "patroni-router: warning: " << warning << '\n';
    }
    std::ranges::for_each(settings->clusters, print_cluster);
    for (const auto& driver : settings->drivers) {
        std::cout << "driver of " << driver.port << ": "
                  << (!driver.haproxy.empty() ? "HAProxy at " + driver.haproxy
                      : driver.exec.empty()   ? "PgBouncer, database " + driver.database
                                              : patroni::joined(driver.exec, " "))
                  << '\n';
    }
    return 0;
}

int serve(const Options& options) {
    patroni::daemon_support::prepare_process();
    patroni::Runtime runtime;
    impl_of(runtime).awaits_logins = true;
    patroni::router::Router router(
        runtime, [&options] { return read_settings(options); },
        [](const std::string& line) { patroni::daemon_support::log_line(timestamp() + line); },
        patroni::client_config::Environment::of_process());
    if (const auto started = router.start(); !started) {
        return fail(started.error(), started.error().kind == ErrorKind::config ? 2 : 1);
    }
    router.run();
    return 0;
}

}  // namespace

int main(int argc, char** argv) {
    const std::vector<std::string> words(argv + 1, argv + argc);
    for (const std::string& word : words) {
        if (word == "--help" || word == "-h") {
            std::cout << k_usage;
            return 0;
        }
        if (word == "--version") {
            std::cout << "patroni-router " << patroni::build_version() << "\n";
            return 0;
        }
    }
    if (words == std::vector<std::string>{"man"}) {
        std::cout
            << ".TH PATRONI-ROUTER 1 \"\" \"patroni-router " << patroni::build_version()
            << "\" \"User Commands\"\n.SH NAME\npatroni-router \\- connects PostgreSQL clients to "
               "the right member of a Patroni cluster\n.SH OVERVIEW\n"
            << patroni::verbatim_troff(k_usage) << ".SH SEE ALSO\n.BR patctl (1)\n";
        return 0;
    }
    auto options = read_options(words);
    if (!options) {
        return fail(options.error(), 2);
    }
    if (!options->words.empty() && options->words.front() == "check") {
        options->words.erase(options->words.begin());
        return check(*options);
    }
    if (const auto* command = patroni::find_command(options->words)) {
        return patroni::run_command(*command, options->words,
                                    options->control.value_or(patroni::find_control()));
    }
    return serve(*options);
}
