#include "patroni-router/patroni_settings.hpp"

#include "base/text.hpp"
#include "client_config/config_file.hpp"
#include "client_config/environment.hpp"
#include "client_config/own_member.hpp"
#include "client_config/store_sections.hpp"
#include "codec/roster_types.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace patroni::router {

Error config_error(std::string message, const std::string& place) {
    return {.kind = ErrorKind::config, .message = std::move(message), .endpoint = place};
}

Result<client_config::Settings> load_patroni_file(const std::string& file) {
    client_config::LoadOptions choices;
    const auto environment = client_config::Environment::of_process();
    std::vector<std::string> looked_for;
    if (!file.empty()) {
        choices.path = file;
    } else if (const auto found = client_config::find_config_file(environment, looked_for);
               found && !*found && !environment.set("PATRONI_CONFIGURATION")) {
        return config_error(
            "no configuration file found. Use -c FILE, or a SOURCE and SCOPE. Looked for " +
            joined(looked_for));
    }
    return client_config::load(choices, environment, client_config::Dialect::patctl);
}

std::optional<Error> use_patroni_settings(Result<client_config::Settings> settings,
                                          ClusterSettings& cluster, bool has_store,
                                          std::vector<std::string>* warnings) {
    if (!settings || !settings->members) {
        return settings ? settings->members.error() : settings.error();
    }
    if (has_store && !settings->store) {
        return settings->store.error();
    }
    if (warnings != nullptr) {
        std::ranges::copy(settings->members->warnings, std::back_inserter(*warnings));
        if (has_store) {
            std::ranges::copy(settings->store->warnings, std::back_inserter(*warnings));
        }
    }
    cluster.monitor.member_tls = std::move(settings->members->tls);
    settings->configuration.remove("ports");
    cluster.source = settings->configuration.value();
    if (has_store) {
        cluster.seeds = std::move(settings->store->seeds);
        if (auto own = client_config::own_member(settings->configuration)) {
            cluster.monitor.known = to_known({.members = {to_entry(*std::move(own))}});
        }
    } else {
        client_config::Section ctl(settings->configuration, "ctl");
        client_config::read_addresses(ctl, cluster.seeds);
        if (ctl.has("addresses") && ctl.error()) {
            return ctl.error();
        }
    }
    if (cluster.seeds.scope.empty()) {
        cluster.seeds.scope = cluster.name;
    }
    return std::nullopt;
}

Result<RouterSettings> read_patroni_file(const std::string& file) {
    ClusterSettings cluster;
    if (auto error = use_patroni_settings(load_patroni_file(file), cluster, true)) {
        return *std::move(error);
    }
    if (cluster.seeds.scope.empty()) {
        return config_error("the cluster name is missing. Add `scope: NAME`", file);
    }
    cluster.name = cluster.seeds.scope;
    cluster.ports = default_ports(cluster.name);
    RouterSettings settings;
    settings.clusters.push_back(std::move(cluster));
    return settings;
}

}  // namespace patroni::router
