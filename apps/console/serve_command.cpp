#include "console/serve_command.hpp"

#include "base/text.hpp"
#include "console/default_history.hpp"
#include "console/site/site.hpp"
#include "daemon_support/listener.hpp"
#include "daemon_support/process.hpp"
#include "daemon_support/systemd.hpp"
#include "entry_points/runtime_impl.hpp"
#include "patctl/commands/commands.hpp"
#include "patctl/exit_code.hpp"
#include "patctl/failure.hpp"
#include "patctl/options/help.hpp"
#include "patctl/render/words.hpp"
#include "patctl/source/passwords.hpp"
#include "patctl/source/source.hpp"
#include "patctl/stop_signals.hpp"

#include <boost/asio/ip/address.hpp>

#include <algorithm>
#include <filesystem>

namespace console {
namespace {

using patctl::Options;
using patctl::Terminal;
using patroni::Result;

/// For running changes when the program is stopped.
constexpr auto k_grace = patctl::k_grace_of_change + std::chrono::seconds(3);
constexpr std::uint16_t k_default_port = 8010;
constexpr std::string_view k_default_address = "127.0.0.1:8010";

int run_serve(const Options& options, Terminal& terminal);

constexpr patctl::CommandRow k_serve{
    "serve",
    "[SOURCE] [--store NAME=URL]...",
    "run a web console with metrics for all clusters",
    "Watches all clusters of one or several DCSs, and listens on http://127.0.0.1:8010: a web\n"
    "console, /metrics for Prometheus, and /api/v1/ for programs. It changes clusters only with\n"
    "the commands in --allow, for the operators of --tokens or --trust-proxy, or else through\n"
    "a link that it prints. Other hosts need one of these two options to connect.",
    "patctl serve -c /etc/patroni.yml\n"
    "patctl serve --store eu1=etcd3://10.0.0.1 --store us1=etcd3://10.1.0.1",
    run_serve};

/// Messages can contain text from servers, so control characters are escaped.
void write_log(const std::string& line) {
    patroni::daemon_support::log_line(patroni::escape_lines(patroni::without_userinfo(line)));
}

std::string api_login_options(const Options& options) {
    using patroni::shell_word;
    return options.api_user && options.api_password_file
               ? " --api-user " + shell_word(*options.api_user) + " --api-password-file " +
                     shell_word(*options.api_password_file)
               : "";
}

struct NamedSource {
    std::string name;
    patctl::ResolvedSource source;
    Options options;
};

Result<patctl::ResolvedSource> watched_source(const Options& options, Terminal& terminal) {
    auto source = patctl::resolve_source(options, terminal);
    if (source && !is_store(source->seeds.kind) &&
        source->seeds.kind != patroni::Seeds::Kind::api) {
        return patctl::misuse(
            "serve watches the DCS: give etcd3://HOST, another DCS or -c. With Raft, give "
            "http://HOST of a member");
    }
    return source;
}

Result<NamedSource> parse_store(const std::string& text, const Options& options,
                                Terminal& terminal) {
    const auto equals = text.find('=');
    if (equals == std::string::npos || equals == 0) {
        return patctl::misuse("--store: expected NAME=URL, such as eu1=etcd3://10.0.0.1");
    }
    Options one = patctl::without_source(options);
    one.url = text.substr(equals + 1);
    auto source = watched_source(one, terminal);
    if (!source) {
        return source.error();
    }
    return NamedSource{text.substr(0, equals), *std::move(source), std::move(one)};
}

/// The stores of `--store`, and the source of the other options. Without both, the source is found
/// as for other commands.
Result<std::vector<NamedSource>> named_sources(const Options& options, Terminal& terminal) {
    std::vector<NamedSource> sources;
    for (const std::string& text : options.stores) {
        auto source = parse_store(text, options, terminal);
        if (!source) {
            return source.error();
        }
        if (std::ranges::count(sources, source->name, &NamedSource::name) > 0) {
            return patctl::misuse("--store: the name " + source->name + " is used twice");
        }
        sources.push_back(*std::move(source));
    }
    if (patctl::names_source(options) || (sources.empty() && options.peers.empty())) {
        auto source = watched_source(options, terminal);
        if (!source) {
            return source.error();
        }
        if (!options.scope) {
            source->seeds.scope.clear();  // A patroni.yml names one cluster; serve watches all.
        }
        const std::string name(to_string(source->seeds.kind));
        if (std::ranges::count(sources, name, &NamedSource::name) > 0) {
            return patctl::misuse("--store: the source without a name is called " + name +
                                  "; choose another name");
        }
        sources.push_back({name, *std::move(source), options});
    }
    return sources;
}

bool is_local(const patroni::daemon_support::ListenAddress& address) {
    boost::system::error_code error;
    const auto ip = boost::asio::ip::make_address(address.tcp.host, error);
    return !address.path.empty() || (!error && ip.is_loopback());
}

Result<std::pair<patroni::daemon_support::ListenAddress, Access>> listen_settings(
    const Options& options) {
    auto address = patroni::daemon_support::parse_listen_address(
        options.listen.value_or(std::string(k_default_address)));
    if (!address) {
        return address.error();
    }
    Access access(options.host_names);
    if (options.tokens_file) {
        if (auto read = access.read_tokens(*options.tokens_file); !read) {
            return read.error();
        }
    }
    if (options.proxy) {
        boost::system::error_code error;
        const auto ip = boost::asio::ip::make_address(*options.proxy, error);
        if (error) {
            return patctl::misuse("--trust-proxy: expected an IP address, not " + *options.proxy);
        }
        access.set_proxy({.address = ip.to_string(),
                          .user_header = options.user_header,
                          .operators = {options.operators.begin(), options.operators.end()}});
    } else if (!options.tokens_file && !is_local(*address)) {
        return patctl::misuse(
            "--listen " + address->text() +
            ": other hosts can connect to this address. Add --tokens FILE (create a token with "
            "patctl serve --new-token NAME) or --trust-proxy ADDRESS");
    }
    if (!options.operators.empty() && !options.proxy) {
        return patctl::misuse("--operators needs --trust-proxy: the proxy passes the user names");
    }
    if (!options.allowed.empty() && !access.has_operator()) {
        return patctl::misuse(
            "--allow: there is no operator. Name one with --operators or in the file of --tokens");
    }
    return std::pair(*std::move(address), std::move(access));
}

Result<Changes::Settings> change_settings(const Options& options,
                                          const std::vector<NamedSource>& sources) {
    Changes::Settings settings;
    for (const std::string& word : options.allowed) {
        if (find_change_kind(word) == nullptr) {
            return patctl::misuse("--allow: unknown command \"" + word + "\". Use " +
                                  patroni::joined(change_kinds(), ", ",
                                                  [](const auto& kind) { return kind.command; }));
        }
        settings.allowed.insert(word);
    }
    const auto has_no_file = [](const auto& user, const auto& file) {
        return file ? *file == "-" : user.has_value();
    };
    if (!settings.allowed.empty() && (has_no_file(options.user, options.password_file) ||
                                      has_no_file(options.api_user, options.api_password_file))) {
        return patctl::misuse(
            "--allow: each change reads the passwords again. Put them in files: --password-file, "
            "--api-password-file");
    }
    for (const NamedSource& one : sources) {
        settings.sources[one.name] = one.options;
    }
    settings.audit = &write_log;
    return settings;
}

Result<Peers::Settings> peer_settings(const Options& options, Terminal& terminal) {
    Peers::Settings settings;
    for (const std::string& url : options.peers) {
        auto console = patroni::parse_origin(url, k_default_port);
        if (!console) {
            return patctl::misuse("--peer: expected a URL such as http://10.0.0.1:8010, not " +
                                  url);
        }
        settings.consoles.push_back(*std::move(console));
    }
    if (options.peer_token_file) {
        auto token = patctl::read_password(
            {"--peer", "--peer-token-file", "", options.peer_token_file}, terminal);
        if (!token) {
            return token.error();
        }
        settings.token = *std::move(token);
    }
    settings.tls.ca_file = options.ca_file;
    settings.tls.verify = !options.insecure;
    return settings;
}

/// A file that the user has named must be usable. Throws Failure.
std::unique_ptr<EventHistory> open_history(const Options& options, const Terminal& terminal,
                                           const ConsoleIdentity& identity,
                                           const EventHistory::Log& log) {
    return options.history ? EventHistory::open(*options.history, log).value()
                           : open_default_history(identity, terminal.environment, log);
}

/// The URL for links, without a slash at the end.
Result<std::string> public_url(const Options& options,
                               const patroni::daemon_support::ListenAddress& address) {
    if (!options.tls_key.empty() && options.tls_certificate.empty()) {
        return patctl::misuse("--tls-key needs --tls-cert");
    }
    const std::string origin = (options.tls_certificate.empty() ? "http://" : "https://") +
                               (address.path.empty() ? address.text() : "localhost");
    std::string url = options.public_url.value_or("");
    while (url.ends_with('/')) {
        url.pop_back();
    }
    const bool is_path = url.empty() || url.starts_with('/');
    const auto host = url.starts_with("http://") ? 7U : url.starts_with("https://") ? 8U : 0U;
    const bool is_plain = std::ranges::all_of(url, [](char c) {
        return patroni::is_letter(c) || (c >= '0' && c <= '9') ||
               std::string_view("/:.-_~[]").find(c) != std::string_view::npos;
    });
    if ((!is_path && host == 0) || !is_plain || url.find("//", host) != std::string::npos ||
        url.find("/.") != std::string::npos) {
        return patctl::misuse(
            "--path: expected a path or URL such as /patroni/ or https://ops.example.com/patroni/");
    }
    return is_path ? origin + url : url;
}

int print_new_token(const std::string& name, Terminal& terminal) {
    const NewToken made = make_token(name);
    terminal.err("the token, which is shown only once: " + made.token +
                 "\nthis line belongs in the file of --tokens:\n");
    terminal.out(made.line + "\n");
    return patctl::exit_done;
}

void log(const std::string& line) {
    write_log("patctl: " + line);
}

void configure(Site& site, const Options& options, const std::string& url) {
    site.set_url(url);
    if (!options.tls_certificate.empty()) {
        auto identity = std::make_unique<patroni::daemon_support::TlsIdentity>(
            options.tls_certificate, options.tls_key, log);
        identity->read().value();
        site.use_tls(std::move(identity));
    }
    if (options.member_metrics) {
        site.enable_member_metrics();
    }
}

/// `link_token`: empty if there is none.
void print_address(const patroni::daemon_support::ListenAddress& address, const std::string& url,
                   const std::string& link_token, Terminal& terminal) {
    if (!address.path.empty()) {
        terminal.err("patctl: " + address.text() + "\n");
    }
    if (!link_token.empty()) {
        terminal.err(
            "patctl: " + url + "/?token=" + link_token +
            "\npatctl: only this link allows changes. It is valid until the console stops\n");
    } else if (address.path.empty()) {
        terminal.err("patctl: " + url + "/\n");
    }
}

/// Runs the console until the program is stopped. Throws Failure.
void serve(const Options& options, Terminal& terminal) {
    auto [address, access] = listen_settings(options).value();
    auto sources = named_sources(options, terminal).value();
    auto changes = change_settings(options, sources).value();
    changes.environment = terminal.environment;
    auto peers = peer_settings(options, terminal).value();
    const std::string url = public_url(options, address).value();
    const bool needs_link = !options.allowed.empty() && !options.tokens_file && !options.proxy;
    const std::string link_token = needs_link ? access.require_link() : "";

    patroni::daemon_support::prepare_process();
    patroni::daemon_support::take_standard_input();
    patroni::Runtime runtime;
    impl_of(runtime).awaits_logins = true;
    const patctl::StopSignals signals(runtime, [&] { runtime.stop(); }, k_grace);
    // The address is taken first and released last, so a restart never finds its history in use.
    patroni::daemon_support::Listener listener(impl_of(runtime).context, log);
    listener.open(address).value();
    Site* pages = nullptr;
    FleetMonitor fleet(runtime, [&](const WatchedStore& store, const WatchedCluster* cluster) {
        pages->on_change(store, cluster);
        if (cluster == nullptr && store.outage()) {
            log(*store.outage());
        }
    });
    ConsoleIdentity identity{.sources = {}, .address = address.text()};
    for (auto& [name, source, own_options] : sources) {
        identity.sources.emplace(name, source.seeds);
        source.client.sql = patctl::sql_options(options, source);
        fleet.add(name, std::move(source.seeds), std::move(source.client), source.described,
                  api_login_options(options));
    }
    fleet.set_history(open_history(options, terminal, identity, log));
    Site site(runtime, fleet, std::move(access), std::move(changes), std::move(peers));
    pages = &site;
    configure(site, options, url);
    listener.set_handler([&](patroni::Descriptor client) {
        site.serve(patroni::daemon_support::socket_of(impl_of(runtime).context, std::move(client)));
    });
    fleet.start();
    print_address(address, url, link_token, terminal);
    patroni::daemon_support::notify_systemd("READY=1");
    runtime.run_until_stopped();
    site.stop_changes();
    fleet.stop();
}

/// The commands on the pages name these files, and are run in another directory.
Options with_absolute_paths(Options options) {
    const auto resolve = [](std::string& file) {
        if (file.empty() || file == "-") {
            return;
        }
        std::error_code error;
        const auto path = std::filesystem::absolute(file, error);
        file = error ? file : path.string();
    };
    for (auto* file : {&options.config_file, &options.kubeconfig, &options.password_file,
                       &options.token_file, &options.api_password_file}) {
        if (*file) {
            resolve(**file);
        }
    }
    for (auto* file : {&options.ca_file, &options.certificate_file, &options.key_file}) {
        resolve(*file);
    }
    return options;
}

int run_serve(const Options& options, Terminal& terminal) {
    if (options.new_token) {
        return print_new_token(*options.new_token, terminal);
    }
    try {
        serve(with_absolute_paths(options), terminal);
        return patctl::exit_done;
    } catch (const patroni::Failure& failure) {
        return patctl::report_failure(failure.error(), terminal);
    }
}

}  // namespace

patctl::FurtherCommand further_command() {
    return {k_serve.name, k_serve.summary,
            [](const std::vector<std::string>& arguments, Terminal& terminal) {
                return patctl::run_command(k_serve, arguments, terminal);
            }};
}

}  // namespace console
