// Reads patroni-router.yml.
#include "base/closest.hpp"
#include "base/named_file.hpp"
#include "base/text.hpp"
#include "client_config/config_file.hpp"
#include "client_config/credential_origin.hpp"
#include "client_config/environment.hpp"
#include "client_config/load.hpp"
#include "client_config/section.hpp"
#include "client_config/store_sections.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/yaml.hpp"
#include "patroni-router/patroni_settings.hpp"
#include "patroni-router/pause_file.hpp"
#include "patroni-router/router_settings.hpp"
#include "patroni-router/router_values.hpp"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <filesystem>
#include <functional>
#include <set>
#include <span>
#include <utility>

namespace patroni::router {
namespace {

using client_config::Configuration;
using client_config::Section;
using daemon_support::ListenAddress;
using std::chrono::milliseconds;

constexpr std::array<std::string_view, 6> k_top_keys{"clusters", "limits",  "tcp",
                                                     "control",  "drivers", "status_listen"};
/// The keys of Patroni's file that the router uses.
constexpr std::array<std::string_view, 11> k_patroni_keys{
    "scope",      "namespace", "consul",    "etcd", "etcd3",  "exhibitor",
    "kubernetes", "raft",      "zookeeper", "ctl",  "restapi"};

/// Keeps the first error.
class RouterFileReader {
public:
    RouterFileReader(Configuration configuration, RouterSettings& settings)
        : configuration_(std::move(configuration)), settings_(settings) {}

    std::optional<Error> read() {
        read_top_level();
        read_limits();
        read_tcp();
        for_each("clusters", [this](const std::string& name, const Value& value) {
            read_cluster(name, value);
        });
        read_drivers();
        if (!error_ && settings_.clusters.empty()) {
            error_ = configuration_.error_at("clusters", "contains no cluster");
        }
        return error_;
    }

private:
    /// A Section can only read top-level keys, so a nested value is copied there.
    Section section(const std::string& path, Value value) {
        configuration_.set_derived(path, std::move(value));
        return {configuration_, path};
    }

    /// A mistyped key can be the reason for a missing one, so it comes first.
    void finish(const Section& section, std::span<const std::string_view> known) {
        if (error_) {
            return;
        }
        const auto unknown = section.unknown_keys(known);
        if (!unknown.empty()) {
            error_ = config_error(unknown.front());
        } else if (!section.error() && !section.warnings().empty()) {
            error_ = config_error(section.warnings().front());
        } else {
            error_ = section.error();
        }
    }

    template <class Read>
    void for_each(const std::string& path, Read read) {
        const Value* found = configuration_.value().find(path);
        const Value map = found != nullptr ? *found : Value();
        if (map.if_object() == nullptr) {
            if (!map.is_null() && !error_) {
                error_ = configuration_.error_at(
                    path, "expected names, each with its settings indented below");
            }
            return;
        }
        for (const auto& [name, value] : *map.if_object()) {
            read(name, value);
        }
    }

    void read_top_level() {
        Section top(configuration_, "");
        if (top.has("status_listen")) {
            const std::string text = top.text("status_listen");
            const bool is_off =
                cluster_settings::parse_bool(Value(text)) == false;  // "False" for YAML's off.
            settings_.status = is_off ? std::nullopt : parse_address(top, "status_listen", text);
        }
        if (top.has("control")) {
            settings_.control = top.text("control");
        }
        finish(top, k_top_keys);
    }

    void read_limits() {
        static constexpr std::array<std::string_view, 4> known{"max_sessions", "max_waiting",
                                                               "connects", "drain"};
        Section limits(configuration_, "limits");
        read_count(limits, "max_sessions", settings_.limits.sessions);
        read_count(limits, "max_waiting", settings_.limits.waiting);
        read_count(limits, "connects", settings_.limits.connects);
        read_duration(limits, "drain", settings_.limits.drain);
        finish(limits, known);
    }

