#include "cluster_settings/upstream.hpp"

#include "base/text.hpp"
#include "cluster_settings/quantity.hpp"
#include "cluster_settings/setting_value.hpp"

namespace patroni::cluster_settings {

std::string upstream_of(const Value& config) {
    const Value* section = config.find("standby_cluster");
    const Value* host = section != nullptr ? section->find("host") : nullptr;
    if (host == nullptr) {
        return {};
    }
    const Value* port = section->find("port");
    return scalar_text(*host) + ":" + (port != nullptr ? scalar_text(*port) : "5432");
}

bool delays_standby_leader(const Value& config) {
    const Value* section = config.find("standby_cluster");
    const Value* delay = section != nullptr ? section->find("recovery_min_apply_delay") : nullptr;
    return delay != nullptr && number_in(scalar_text(*delay), "ms") > 0;
}

bool is_upstream(std::string_view upstream, const HostPort& server) {
    const std::size_t colon = upstream.rfind(':');
    if (colon == std::string_view::npos) {
        return false;
    }
    const auto hosts = split(upstream.substr(0, colon), ',');
    const auto ports = split(upstream.substr(colon + 1), ',');
    for (std::size_t i = 0; i < hosts.size() && !ports.empty(); ++i) {
        // In libpq, one port applies to all hosts.
        const std::string_view port = i < ports.size() ? ports[i] : ports.front();
        if (equals_ignoring_case(trim(hosts[i]), server.host) &&
            parse_integer<std::uint16_t>(trim(port)) == server.port) {
            return true;
        }
    }
    return false;
}

}  // namespace patroni::cluster_settings
