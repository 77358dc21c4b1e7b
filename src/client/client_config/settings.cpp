#include "client_config/settings.hpp"

#include "base/text.hpp"
#include "client_config/section.hpp"
#include "client_config/store_sections.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/yaml.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

namespace patroni::client_config {
namespace {

/// patronictl's message. Scripts can depend on it.
constexpr std::string_view k_no_store =
    "Can not find suitable configuration of distributed configuration store\n"
    "Available implementations: consul, etcd, etcd3, exhibitor, kubernetes, raft, zookeeper";

/// Suggests the REST API instead of the DCS. The file of a member has its address, or with Raft
/// those of its partners.
std::string api_advice(const Configuration& configuration) {
    Section restapi(configuration, "restapi");
    std::string address = restapi.text("connect_address");
    if (address.empty()) {
        Section raft(configuration, "raft");
        auto partners = raft.list("partner_addrs");
        partners.insert(partners.begin(), raft.text("self_addr"));
        for (const auto& partner : partners) {
            const auto host = partner.substr(0, partner.rfind(':'));
            if (!host.empty() && partner.find(':') != std::string::npos) {
                address += (address.empty() ? "" : ",") + host + ":8008";
            }
        }
    }
    return "Use the REST API as the source: http://" +
           (address.empty() ? std::string("HOST:8008") : address);
}

/// The file of a member has the address of its own REST API.
void read_raft(Section& section, StoreSettings& settings, const Configuration& configuration) {
    Section restapi(configuration, "restapi");
    const std::string address = restapi.text("connect_address");
    auto seeds = Seeds::api((restapi.has("certfile") ? "https://" : "http://") + address);
    if (address.empty() || !seeds) {
        return section.fail("",
                            "Patroni's own Raft has no protocol for clients, and "
                            "restapi.connect_address names no member",
                            ErrorKind::unsupported);
    }
    seeds->scope = settings.seeds.scope;
    settings.seeds = *std::move(seeds);
}

struct StoreSection {
    const char* name;
    void (*read)(Section& section, StoreSettings& settings);  ///< nullptr for Raft.
};

/// In Patroni's order. The first existing section is used.
constexpr std::array k_stores = {
    StoreSection{"consul", read_consul},
    StoreSection{"etcd", read_etcd},
    StoreSection{"etcd3", read_etcd},
    StoreSection{"exhibitor", read_exhibitor},
    StoreSection{"kubernetes", read_kubernetes},
    StoreSection{"raft", nullptr},
    StoreSection{"zookeeper", read_zookeeper},
};

std::string place_of(const Configuration& configuration, std::string_view path) {
    const Place* place = configuration.place(path);
    return place != nullptr ? place->text() : std::string();
}

/// A string such as `scope`. `make_effective` has changed an empty one to `{}`.
Result<std::string> top_text(const Configuration& configuration, const char* key) {
    const Value* value = configuration.value().find(key);
    if (value == nullptr || !cluster_settings::is_set(value)) {
        return std::string();
    }
    if (value->is_container()) {
        return configuration.error_at(key, "expected a string, not a list or a map");
    }
    // The converted value could be the name of another cluster.
    if (const Place* written = configuration.place(key);
        written != nullptr && written->is_retyped && configuration.dialect() == Dialect::patctl) {
        return configuration.error_at(key, std::string(codec::k_retyped));
    }
    return cluster_settings::scalar_text(*value);
}

/// True if the certificate is not verified, or any server with a certificate of a public CA is
/// accepted.
bool accepts_any_server(const TlsSettings& tls) {
    return !tls.verify || (!tls.verify_name && tls.ca_file.empty() && tls.ca_directory.empty());
}

/// Patroni silently sends passwords to such servers.
void warn_of_unverified_server(const Section& section, StoreSettings& settings) {
    const Seeds& seeds = settings.seeds;
    const bool uses_tls = seeds.etcd_options.found_with_tls ||
                          seeds.zookeeper_options.found_with_tls ||
                          std::ranges::any_of(seeds.endpoints, &Origin::tls);
    const bool has_secret = !seeds.password.empty() || !seeds.token.empty() ||
                            !seeds.zookeeper_options.auth_data.empty() ||
                            !seeds.kubernetes.token_file.empty();
    if (section.dialect() == Dialect::patronictl && uses_tls && has_secret &&
        accepts_any_server(seeds.tls)) {
        settings.warnings.push_back(
            section.place("") + ": " + section.name() +
            ": the password is sent to the DCS without verification, as Patroni does" +
            (seeds.tls.verify ? " without 'cacert': a certificate for any name is accepted" : ""));
    }
}

/// Patroni copies the top-level namespace, even an empty one, into the DCS section. Only Kubernetes
/// has its own there.
Configuration with_namespace(Configuration read) {
    const Value* name_space = read.value().find("namespace");
    const Value* section = read.value().find("kubernetes");
    const Place* place = read.place("namespace");
    if (name_space != nullptr && section != nullptr && section->if_object() != nullptr) {
        read.set("kubernetes", "namespace",
                 cluster_settings::is_set(name_space) ? Value(*name_space) : Value(""),
                 place != nullptr ? Place(*place) : Place{});
    }
    return read;
}

constexpr std::array<std::string_view, 10> k_ctl_keys = {
    "authentication",   "auth", "cacert",     "certfile", "insecure", "keyfile",
    "keyfile_password", "sql",  "test_write", "addresses"};

/// `make_effective` has set `auth`. A password can contain colons, a user name cannot.
Result<std::optional<MemberAuth>> read_auth(const Configuration& configuration) {
    for (const std::string section : {"ctl", "restapi"}) {
        const Value* auth = configuration.find(section + ".auth");
        if (auth == nullptr || !cluster_settings::is_set(auth)) {
            continue;
        }
        const std::string text = cluster_settings::scalar_text(*auth);
        const auto colon = text.find(':');
        if (auth->if_string() == nullptr || colon == std::string::npos) {
            return configuration.error_at(section + ".auth", "expected username:password");
        }
        return std::optional(MemberAuth{text.substr(0, colon), Secret(text.substr(colon + 1)),
                                        place_of(configuration, section + ".auth")});
    }
    return std::optional<MemberAuth>();
}

Result<MemberSettings> member_settings(const Configuration& configuration) {
    Section ctl(configuration, "ctl");
    Section restapi(configuration, "restapi");
    MemberSettings settings;
    TlsSettings& tls = settings.tls;
    ctl.read_ca("cacert", tls);
    if (!ctl.has("cacert")) {
        restapi.read_ca("cafile", tls);
    }
    ctl.read_certificate("certfile", "keyfile", tls);
    tls.key_password = ctl.secret("keyfile_password");
    const bool insecure = ctl.flag("insecure", false);
    // In patronictl, `insecure` with a client certificate still verifies the CA, but not the name.
    const bool keeps_chain =
        configuration.dialect() == Dialect::patronictl && !tls.certificate_file.empty();
    tls.verify = !insecure || keeps_chain;
    tls.verify_name = !insecure;
    settings.sql.logs_in = ctl.boolean("sql").value_or(false);
    settings.sql.tests_writes = ctl.boolean("test_write").value_or(false);
    settings.warnings = ctl.unknown_keys(k_ctl_keys);
    std::ranges::copy(ctl.warnings(), std::back_inserter(settings.warnings));
    auto auth = read_auth(configuration);
    for (const auto* section : {&ctl, &restapi}) {
        if (section->error()) {
            return *section->error();
        }
    }
    if (!auth) {
        return std::move(auth).error();
    }
    settings.auth = std::move(*auth);
    if (configuration.dialect() == Dialect::patronictl && settings.auth &&
        accepts_any_server(tls)) {
        settings.warnings.push_back(ctl.place("insecure") +
                                    ": ctl.insecure: the password is sent to members, and those "
                                    "with HTTPS are not verified");
    }
    return settings;
}

/// The first configured DCS section from `first` on.
const StoreSection* find_store(const Configuration& configuration, const StoreSection* first) {
    return std::find_if(first, k_stores.end(), [&](const StoreSection& store) {
        return configuration.value().find(store.name) != nullptr;
    });
}

Error missing_store(const Configuration& configuration) {
    if (configuration.dialect() == Dialect::patronictl) {
        return Error{.kind = ErrorKind::config, .message = std::string(k_no_store)};
    }
    // An empty section was removed, but its place is still known.
    for (const auto& store : k_stores) {
        const auto& places = configuration.places();
        if (places.find(std::string_view(store.name)) != places.end()) {
            return configuration.error_at(store.name, "this section is empty");
        }
    }
    return configuration.error_at(
        "", "there is no DCS section (consul, etcd, etcd3, exhibitor, kubernetes or zookeeper). " +
                api_advice(configuration));
}

/// Names the next section, or another way to read the cluster.
Error with_advice(Error error, const Configuration& configuration, const StoreSection* store) {
    const auto* next = find_store(configuration, store + 1);
    if (next != k_stores.end()) {
        error.message += ". " + std::string(next->name) + " (" +
                         place_of(configuration, next->name) +
                         ") is used only without this section";
    }
    if (error.kind == ErrorKind::unsupported) {
        error.message += ". " + api_advice(configuration);
    }
    return error;
}

Result<StoreSettings> store_settings(const Configuration& configuration,
                                     const Environment& environment) {
    auto scope = top_text(configuration, "scope");
    auto name_space = top_text(configuration, "namespace");
    if (!scope || !name_space) {
        return scope ? name_space.error() : scope.error();
    }
    // If this section is wrong, the next one isn't tried: it could be another cluster.
    const auto* store = find_store(configuration, k_stores.begin());
    if (store == k_stores.end()) {
        return missing_store(configuration);
    }
    StoreSettings settings;
    settings.name = store->name;
    settings.place = place_of(configuration, store->name);
    settings.seeds.scope = *std::move(scope);
    if (!name_space->empty()) {
        settings.seeds.name_space = *std::move(name_space);
    }
    Section section(configuration, store->name);
    if (!section.error()) {
        store->read != nullptr ? store->read(section, settings)
                               : read_raft(section, settings, configuration);
    }
    if (!section.error() && settings.seeds.kind == Seeds::Kind::kubernetes) {
        read_kubernetes_login(section, environment, settings.seeds);
    }
    if (section.error()) {
        return with_advice(*section.error(), configuration, store);
    }
    Section ctl(configuration, "ctl");
    read_addresses(ctl, settings.seeds);
    if (ctl.has("addresses") && ctl.error()) {
        return *ctl.error();
    }
    warn_of_unverified_server(section, settings);
    std::ranges::copy(section.warnings(), std::back_inserter(settings.warnings));
    return settings;
}

}  // namespace

Settings::Settings(Configuration read, const Environment& environment)
    : configuration(with_namespace(std::move(read))),
      store(store_settings(configuration, environment)),
      members(member_settings(configuration)) {}

void read_addresses(Section& section, Seeds& seeds) {
    for (const auto& [member, text] : section.map("addresses")) {
        const bool has_port = contains(text, ":") && !text.ends_with(']');
        const bool needs_scope = !seeds.scope.empty() && !contains(member, "/");
        if (const auto address = parse_member_address(has_port ? text : text + ":5432")) {
            seeds.addresses[needs_scope ? seeds.scope + "/" + member : member] = *address;
        } else {
            section.fail("addresses", address.error().message);
        }
    }
}

std::string_view store_section(const Configuration& configuration) {
    const auto* store = find_store(configuration, k_stores.begin());
    return store != k_stores.end() ? store->name : "";
}

}  // namespace patroni::client_config