    void read_tcp() {
        static constexpr std::array<std::string_view, 5> known{"connect", "idle", "interval",
                                                               "probes", "user_timeout"};
        Section tcp(configuration_, "tcp");
        read_duration(tcp, "connect", settings_.tcp.connect);
        read_duration(tcp, "idle", settings_.tcp.idle, 1);
        read_duration(tcp, "interval", settings_.tcp.interval, 1);
        read_count(tcp, "probes", settings_.tcp.probes);
        read_duration(tcp, "user_timeout", settings_.tcp.user_timeout, 1);
        finish(tcp, known);
    }

    void read_cluster(const std::string& name, const Value& value) {
        static constexpr std::array<std::string_view, 21> known{
            "patroni",    "ports",        "backend_port", "pooler", "addresses", "api",
            "scope",      "namespace",    "consul",       "etcd",   "etcd3",     "kubernetes",
            "exhibitor",  "raft",         "zookeeper",    "ctl",    "restapi",   "lock_grace",
            "early_hold", "planned_hold", "hold_limit"};
        const std::string path = "clusters." + name;
        Section section = this->section(path, value);
        ClusterSettings cluster{
            .name = name, .seeds = {}, .monitor = {}, .ports = {}, .source = {}};
        if (auto error = read_source(section, cluster); error && !error_) {
            finish(section, known);
            if (!error_) {
                error_ = std::move(error);
            }
        }
        client_config::read_addresses(section, cluster.seeds);
        read_monitor_options(section, value, cluster);
        read_ports(section, value, cluster);
        finish(section, known);
        if (cluster.ports.empty() && !error_) {
            error_ = configuration_.error_at(path + ".ports", "contains no port");
        }
        for (PortSettings& port : cluster.ports) {
            port.scope = cluster.seeds.scope;
        }
        settings_.clusters.push_back(std::move(cluster));
    }

    std::optional<Error> read_source(Section& section, ClusterSettings& cluster) {
        static constexpr std::array<std::string_view, 9> sources{
            "patroni",   "api",  "consul",    "etcd",      "etcd3",
            "exhibitor", "raft", "zookeeper", "kubernetes"};
        const std::string file = section.text("patroni");
        if (section.error()) {
            return section.error();
        }
        if (std::ranges::none_of(sources, [&](auto key) { return section.has(key); })) {
            return configuration_.error_at(section.name(),
                                           "needs the source of the cluster: patroni: FILE, api: "
                                           "[HOST:8008], or a section such as etcd3");
        }
        auto error = use_patroni_settings(
            file.empty() ? client_config::load_part(configuration_, section.name(),
                                                    client_config::Environment::of_process())
                         : load_patroni_file(file),
            cluster, !section.has("api"), file.empty() ? &settings_.warnings : nullptr);
        if (section.has("scope") || section.has("namespace")) {
            cluster.monitor.known = {};  // The member of that file can be in another cluster.
        }
        // These take precedence over the named file.
        if (!error && !file.empty() && section.has("scope")) {
            cluster.seeds.scope = section.checked_text("scope");
        }
        if (!error && !file.empty() && section.has("namespace")) {
            cluster.seeds.name_space = section.checked_text("namespace");
        }
        return error || !section.has("api")
                   ? error
                   : read_members(section, cluster, std::span(sources).subspan(2));
    }

    std::optional<Error> read_members(Section& section, ClusterSettings& cluster,
                                      std::span<const std::string_view> stores) {
        auto members = Seeds::api(joined(section.list("api"), ","));
        if (!members) {
            return configuration_.error_at(section.path("api"), members.error().message);
        }
        members->addresses = std::move(cluster.seeds.addresses);
        cluster.seeds = *std::move(members);
        for (const std::string_view store : stores) {
            if (section.has(store)) {
                settings_.warnings.push_back(section.path(store) +
                                             " is ignored, because `api` takes precedence");
            }
        }
        return std::nullopt;
    }

