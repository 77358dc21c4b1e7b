#include "base/text.hpp"
#include "client_config/store_sections.hpp"

#include <algorithm>
#include <iterator>

namespace patroni::client_config {
namespace {

constexpr std::uint16_t k_consul_port = 8500;

constexpr std::string_view k_consul_keys[] = {
    "ca_cert", "host", "port", "url", "scheme", "token", "verify", "cacert", "cert", "key", "dc",
    "consistency",
    // Only for members.
    "checks", "register_service", "service_tags", "service_check_interval",
    "service_check_tls_server_name"};

/// For a single host, `port` overrides a port in `host`. For several, it is the default.
std::vector<Origin> agents(Section& section) {
    std::string scheme = to_lower(section.text("scheme"));
    if (scheme.empty()) {
        scheme = "http";
    } else if (scheme != "http" && scheme != "https") {
        section.fail("scheme", "expected http or https");
    }
    const std::string key = section.text("url").empty() ? "host" : "url";
    auto hosts = section.list(key);
    if (hosts.empty()) {
        hosts.emplace_back("127.0.0.1");
    }
    const auto port = section.port("port", 0);
    std::vector<Origin> agents;
    for (auto& host : hosts) {
        const bool is_url = host.find("://") != std::string::npos;
        const auto colon = host.rfind(':');
        // In "[::1]", the last colon belongs to the address.
        const bool has_port = colon != std::string::npos && host.find(']', colon) == host.npos;
        std::string agent = host;
        if (key == "host" && port != 0 && hosts.size() == 1 && has_port) {
            agent.resize(colon);
        }
        const bool add = key == "host" && port != 0 && (hosts.size() == 1 || !has_port);
        auto origin = parse_origin(
            (key == "host" ? scheme + "://" : "") + agent + (add ? ":" + std::to_string(port) : ""),
            k_consul_port);
        if (!origin) {
            section.fail_address(key, host,
                                 key == "host" && is_url ? "put a URL in 'url', not in 'host'"
                                                         : origin.error().message);
            return {};
        }
        if (std::ranges::count(agents, *origin) == 0) {
            agents.push_back(*std::move(origin));
        }
    }
    return agents;
}

}  // namespace

void read_consul(Section& section, StoreSettings& settings) {
    Seeds& seeds = settings.seeds;
    seeds.kind = Seeds::Kind::consul;
    seeds.endpoints = agents(section);
    seeds.token = section.token("token");
    seeds.consul_options.datacenter = section.text("dc");
    // Reads are always consistent, as in patronictl.
    const auto consistency = section.text("consistency");
    if (!consistency.empty() && consistency != "default" && consistency != "consistent" &&
        consistency != "stale" && section.dialect() == Dialect::patctl) {
        section.fail("consistency", "expected default, consistent or stale");
    }
    TlsSettings& tls = seeds.tls;
    const bool has_ca = section.read_ca(section.has("cacert") ? "cacert" : "ca_cert", tls);
    section.read_certificate("cert", "key", tls);
    // With `cacert`, Patroni's client ignores `verify`.
    tls.verify = section.boolean("verify").value_or(true) || has_ca;
    std::ranges::move(section.unknown_keys(k_consul_keys), std::back_inserter(settings.warnings));
}

}  // namespace patroni::client_config
