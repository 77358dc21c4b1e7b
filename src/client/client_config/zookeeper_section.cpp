#include "base/text.hpp"
#include "client_config/store_sections.hpp"

#include <algorithm>
#include <array>
#include <iterator>

namespace patroni::client_config {
namespace {

/// The keys that are read below. Others cause a warning.
constexpr std::array<std::string_view, 9> k_zookeeper_keys = {
    "hosts", "use_ssl", "cacert", "cert", "key", "key_password", "verify", "set_acls", "auth_data"};
constexpr std::array<std::string_view, 11> k_exhibitor_keys = {
    "hosts", "port",         "poll_interval", "use_ssl",  "cacert",   "cert",
    "key",   "key_password", "verify",        "set_acls", "auth_data"};
constexpr std::uint16_t k_exhibitor_port = 8181;

/// Converts "READ,WRITE" to the letters of ZooKeeper's shell, "rw". nullopt for an unknown word.
std::optional<std::string> permissions(const std::string& words) {
    constexpr std::array<std::pair<std::string_view, std::string_view>, 6> known = {
        {{"read", "r"},
         {"write", "w"},
         {"create", "c"},
         {"delete", "d"},
         {"admin", "a"},
         {"all", "rwcda"}}};
    std::string letters;
    for (std::size_t start = 0; start <= words.size();) {
        const auto comma = std::min(words.find(',', start), words.size());
        const auto word = to_lower(trim(std::string_view(words).substr(start, comma - start)));
        start = comma + 1;
        bool found = false;
        for (const auto& [name, letter] : known) {
            if (word == name) {
                letters += letter;
                found = true;
            }
        }
        if (!found) {
            return std::nullopt;
        }
    }
    return letters;
}

/// As in Patroni, a name without a scheme is the subject of a client certificate.
void read_acls(Section& section, Seeds& seeds) {
    for (auto& [principal, words] : section.map("set_acls")) {
        const auto letters = permissions(words);
        if (!letters) {
            section.fail(Section::item("set_acls", principal),
                         "expected a list of READ, WRITE, CREATE, DELETE, ADMIN, ALL");
            return;
        }
        const bool has_scheme = principal.find(':') != std::string::npos;
        seeds.zookeeper_options.acl.emplace_back(has_scheme ? principal : "x509:" + principal,
                                                 *letters);
    }
}

/// Reads the keys that both sections share. Call it after the endpoints are set, because `use_ssl`
/// changes them.
void read_access(Section& section, Seeds& seeds) {
    seeds.kind = Seeds::Kind::zookeeper;
    for (auto& [scheme, credential] : section.map("auth_data")) {
        if (to_lower(scheme) == "sasl") {
            section.fail("auth_data." + scheme,
                         "SASL (Kerberos) is not supported. Use 'digest' or a client certificate",
                         ErrorKind::unsupported);
        }
        if (credential.empty()) {
            section.fail(Section::item("auth_data", scheme),
                         "expected credentials, such as digest: 'USER:PASSWORD'");
        }
        seeds.zookeeper_options.auth_data.emplace_back(scheme, Secret(std::move(credential)));
    }
    read_acls(section, seeds);
    TlsSettings& tls = seeds.tls;
    const bool has_ca = section.read_ca("cacert", tls);
    section.read_certificate("cert", "key", tls);
    tls.key_password = section.secret("key_password");
    tls.verify = section.flag("verify", true);
    // Patroni's client verifies the CA but not the name. That is safe only with a private CA.
    tls.verify_name = section.dialect() == Dialect::patctl && !has_ca;
    if (section.flag("use_ssl", false)) {
        for (auto& endpoint : seeds.endpoints) {
            endpoint.tls = true;
        }
    }
}

}  // namespace

void read_zookeeper(Section& section, StoreSettings& settings) {
    Seeds& seeds = settings.seeds;
    const auto hosts = section.list("hosts");
    if (hosts.empty()) {
        return section.fail(section.has("hosts") ? "hosts" : "",
                            "no host: expected 'hosts', such as [\"10.0.0.1:2181\"]");
    }
    auto parsed = Seeds::zookeeper(joined(hosts, ","));
    if (!parsed) {
        return section.fail("hosts", parsed.error().message);
    }
    seeds.endpoints = std::move(parsed->endpoints);
    seeds.zookeeper_options.chroot = std::move(parsed->zookeeper_options.chroot);
    read_access(section, seeds);
    std::ranges::move(section.unknown_keys(k_zookeeper_keys),
                      std::back_inserter(settings.warnings));
}

void read_exhibitor(Section& section, StoreSettings& settings) {
    Seeds& seeds = settings.seeds;
    const auto port = section.port("port", k_exhibitor_port);
    for (const auto& host : section.list("hosts")) {
        auto origin = parse_origin(host, port);
        if (!origin) {
            return section.fail("hosts", origin.error().message);
        }
        seeds.zookeeper_options.exhibitors.push_back(std::move(*origin));
    }
    if (seeds.zookeeper_options.exhibitors.empty()) {
        section.fail("", "no host: expected 'hosts', such as [\"10.0.0.1\"]");
    }
    seeds.zookeeper_options.exhibitor_poll_interval =
        std::chrono::seconds(section.seconds("poll_interval", 300));
    read_access(section, seeds);
    seeds.zookeeper_options.found_with_tls = section.flag("use_ssl", false);
    std::ranges::move(section.unknown_keys(k_exhibitor_keys),
                      std::back_inserter(settings.warnings));
}

}  // namespace patroni::client_config