    static void read_monitor_options(Section& section, const Value& value,
                                     ClusterSettings& cluster) {
        MonitorOptions& monitor = cluster.monitor;
        read_duration(section, "lock_grace", monitor.lock_grace);
        read_duration(section, "planned_hold", monitor.planned_hold);
        read_duration(section, "hold_limit", monitor.hold_limit);
        monitor.early_hold = section.boolean("early_hold").value_or(false);
        // A change of these needs a new Monitor.
        for (const std::string_view key : {"lock_grace", "early_hold", "planned_hold", "hold_limit",
                                           "scope", "namespace", "addresses"}) {
            if (const Value* written = value.find(key)) {
                cluster.source.set(key, *written);
            }
        }
    }

    void read_ports(Section& section, const Value& value, ClusterSettings& cluster) {
        PortSettings shared;
        shared.selector.backend_port =
            section.has("backend_port") ? section.port("backend_port", 0) : 0;
        shared.selector.pooler = section.boolean("pooler").value_or(false);
        if (const Value* ports = value.find("ports")) {
            const std::string path = section.path("ports");
            configuration_.set_derived(path, *ports);
            for_each(path, [&](const std::string& port, const Value& written) {
                shared.name = cluster.name + "/" + port;
                cluster.ports.push_back(read_port(path + "." + port, written, shared));
            });
            return;
        }
        cluster.ports = default_ports(cluster.name);
        for (PortSettings& port : cluster.ports) {
            port.selector.backend_port = shared.selector.backend_port;
            port.selector.pooler = shared.selector.pooler;
            check_unique(section, port);
        }
    }

    /// `port`: the settings of the cluster.
    PortSettings read_port(const std::string& path, const Value& value, PortSettings port) {
        static constexpr std::array<std::string_view, 9> known{
            "listen", "role",     "wait",       "max_lag", "max_lag_seconds",
            "tags",   "fallback", "on_promote", "group"};
        Section section = this->section(path, value);
        if (!section.has("listen")) {
            section.fail("",
                         "needs `listen`, the address for clients. Use [] if only a driver needs "
                         "this port");
        }
        port.listen = read_listen(section);
        check_unique(section, port);
        read_selector(section, port.selector);
        read_duration(section, "wait", port.wait);
        port.cut_promoted = read_choice(section, "on_promote", "cut", "keep", false);
        finish(section, known);
        return port;
    }

    void check_unique(Section& section, const PortSettings& port) {
        for (const ListenAddress& address : port.listen) {
            if (!addresses_.insert(address.text()).second) {
                section.fail(
                    section.has("listen") ? "listen" : "",
                    address.text() + " is used twice. Set `listen` of one port to another address");
            }
        }
    }

    void read_drivers() {
        const Value* found = configuration_.value().find("drivers");
        const Value drivers = found != nullptr ? *found : Value::array();
        if (drivers.if_array() == nullptr) {
            error_ = error_ ? error_ : configuration_.error_at("drivers", "expected a list");
            return;
        }
        for (std::size_t i = 0; i < drivers.if_array()->size(); ++i) {
            read_driver("drivers[" + std::to_string(i) + "]", (*drivers.if_array())[i]);
        }
    }

    void read_driver(const std::string& path, const Value& value) {
        static constexpr std::array<std::string_view, 8> known{
            "port",   "exec",      "haproxy",  "server",
            "master", "pgbouncer", "database", "pause_on_stop"};
        Section section = this->section(path, value);
        DriverSettings driver{.port = section.text("port"),
                              .exec = section.list("exec"),
                              .haproxy = section.text("haproxy"),
                              .servers = section.list("server"),
                              .master = section.text("master"),
                              .pgbouncer = section.text("pgbouncer"),
                              .database = section.text("database")};
        if (!driver.exec.empty() + !driver.haproxy.empty() + !driver.pgbouncer.empty() != 1) {
            section.fail("", "expected exec, haproxy or pgbouncer");
        }
        if (!driver.pgbouncer.empty()) {
            // The directory of systemd's StateDirectory= also survives a reboot.
            const char* state = std::getenv("STATE_DIRECTORY");
            driver.mark = (state != nullptr ? std::string(state) + "/" : settings_.control + ".") +
                          pause_file_name(driver.pgbouncer, driver.database);
            driver.pauses_on_stop = section.boolean("pause_on_stop").value_or(true);
            check_pgbouncer(section, driver);
        }
        if (!driver.haproxy.empty() && driver.servers.empty()) {
            section.fail("", "needs `server`, the HAProxy server, such as primary/primary");
        }
        if (settings_.find_port(driver.port) == nullptr) {
            section.fail("port", "expected the name of a port, such as demo/primary");
        }
        finish(section, known);
        settings_.drivers.push_back(std::move(driver));
    }

