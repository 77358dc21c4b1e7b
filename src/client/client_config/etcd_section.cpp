#include "base/text.hpp"
#include "client_config/store_sections.hpp"

#include <algorithm>
#include <array>
#include <iterator>

namespace patroni::client_config {
namespace {

/// The keys that are read below. Others cause a warning.
constexpr std::array<std::string_view, 20> k_etcd_keys = {
    "ca_cert",       "host",       "hosts",           "port",
    "url",           "proxy",      "use_proxies",     "protocol",
    "srv",           "username",   "password",        "cacert",
    "discovery_srv", "srv_domain", "srv_suffix",      "cert",
    "key",           "verify",     "verify_hostname", "hostname_checks_common_name"};
constexpr std::uint16_t k_port = 2379;

bool is_url(std::string_view host) {
    return host.find("://") != std::string_view::npos;
}

/// Completes a host to a URL: "10.0.0.1" becomes "http://10.0.0.1:2379". With `port_wins`, `port`
/// replaces a port of the host.
std::string with_protocol(std::string host, const std::string& protocol, std::uint16_t port,
                          bool port_wins) {
    if (is_url(host)) {
        return host;
    }
    const auto colon = host.rfind(':');
    const auto bracket = host.rfind(']');
    const bool has_port =
        colon != std::string::npos && (bracket == std::string::npos || colon > bracket);
    std::string own_port = has_port ? host.substr(colon + 1) : std::to_string(port);
    if (has_port) {
        host.resize(colon);
    }
    // An IPv6 address without its port, such as "::1".
    if (host.find(':') != std::string::npos && host[0] != '[') {
        host = "[" + host + "]";
    }
    return protocol + "://" + host + ":" + (port_wins ? std::to_string(port) : own_port);
}

struct Endpoints {
    std::string key = {};  ///< The key with the endpoints, or empty.
    std::vector<Origin> all = {};
    std::string user = {};
    Secret password = {};
};

std::string protocol_of(Section& section) {
    return to_lower(section.text("protocol"));
}

/// Like Patroni, decodes no escapes.
void extract_credentials(std::string& url, Endpoints& endpoints) {
    const auto begin = url.find("://") + 3;
    const auto at = url.rfind('@', url.find_first_of("/?#", begin));
    if (!is_url(url) || at == std::string::npos || at < begin) {
        return;
    }
    const std::string login = url.substr(begin, at - begin);
    const auto colon = std::min(login.find(':'), login.size());
    endpoints.user = login.substr(0, colon);
    endpoints.password = Secret(login.substr(std::min(colon + 1, login.size())));
    url.erase(begin, at + 1 - begin);
}

/// Uses the first of `proxy`, `hosts`, `url` and `host` that is set. SRV records take precedence
/// over all except `proxy`.
Endpoints named_endpoints(Section& section) {
    std::string protocol = protocol_of(section);
    if (protocol.empty()) {
        protocol = "http";
    } else if (protocol != "http" && protocol != "https") {
        section.fail("protocol", "expected http or https");
    }
    const auto port = section.port("port", k_port);
    for (const std::string key : {"proxy", "hosts", "url", "host"}) {
        Endpoints found{.key = key};
        auto hosts = section.list(key);
        if ((key == "proxy" || key == "url") && hosts.size() > 1 && section.is_text(key) &&
            section.text(key).find('@') != std::string::npos) {
            hosts = {section.text(key)};  // A password can contain commas.
        }
        // `port` overrides the port of a single `host`.
        const bool one = key == "host" && hosts.size() == 1;
        for (auto& host : hosts) {
            extract_credentials(host, found);
            auto origin = parse_origin(
                with_protocol(host, protocol, port, one && section.has("port")), k_port);
            if (!origin) {
                section.fail_address(key, host, origin.error().message);
                return found;
            }
            if (std::ranges::count(found.all, *origin) == 0) {
                found.all.push_back(*std::move(origin));
            }
        }
        if (!found.all.empty()) {
            return found;
        }
    }
    return {};
}

/// The last of Patroni's three names for the key is used.
void read_srv(Section& section, Seeds& seeds) {
    for (const auto* key : {"srv", "discovery_srv", "srv_domain"}) {
        if (auto domain = section.text(key); !domain.empty()) {
            seeds.etcd_options.srv_domain = std::move(domain);
        }
    }
    seeds.etcd_options.srv_suffix = section.text("srv_suffix");
    for (const auto& [key, value] : {std::pair("srv", &seeds.etcd_options.srv_domain),
                                     {"srv_suffix", &seeds.etcd_options.srv_suffix}}) {
        const bool good = std::all_of(value->begin(), value->end(), [](char c) {
            return is_letter(c) || is_digit(c) || c == '-' || c == '.' || c == '_';
        });
        if (!good) {
            section.fail(section.has(key) ? key : "", "expected a DNS name");
        }
    }
}

/// Uses `cacert` or the CAs of the system, as Patroni does. The drop-in ignores `verify`, as
/// Patroni before 5.0 does. OpenSSL accepts a common name without `hostname_checks_common_name`.
///
/// With SRV records, Patroni takes the protocol from the record's name, so DNS could switch
/// encryption off. Here, `https`, a CA or a client certificate requires TLS (`found_with_tls`).
void read_trust(Section& section, StoreSettings& settings) {
    TlsSettings& tls = settings.seeds.tls;
    const bool has_ca = section.read_ca(section.has("cacert") ? "cacert" : "ca_cert", tls);
    section.read_certificate("cert", "key", tls);
    if (!tls.key_file.empty() && tls.certificate_file.empty()) {
        if (section.dialect() == Dialect::patctl) {
            section.fail("key", "'cert' is missing, the client certificate of this key");
        }
        tls.key_file.clear();
    }
    settings.seeds.etcd_options.found_with_tls =
        protocol_of(section) == "https" || has_ca || !tls.certificate_file.empty();
    const auto verify = section.boolean("verify");
    tls.verify = section.dialect() == Dialect::patronictl || verify.value_or(true);
    tls.verify_name = section.boolean("verify_hostname").value_or(true);
    if (tls.verify && !has_ca && !verify) {
        settings.tls_advice =
            section.place("") + ": " + section.name() +
            " has no 'cacert', so the DCS certificate is verified with the CAs of this system. Add "
            "'cacert: FILE' there or use --cacert FILE. 'verify: false' turns verification off";
    }
}

}  // namespace

void read_etcd(Section& section, StoreSettings& settings) {
    Seeds& seeds = settings.seeds;
    const bool is_v3 = section.name() == "etcd3";
    seeds.kind = is_v3 ? Seeds::Kind::etcd3 : Seeds::Kind::etcd2;
    Endpoints named = named_endpoints(section);
    const bool named_by_proxy = named.key == "proxy";
    if (!named_by_proxy) {
        read_srv(section, seeds);
    }
    seeds.endpoints = std::move(named.all);
    if (seeds.endpoints.empty() && seeds.etcd_options.srv_domain.empty()) {
        // As in Patroni, an empty variable overrides the file.
        for (const auto* key : {"hosts", "host", "url", "proxy", "srv"}) {
            if (section.has(key)) {
                section.fail(key,
                             "it is empty, so there is no endpoint. Even an empty variable takes "
                             "precedence over the file");
            }
        }
        section.fail("",
                     "no endpoint: expected 'hosts' (or 'host', 'url', 'srv'), such as {hosts: "
                     "[\"10.0.0.1:2379\"]}");
    }
    seeds.user = std::move(named.user);
    seeds.password = std::move(named.password);
    if (seeds.user.empty()) {
        seeds.user = section.checked_text("username");
        seeds.password = section.secret("password");
    }
    seeds.etcd_options.uses_proxies = section.flag("use_proxies", false) || named_by_proxy;
    read_trust(section, settings);
    std::ranges::move(section.unknown_keys(k_etcd_keys), std::back_inserter(settings.warnings));
}

}  // namespace patroni::client_config
