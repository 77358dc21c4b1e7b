#include "base/text.hpp"
#include "patctl/options/option_values.hpp"
#include "patctl/options/options.hpp"

#include <algorithm>
#include <array>
#include <concepts>
#include <utility>

namespace patctl {
namespace {

constexpr ValueKind k_switch{};
/// An empty value is usually an unset variable of the shell.
constexpr ValueKind k_text{"TEXT", &empty_problem};
constexpr ValueKind k_file{"FILE", &file_problem};
constexpr ValueKind k_seconds{"SECONDS", &timeout_problem};
constexpr ValueKind k_time{"TIME", &time_problem};
constexpr ValueKind k_any_time{"TIME", &any_time_problem};
constexpr ValueKind k_group{"GROUP", &group_problem};
constexpr ValueKind k_count{"N", &count_problem};
constexpr ValueKind k_port{"PORT", &port_problem};
constexpr ValueKind k_setting{"KEY=VALUE", &setting_problem};
constexpr ValueKind k_address{"NAME=ADDRESS", &address_problem};
constexpr ValueKind k_awaited{"WHAT", &awaited_problem};

constexpr std::string_view k_output = "Output";

/// Commands that may need credentials for the members.
constexpr std::string_view k_login =
    "serve,api,switchover,failover,drain,restart,reinit,reload,pause,resume,edit-config,flush,"
    "remove,"
    "demote-cluster,promote-cluster";
constexpr std::string_view k_changes = k_login.substr(10);

using patroni::Reinitialize;
using patroni::Restart;
using patroni::StandbySource;
using patroni::Switchover;
using Values = std::vector<std::string>;

// The last value overrides earlier ones.
void read(const Values& /*switch*/, bool& field) {
    field = true;
}
void read(const Values& values, int& count) {
    count = static_cast<int>(values.size());
}
void read(const Values& values, Values& field) {
    field.insert(field.end(), values.begin(), values.end());
}
void read(const Values& values, std::string& field) {
    field = values.back();
}
void read(const Values& values, std::optional<std::string>& field) {
    field = values.back();
}
template <std::integral T>
void read(const Values& values, std::optional<T>& field) {
    field = patroni::parse_integer<T>(values.back());
}
void read(const Values& values, std::optional<std::chrono::milliseconds>& field) {
    field = parse_timeout(values.back());
}
void read(const Values& values, std::optional<std::chrono::seconds>& field) {
    field = std::chrono::ceil<std::chrono::seconds>(*parse_timeout(values.back()));
}
void read(const Values& values, std::optional<patroni::WallTime>& field) {
    field = values.back() == "now" ? std::nullopt : parse_time_or_date(values.back());
}
void read(const Values& values, std::optional<Format>& field) {
    const std::string& word = values.back();
    field = word == "pretty" ? Format::pretty
            : word == "tsv"  ? Format::tsv
            : word == "json" ? Format::json
                             : Format::yaml;
}

template <auto Field>
void put(const Values& values, Options& options) {
    read(values, options.*Field);
}
template <auto Part, auto Field>
void put(const Values& values, Options& options) {
    read(values, options.*Part.*Field);
}
void put_candidate(const Values& values, Options& options) {
    read(values, options.switchover.candidate);
    read(values, options.failover.candidate);
}
void put_schedule(const Values& values, Options& options) {
    read(values, options.switchover.at);
    read(values, options.restart.schedule);
}
template <auto Field>
void put_parts(const Values& lists, Options& options) {
    for (const std::string& list : lists) {
        for (const std::string_view part : parts_of(list)) {
            (options.*Field).emplace_back(part);
        }
    }
}
/// `-o wide` is that of kubectl: a table with more columns.
void put_format(const Values& values, Options& options) {
    const bool is_wide = values.back() == "wide";
    put<&Options::format>(is_wide ? Values{"pretty"} : values, options);
    options.verbosity = std::max(options.verbosity, is_wide ? 1 : 0);
}
void put_timeout(const Values& values, Options& options) {
    options.timeout = *parse_timeout(values.back());
    options.has_timeout = true;
}
void put_all_namespaces(const Values&, Options& options) {
    options.name_space = "*";
}
void put_help(const Values&, Options& options) {
    options.help = Help::full;
}
void put_scope(const Values& values, Options& options) {
    options.scope = scope_of_argument(values.back());
}
void put_parameters(const Values& values, Options& options) {
    for (const std::string& parameter : values) {
        options.settings.push_back("postgresql.parameters." + parameter);
    }
}

struct Row {
    void (*put)(const Values& values, Options& options);
    OptionSpec option;
};

/// A row is: its field of Options, then key, names, kind, help, choices, metavar, heading,
/// commands.
constexpr std::array k_rows = {
    Row{&put<&Options::registrator>,
        {"registrator", "--registrator", k_text,
         "registrator in etcd (etcd://HOST:PORT/DIRECTORY) or Consul", "", "URL", k_source}},
    Row{&put<&Options::etcd3>,
        {"etcd3", "--etcd3", k_text, "etcd used by Patroni, v3 API: HOST:PORT[,HOST:PORT...]", "",
         "HOSTS", k_source}},
    Row{&put<&Options::etcd2>,
        {"etcd", "--etcd", k_text, "etcd used by Patroni, v2 API: HOST:PORT[,HOST:PORT...]", "",
         "HOSTS", k_source}},
    Row{&put<&Options::consul>,
        {"consul", "--consul", k_text, "Consul used by Patroni: HOST:PORT[,HOST:PORT...]", "",
         "HOSTS", k_source}},
    Row{&put<&Options::zookeeper>,
        {"zookeeper", "--zookeeper", k_text,
         "ZooKeeper used by Patroni: HOST:PORT[,HOST:PORT...][/CHROOT]", "", "HOSTS", k_source}},
    Row{&put<&Options::kubernetes>,
        {"kubernetes", "--kubernetes", k_text, "Kubernetes namespace, or several: A,B; '*' for all",
         "", "NAMESPACE", k_source}},
    Row{&put<&Options::api>,
        {"api", "--api", k_text,
         "any member, which lists the others; of several, the first to respond", "", "URLS",
         k_source}},
    Row{&put<&Options::members>,
        {"members", "--members", k_text,
         "fixed list of REST API addresses: HOST:PORT[,HOST:PORT...]", "", "LIST", k_source}},
    Row{&put<&Options::config_file>,
        {"config-file", "--config-file,-c", k_text,
         "patroni.yml, patronictl.yaml or a directory of such files", "", "FILE", k_source}},
    Row{&put<&Options::dcs_url>,
        {"dcs-url", "--dcs-url,-d", k_text,
         "DCS URL, as in patronictl: SCHEME://HOST[:PORT][/NAMESPACE]", "", "URL", k_source}},
    Row{&put<&Options::name_space>,
        {"namespace", "--namespace,-n", k_text,
         "Patroni's namespace in the DCS (default: service), or one or\nmore Kubernetes "
         "namespaces: A,B",
         "", "NAME", k_access}},
    Row{&put_all_namespaces,
        {"all-namespaces", "--all-namespaces,-A", k_switch, "clusters in all Kubernetes namespaces",
         "", "", k_access}},
    Row{&put<&Options::context>,
        {"context", "--context", k_text, "kubeconfig context (default: the current one)", "",
         "NAME", k_access}},
    Row{&put<&Options::kubeconfig>,
        {"kubeconfig", "--kubeconfig", k_file,
         "kubeconfig file (default: $KUBECONFIG, or ~/.kube/config)", "", "", k_access}},
    Row{&put<&Options::through_api_server>,
        {"through-api-server", "--through-api-server", k_switch, "never try to reach pods directly",
         "", "", k_access}},
    Row{&put<&Options::selector>,
        {"selector", "--selector,-l", k_text,
         "only clusters with a pod that has these labels: team=acid", "", "LABELS", k_access}},
    Row{&put<&Options::addresses>,
        {"address", "--address", k_address,
         "reach a member at HOST:POSTGRES_PORT[:REST_PORT]; repeatable", "", "", k_access}},
    Row{&put<&Options::ca_file>,
        {"cacert", "--cacert", k_file, "CA file or directory for the DCS and the members", "", "",
         k_access}},
    Row{&put<&Options::certificate_file>,
        {"cert", "--cert", k_file, "client certificate", "", "", k_access}},
    Row{&put<&Options::key_file>,
        {"key", "--key", k_file, "private key of the client certificate", "", "", k_access}},
    Row{&put<&Options::insecure>,
        {"insecure", "--insecure", k_switch, "do not verify certificates", "", "", k_access}},
    Row{&put<&Options::user>, {"user", "--user", k_text, "DCS user", "", "NAME", k_access}},
    Row{&put<&Options::password_file>,
        {"password-file", "--password-file", k_text,
         "file with the DCS user's password; - for standard input", "", "FILE", k_access}},
    Row{&put<&Options::ssh>,
        {"ssh", "--ssh", k_switch, "log in to the host of each member with ssh, and read its files",
         "", "", k_access, "doctor,postmortem,serve"}},
    Row{&put<&Options::sudo>,
        {"sudo", "--sudo", k_switch,
         "read hosts as root through sudo; asks for its password if necessary", "", "", k_access,
         "doctor,postmortem"}},
    Row{&put<&Options::sudo_user>,
        {"sudo-user", "--sudo-user", k_text, "like --sudo, but as this user, such as postgres", "",
         "NAME", k_access, "doctor,postmortem"}},
    Row{&put<&Options::token_file>,
        {"token-file", "--token-file", k_text,
         "file with the token for Consul or patctl serve; - for standard input", "", "FILE",
         k_access}},
    Row{&put<&Options::api_user>,
        {"api-user", "--api-user", k_text, "REST API user, for commands that change something", "",
         "NAME", k_access, k_login}},
    Row{&put<&Options::api_password_file>,
        {"api-password-file", "--api-password-file", k_text,
         "file with the REST API user's password; - for standard input", "", "FILE", k_access,
         k_login}},
    Row{&put_timeout,
        {"timeout", "--timeout", k_seconds,
         "limit for the whole command (default: 2.5 s).\nDurations can also have a unit: 800ms, "
         "10min, "
         "1h",
         "", "", k_access}},
    Row{&put<&Options::members_named>,
        {"member", "--member,-m", k_text, "only this member", "", "NAME", k_own,
         "api,dsn,psql,logs,restart,reinit,reload,flush,silence"}},
    Row{&put<&Options::role>,
        {"role", "--role,-r", k_text, "only members with this role",
         "leader,primary,standby-leader,replica,any", "", k_own,
         "dsn,psql,logs,restart,reload,flush"}},
    Row{&put<&Options::follows>,
        {"follow", "--follow", k_switch, "keep printing new lines; also -f", "", "", k_own,
         "logs"}},
    Row{&put<&Options::previous>,
        {"previous", "--previous", k_switch,
         "print the log of the container's previous run; also -p", "", "", k_own, "logs"}},
    Row{&put<&Options::tail>,
        {"tail", "--tail", k_text, "print only this many of the last lines", "", "COUNT", k_own,
         "logs"}},
    Row{&put<&Options::data>,
        {"data", "--data", k_text, "file with the request body; - for standard input", "", "FILE",
         k_own, "api"}},
    Row{&put<&Options::awaited>,
        {"for", "--for", k_awaited, "the state to wait for (default: primary)", "", "", k_own,
         "wait"}},
    Row{&put<&Options::min_members>,
        {"min-members", "--min-members", k_count,
         "also wait for N healthy members, including the leader", "", "", k_own, "wait"}},
    Row{&put<&Options::patience>,
        {"wait", "--wait", k_seconds, "wait this long for a matching member (default: do not wait)",
         "", "", k_own, "dsn"}},
    Row{&put<&Options::or_primary>,
        {"or-primary", "--or-primary", k_switch,
         "with --role replica: prefer the leader to a stale replica", "", "", k_own, "dsn"}},
    Row{&put<&Options::uri>,
        {"uri", "--uri", k_switch, "print a URI with several hosts; libpq picks the right one", "",
         "", k_own, "dsn"}},
    Row{&put<&Options::pooler>,
        {"pooler", "--pooler", k_switch, "use the connection pooler (postgresql.proxy_address)", "",
         "", k_own, "dsn"}},
    Row{&put<&Options::sql>,
        {"sql", "--sql", k_switch, "also log in to the primary, with PGUSER and ~/.pgpass", "", "",
         k_own, "status,doctor,serve,follow"}},
    Row{&put<&Options::test_write>,
        {"test-write", "--test-write", k_switch,
         "like --sql, and commit a transaction that changes no data", "", "", k_own,
         "status,doctor,serve,follow"}},
    Row{&put<&Options::explained>,
        {"explain", "--explain", k_text, "show where a setting comes from; change nothing", "",
         "NAME", k_own, "edit-config"}},
    Row{&put<&Options::settings>,
        {"set", "--set,-s", k_setting, "change one setting; --set can be omitted", "", "", k_own,
         "edit-config"}},
    Row{&put_parameters,
        {"pg", "--pg,-p", k_setting, "change one PostgreSQL parameter", "", "NAME=VALUE", k_own,
         "edit-config"}},
    Row{&put<&Options::apply_file>,
        {"apply", "--apply", k_text, "merge the settings in a file; - for standard input", "",
         "FILE", k_own, "edit-config"}},
    Row{&put<&Options::replace_file>,
        {"replace", "--replace", k_text, "replace the whole configuration with a file", "", "FILE",
         k_own, "edit-config"}},
    Row{&put<&Options::switchover, &Switchover::leader>,
        {"leader", "--leader,--primary", k_text,
         "expected current leader; do nothing if it is another one", "", "NAME", k_own,
         "switchover"}},
    Row{&put_candidate,
        {"candidate", "--candidate", k_text, "member to promote", "", "NAME", k_own,
         "switchover,failover"}},
    Row{&put_schedule,
        {"scheduled", "--scheduled", k_time,
         "schedule it for a time such as 2030-01-31T03:00+01:00", "", "", k_own,
         "switchover,restart"}},
    Row{&put<&Options::announced>,
        {"announce", "--announce", k_seconds,
         "announce the switchover this long before, so that routers hold\ntheir clients (without a "
         "value: 3 s)",
         "", "", k_own, "switchover,drain,restart", "3"}},
    Row{&put<&Options::restart, &Restart::only_if_pending>,
        {"pending", "--pending", k_switch, "only members with a pending restart", "", "", k_own,
         "restart"}},
    Row{&put<&Options::restart, &Restart::postgres_version>,
        {"pg-version", "--pg-version", k_text,
         "only members whose PostgreSQL is older than this version", "", "VERSION", k_own,
         "restart"}},
    Row{&put<&Options::restart, &Restart::timeout>,
        {"restart-timeout", "--restart-timeout", k_seconds, "how long PostgreSQL may take to start",
         "", "", k_own, "restart"}},
    Row{&put<&Options::any>,
        {"any", "--any", k_switch, "restart only one of the matching members", "", "", k_own,
         "restart"}},
    Row{&put<&Options::rolling>,
        {"rolling", "--rolling", k_switch,
         "one at a time: replicas, then a switchover, then the old leader", "", "", k_own,
         "restart"}},
    Row{&put<&Options::resume>,
        {"resume", "--resume", k_switch,
         "with --rolling: skip members restarted within the last hour", "", "", k_own, "restart"}},
    Row{&put<&Options::reinit, &Reinitialize::from_leader>,
        {"from-leader", "--from-leader", k_switch, "copy from the leader (Patroni >= 4.1)", "", "",
         k_own, "reinit"}},
    Row{&put<&Options::standby_source, &StandbySource::host>,
        {"host", "--host", k_text, "server to replicate from", "", "HOST", k_own,
         "demote-cluster"}},
    Row{&put<&Options::standby_source, &StandbySource::port>,
        {"port", "--port", k_port, "port of that server", "", "", k_own, "demote-cluster"}},
    Row{&put<&Options::standby_source, &StandbySource::restore_command>,
        {"restore-command", "--restore-command", k_text, "command that fetches WAL from an archive",
         "", "COMMAND", k_own, "demote-cluster"}},
    Row{&put<&Options::standby_source, &StandbySource::primary_slot_name>,
        {"primary-slot-name", "--primary-slot-name", k_text, "replication slot on that server", "",
         "NAME", k_own, "demote-cluster"}},
    Row{&put<&Options::partner>,
        {"partner", "--partner", k_text,
         "the cluster at the other site: its scope, or a source URL", "", "SCOPE|URL", k_own,
         "status,demote-cluster,promote-cluster"}},
    Row{&put<&Options::stores>,
        {"store", "--store", k_text, "NAME of the cluster's DCS in patctl serve, such as eu1", "",
         "NAME[=URL]", k_own, "serve,silence,drain"}},
    Row{&put<&Options::reason>,
        {"reason", "--reason", k_text, "why alerts are silenced, for the audit", "", "TEXT", k_own,
         "silence"}},
    Row{&put<&Options::listen>,
        {"listen", "--listen", k_text, "listen on HOST:PORT or unix:PATH (default: 127.0.0.1:8010)",
         "", "ADDRESS", k_own, "serve,follow"}},
    Row{&put<&Options::host_names>,
        {"host-name", "--host-name", k_text, "host name that clients use, behind a reverse proxy",
         "", "NAME", k_own, "serve"}},
    Row{&put<&Options::tls_certificate>,
        {"tls-cert", "--tls-cert", k_text,
         "use HTTPS with this certificate, which is reloaded when renewed", "", "FILE", k_own,
         "serve"}},
    Row{&put<&Options::tls_key>,
        {"tls-key", "--tls-key", k_text, "private key, unless it is in the certificate's file", "",
         "FILE", k_own, "serve"}},
    Row{&put<&Options::public_url>,
        {"path", "--path", k_text,
         "the console's path behind a reverse proxy, or its whole URL for\nlinks in alerts: "
         "https://db.example/patroni/",
         "", "PATH", k_own, "serve"}},
    Row{&put<&Options::tokens_file>,
        {"tokens", "--tokens", k_text, "access tokens: NAME and the token's SHA-256 on each line",
         "", "FILE", k_own, "serve"}},
    Row{&put<&Options::history>,
        {"history", "--history", k_text,
         "events, outages and silences (default: a file in\n$STATE_DIRECTORY, or in "
         "~/.local/state/patctl)",
         "", "FILE", k_own, "serve"}},
    Row{&put<&Options::peers>,
        {"peer", "--peer", k_text, "also show the clusters of this other patctl serve", "", "URL",
         k_own, "serve"}},
    Row{&put<&Options::peer_token_file>,
        {"peer-token-file", "--peer-token-file", k_text,
         "file with the token for another patctl serve on the first line", "", "FILE", k_own,
         "serve,drain"}},
    Row{&put<&Options::member_metrics>,
        {"member-metrics", "--member-metrics", k_switch,
         "export Patroni's own metrics of all members at /metrics/members", "", "", k_own,
         "serve"}},
    Row{&put_parts<&Options::allowed>,
        {"allow", "--allow", k_text,
         "commands that operators may run from the pages: switchover,restart", "", "COMMANDS",
         k_own, "serve"}},
    Row{&put<&Options::proxy>,
        {"trust-proxy", "--trust-proxy", k_text,
         "proxy that authenticates users and passes their name", "", "ADDRESS", k_own, "serve"}},
    Row{&put<&Options::user_header>,
        {"user-header", "--user-header", k_text,
         "header with the user name (default: X-Forwarded-User)", "", "NAME", k_own, "serve"}},
    Row{&put_parts<&Options::operators>,
        {"operators", "--operators", k_text, "users who may change clusters: anna,ben", "", "NAMES",
         k_own, "serve"}},
    Row{&put<&Options::server>,
        {"server", "--server", k_text,
         "URL of a running patctl serve (default: http://127.0.0.1:8010)", "", "URL", k_own,
         "check fleet,silence,drain"}},
    Row{&put<&Options::problem>,
        {"problem", "--problem", k_text, "only problems of this kind, such as no_leader", "",
         "KIND", k_own, "check fleet"}},
    Row{&put<&Options::new_token>,
        {"new-token", "--new-token", k_text,
         "create a token for NAME, and print its line for --tokens", "", "NAME", k_own, "serve"}},
    Row{&put<&Options::lock_grace>,
        {"lock-grace", "--lock-grace", k_seconds,
         "keep connections to the primary this long after its leader lock\nwas deleted (default: 1 "
         "s)",
         "", "", k_own, "follow"}},
    Row{&put<&Options::known_file>,
        {"known-file", "--known-file", k_text,
         "start with the members that an earlier run has saved", "", "FILE", k_own, "follow"}},
    Row{&put<&Options::has_credentials_on_stdin>,
        {"credentials-on-stdin", "--credentials-on-stdin", k_switch,
         "read passwords as JSON from the first line of standard input", "", "", k_own, "follow"}},
    Row{&put<&Options::accepts_data_loss>,
        {"accept-data-loss", "--accept-data-loss", k_switch,
         "continue although commits are lost; --yes does not accept that", "", "", k_own,
         "edit-config,reinit,failover,resume,switchover,demote-cluster,promote-cluster"}},
    Row{&put<&Options::accepts_downtime>,
        {"accept-downtime", "--accept-downtime", k_switch,
         "let all members restart at one time; --yes does not accept that", "", "", k_own,
         "restart"}},
    Row{&put<&Options::anyway>,
        {"anyway", "--anyway", k_switch, "override a refusal", "", "", k_own,
         "edit-config,reinit,remove,failover,restart,resume,switchover,drain,demote-cluster,"
         "promote-cluster"}},
    Row{&put<&Options::group>,
        {"group", "--group", k_group, "group of a Citus cluster", "", "", k_change, k_changes}},
    Row{&put<&Options::dry_run>,
        {"dry-run", "--dry-run", k_switch, "only show what would be done", "", "", k_own,
         k_changes}},
    Row{&put<&Options::approved_plans>,
        {"if-plan", "--if-plan", k_text,
         "refuse unless the plan has this fingerprint of --dry-run -f json", "", "FINGERPRINT",
         k_change, k_changes}},
    Row{&put<&Options::yes>,
        {"yes", "--yes,--force,-y", k_switch, "do not ask for confirmation", "", "", k_own,
         k_changes}},
    Row{&put<&Options::no_wait>,
        {"no-wait", "--no-wait", k_switch, "return without waiting for the result", "", "",
         k_change, k_changes}},
    Row{&put_format,
        {"format", "--format,--output,-f,-o", k_text,
         "pretty, tsv, json or yaml (default: pretty on a terminal, else tsv)",
         "pretty,tsv,json,yaml,wide", "FORMAT", k_output}},
    Row{&put<&Options::check>,
        {"check", "--check", k_switch,
         "report the cluster's health in the exit code, for monitoring", "", "", k_output,
         "status"}},
    Row{&put<&Options::logs>,
        {"logs", "--logs", k_text,
         "a log, a directory of logs, or - for standard input; can be repeated", "", "PATH", k_own,
         "postmortem"}},
    Row{&put<&Options::since>,
        {"since", "--since", k_any_time, "leave out earlier incidents", "", "", k_own,
         "postmortem"}},
    Row{&put<&Options::until>,
        {"until", "--until", k_any_time, "leave out later incidents", "", "", k_own, "postmortem"}},
    Row{&put<&Options::markdown>,
        {"markdown", "--markdown", k_switch, "print Markdown, for a ticket", "", "", k_output,
         "postmortem"}},
    Row{&put<&Options::strict>,
        {"strict", "--strict", k_switch, "exit with 3 for a risk or a gap too", "", "", k_output,
         "doctor"}},
    Row{&put<&Options::forgotten>,
        {"forget", "--forget", k_text, "stop reporting a removed member, cluster or partner", "",
         "NAME", k_output, "status"}},
    Row{&put<&Options::all>,
        {"all", "--all", k_switch, "all clusters in the namespace, read from the DCS", "", "",
         k_output, "status,watch"}},
    Row{&put<&Options::raw>,
        {"raw", "--raw", k_switch, "print raw DCS keys", "", "", k_output, "watch"}},
    Row{&put<&Options::all_changes>,
        {"all-changes", "--all-changes", k_switch,
         "also print keys in which only a WAL position has changed", "", "", k_output, "watch"}},
    Row{&put<&Options::repeat>,
        {"watch", "--watch,-w", k_switch, "refresh every 2 s", "", "", k_output, "status"}},
    Row{&put<&Options::quiet>,
        {"quiet", "--quiet,-q", k_switch, "print less", "", "", k_output, "edit-config,status"}},
    Row{&put<&Options::verbosity>,
        {"verbose", "--verbose,-v", k_switch,
         "-v shows progress even without a terminal; -vv also traces every\n"
         "request on stderr",
         "", "", k_output}},
    Row{&put_help,
        {"help", "--help,-h", k_switch, "show the help; --help adds the shared options", "", "",
         k_output}},
};

constexpr std::pair<std::string_view, void (*)(const Values&, Options&)> k_arguments[] = {
    {"url", &put<&Options::url>}, {"scope", &put_scope}, {"word", &put<&Options::words>}};

constexpr auto k_options = [] {
    std::array<OptionSpec, k_rows.size()> options{};
    std::ranges::transform(k_rows, options.begin(), &Row::option);
    return options;
}();

}  // namespace

std::span<const OptionSpec> option_rows() {
    return k_options;
}

Options options_of(const Parsed& parsed, Options options) {
    for (const auto& [key, put] : k_arguments) {
        if (parsed.flag(key)) {
            put(parsed.texts(key), options);
        }
    }
    for (const auto& [put, option] : k_rows) {
        const Values& values = parsed.texts(option.key);
        if (values.empty()) {
            continue;
        }
        put(values, options);
        if ((option.heading == k_source || option.heading == k_access) && option.key != "timeout") {
            for (const std::string& value : values) {
                options.source_words.push_back("--" + std::string(option.key) +
                                               (option.takes_value() ? "=" + value : ""));
            }
        }
    }
    return options;
}

}  // namespace patctl