    static void check_pgbouncer(Section& section, const DriverSettings& driver) {
        for (const std::string_view word : split(driver.pgbouncer, ' ')) {
            if (word.find('=') == word.npos) {
                section.fail("pgbouncer", "expected host=... port=... user=...");
            }
        }
        if (driver.database.empty() || driver.database.find('"') != std::string::npos) {
            section.fail("database", "expected the name of a PgBouncer database");
        }
    }

    Configuration configuration_;
    RouterSettings& settings_;
    std::set<std::string> addresses_;
    std::optional<Error> error_;
};

/// Returns an error for a top-level key that is nearly one of `known`.
std::optional<Error> mistyped_key(const codec::YamlDocument& document, const std::string& file,
                                  std::span<const std::string_view> known) {
    for (const auto& [path, line] : document.lines) {
        const auto meant = path.find('.') == path.npos ? closest(path, known) : std::string_view();
        if (!meant.empty() && std::ranges::find(known, path) == known.end()) {
            return config_error(
                path + " is not a known key; did you mean " + std::string(meant) + "?",
                file + ":" + std::to_string(line));
        }
    }
    return std::nullopt;
}

Result<RouterSettings> read_document(codec::YamlDocument document, const std::string& file) {
    if (!document.warnings.empty()) {
        const auto& doubt = document.warnings.front();
        return config_error(
            escape_untrusted(Section::without_secret(doubt.path), 80) + " " + doubt.message,
            file + ":" + std::to_string(doubt.line));
    }
    RouterSettings settings;
    settings.file = file;
    auto configuration =
        client_config::with_places(std::move(document), file, true, client_config::Dialect::patctl);
    if (auto error = RouterFileReader(std::move(configuration), settings).read()) {
        return *std::move(error);
    }
    return settings;
}

Result<Seeds> read_seeds_of(const std::string& cluster, const std::string& file) {
    const auto settings = read_router_file(file);
    if (!settings) {
        return settings.error();
    }
    const auto found = std::ranges::find(settings->clusters, cluster, &ClusterSettings::name);
    if (found == settings->clusters.end()) {
        return config_error("the cluster was removed", file);
    }
    return found->seeds;
}

/// For the clusters whose DCS is in the router's own file.
Result<RouterSettings> with_credential_origin(Result<RouterSettings> settings,
                                              const std::string& file) {
    if (!settings) {
        return settings;
    }
    for (ClusterSettings& cluster : settings->clusters) {
        if (!cluster.seeds.credential_file) {
            client_config::set_credential_origin(cluster.seeds, file,
                                                 std::bind_front(read_seeds_of, cluster.name));
        }
    }
    return settings;
}

}  // namespace

Result<RouterSettings> read_router_file(const std::string& file) {
    std::error_code ignored;
    if (file.empty() || std::filesystem::is_directory(file, ignored)) {
        return read_patroni_file(file);
    }
    const auto text = read_named_file(file);
    if (!text) {
        return text.error();
    }
    auto document = codec::parse_yaml(*text, file);
    if (!document) {
        return std::move(document).error();
    }
    if (auto mistyped = mistyped_key(*document, file, std::span(k_top_keys).first(1))) {
        return *std::move(mistyped);
    }
    if (std::ranges::any_of(k_top_keys, [&](auto key) { return document->value.find(key); })) {
        return with_credential_origin(read_document(*std::move(document), file), file);
    }
    auto settings = read_patroni_file(file);
    if (auto mistyped = settings ? std::nullopt : mistyped_key(*document, file, k_patroni_keys)) {
        return *std::move(mistyped);
    }
    return settings;
}

}  // namespace patroni::router
