#include "base/text.hpp"
#include "base/url_encoding.hpp"
#include "codec/seeds_url.hpp"

#include <patroni/seeds.hpp>

#include <algorithm>
#include <iterator>

namespace patroni {
namespace {

constexpr std::uint16_t k_etcd_port = 2379;
constexpr std::uint16_t k_consul_port = 8500;
constexpr std::uint16_t k_zookeeper_port = 2181;
constexpr std::uint16_t k_patroni_port = 8008;

constexpr std::string_view k_registrator_prefix = "registrator+";
/// Where etcd's v2 API has its keys. A URL for curl has this path before the directory.
constexpr std::string_view k_keys_path = "/v2/keys";

Error config_error(std::string message) {
    return Error{.kind = ErrorKind::config, .message = std::move(message)};
}

/// Moves user and password of an address into their own fields, so that messages never show them.
/// Returns the rest of the address.
Result<std::string> extract_user(std::string_view text, Seeds& seeds) {
    const auto scheme = text.find("://");
    const auto start = scheme == std::string_view::npos ? 0 : scheme + 3;
    const auto end = text.find_first_of("/?#", start);
    const auto at = text.substr(0, end).rfind('@');
    if (at == std::string_view::npos || at < start) {
        return std::string(text);
    }
    const std::string before(text.substr(0, start));
    auto parsed =
        parse_url((before.empty() ? "http://" : before) + std::string(text.substr(start)));
    if (!parsed) {
        return std::move(parsed).error();
    }
    seeds.user = parsed->user;
    seeds.password = parsed->password;
    return before + std::string(text.substr(at + 1));
}

/// Parses a comma-separated list of addresses. `what` begins the error messages.
Result<Seeds> parse_list(Seeds::Kind kind, std::string_view list, std::uint16_t default_port,
                         const std::string& what, std::string_view scope = {}) {
    Seeds seeds;
    seeds.kind = kind;
    seeds.scope = scope;
    // A comma in a password splits it, and the first part then has no "@".
    const bool may_have_password = list.find('@') != std::string_view::npos;
    for (const std::string_view part : split(list, ',')) {
        const std::string_view item = trim(part);
        if (item.empty()) {
            continue;
        }
        auto address = extract_user(item, seeds);
        if (!address) {
            return std::move(address).error();
        }
        auto origin = parse_origin(*address, default_port);
        if (!origin) {
            return may_have_password
                       ? config_error(what +
                                      ": no HOST:PORT after user and password. Write / ? # and , "
                                      "in a password as %2F %3F %23 %2C")
                       : std::move(origin).error();
        }
        if (std::ranges::count(seeds.endpoints, *origin) == 0) {
            seeds.endpoints.push_back(std::move(*origin));
        }
    }
    if (seeds.endpoints.empty()) {
        return config_error(
            what + ": the address is missing. Write HOST:PORT, with commas between several");
    }
    return seeds;
}

}  // namespace

bool is_store(Seeds::Kind kind) noexcept {
    return kind == Seeds::Kind::etcd2 || kind == Seeds::Kind::etcd3 ||
           kind == Seeds::Kind::consul || kind == Seeds::Kind::zookeeper ||
           kind == Seeds::Kind::kubernetes;
}

namespace {

std::string_view scheme_of(std::string_view url) {
    const auto end = url.find("://");
    return end == std::string_view::npos ? std::string_view() : url.substr(0, end);
}

void set_tls(Seeds& seeds, bool tls) {
    for (Origin& endpoint : seeds.endpoints) {
        endpoint.tls = tls;
    }
}

/// True if a slash in the password ended the address too early. Messages must not repeat the text.
bool has_late_user(std::string_view path) {
    return path.find('@') != std::string_view::npos;
}
Error late_user() {
    return config_error(
        "the URL has an @ after its address. User and password belong directly after SCHEME://, "
        "with / written as %2F");
}

struct StoreScheme {
    std::string_view scheme;
    Seeds::Kind kind;
    std::uint16_t port;
};
constexpr StoreScheme k_stores[] = {{"etcd3", Seeds::Kind::etcd3, k_etcd_port},
                                    {"etcd", Seeds::Kind::etcd2, k_etcd_port},
                                    {"consul", Seeds::Kind::consul, k_consul_port},
                                    {"zookeeper", Seeds::Kind::zookeeper, k_zookeeper_port}};

/// registrator itself calls its backends "etcd", "consulkv" and "consul".
struct RegistryScheme {
    std::string_view scheme;
    Seeds::Registry registry;
    bool tls;
};
constexpr RegistryScheme k_registries[] = {
    {"etcd", Seeds::Registry::etcd2, false},
    {"http", Seeds::Registry::etcd2, false},
    {"etcd-tls", Seeds::Registry::etcd2, true},
    {"etcds", Seeds::Registry::etcd2, true},
    {"https", Seeds::Registry::etcd2, true},
    {"consulkv", Seeds::Registry::consul_kv, false},
    {"consulkv-tls", Seeds::Registry::consul_kv, true},
    {"consul", Seeds::Registry::consul_catalog, false},
    {"consul-tls", Seeds::Registry::consul_catalog, true},
};

Error unknown_registry(std::string_view scheme) {
    const bool is_other_backend = scheme == "zookeeper" || scheme == "skydns2";
    return Error{.kind = is_other_backend ? ErrorKind::unsupported : ErrorKind::config,
                 .message =
                     "registrator: expected etcd://HOST:PORT/DIRECTORY, "
                     "consulkv://HOST:PORT/PREFIX/SERVICE or consul://HOST:PORT/SERVICE (with TLS: "
                     "etcd-tls:// and so on). registrator's other backends are not supported"};
}

/// Parses `[USER:PASSWORD@]HOST[,HOST]...`, which is no valid URL authority.
Result<Seeds> parse_registry_hosts(std::string_view authority, const RegistryScheme& scheme) {
    const bool is_etcd = scheme.registry == Seeds::Registry::etcd2;
    const auto at = authority.rfind('@');
    const bool has_user = at != std::string_view::npos;
    auto seeds = parse_list(Seeds::Kind::registrator, authority.substr(has_user ? at + 1 : 0),
                            is_etcd ? k_etcd_port : k_consul_port, "registrator");
    if (!seeds) {
        return seeds;
    }
    set_tls(*seeds, scheme.tls || std::ranges::any_of(seeds->endpoints, &Origin::tls));
    if (has_user && !is_etcd) {
        return config_error("registrator: Consul has no users and passwords. Use an ACL token");
    }
    if (has_user) {
        const std::string with_user = "http://" + std::string(authority.substr(0, at)) + "@host";
        if (auto user = extract_user(with_user, *seeds); !user) {
            return std::move(user).error();
        }
    }
    return seeds;
}

/// Returns the path and the query. In a list of hosts, each can have its own scheme.
std::string_view path_of(std::string_view url) {
    auto slash = url.find('/');
    while (slash != std::string_view::npos && slash > 0 && url.substr(slash - 1, 3) == "://") {
        slash = url.find('/', slash + 2);
    }
    return url.substr(std::min(slash, url.size()));
}

bool has_keys_path(std::string_view path) {
    path = path.substr(0, path.find('?'));
    return path.substr(0, path.find('/', k_keys_path.size())) == k_keys_path;
}

Result<std::string> parse_directory(std::string_view path, Seeds::Registry registry) {
    if (contains(path, "://")) {
        return config_error(
            "registrator: write the directory once, after the last host: HOST1,HOST2/DIRECTORY");
    }
    std::string directory(path);
    if (registry == Seeds::Registry::etcd2 && has_keys_path(path)) {
        directory = percent_decode(path.substr(k_keys_path.size()), /*plus_is_space=*/false);
    }
    directory.resize(directory.find_last_not_of('/') + 1);
    if (directory.empty()) {
        return config_error(
            "registrator: the URL has no directory. Add the service's key, such as "
            "registrator+etcd://HOST:PORT/patroni-8008");
    }
    if (registry == Seeds::Registry::consul_catalog && directory.rfind('/') != 0) {
        return config_error(
            "registrator: a service name in Consul's catalog cannot contain a slash");
    }
    return directory;
}

/// These options of etcd's v2 API do not change which containers are meant.
bool is_read_option(std::string_view name) {
    return name == "recursive" || name == "sorted" || name == "quorum";
}

Result<Seeds> with_query(Seeds seeds, std::string_view query) {
    for (const std::string_view parameter : split(query, '&')) {
        const std::string_view name = parameter.substr(0, parameter.find('='));
        const std::string_view value =
            parameter.substr(std::min(name.size() + 1, parameter.size()));
        if (name == "system_identifier" && parse_integer<std::uint64_t>(value)) {
            seeds.registrator_options.system_identifier = value;
        } else if (name == "members" && (value == "http" || value == "https")) {
            seeds.registrator_options.members_use_tls = value == "https";
        } else if (!is_read_option(name)) {
            return config_error(
                "registrator: only ?members=https and ?system_identifier=NUMBER can follow the "
                "directory, with & between them. patctl status shows that number");
        }
    }
    return seeds;
}

}  // namespace

Result<Seeds> parse_seeds_url(std::string_view url) {
    if (url.starts_with('/')) {
        return config_error(
            "expected a URL such as etcd3://HOST, but this is the path of a file. Read a file with "
            "PatroniFile::read, or pass it to a program with -c");
    }
    std::string_view scheme = scheme_of(url);
    if (scheme.empty() || scheme == "http" || scheme == "https") {
        return has_keys_path(path_of(url)) ? Seeds::registrator(url) : Seeds::api(url);
    }
    if (scheme.starts_with(k_registrator_prefix)) {
        return Seeds::registrator(url);
    }
    const std::string_view rest = url.substr(scheme.size() + 3);
    const bool tls = scheme.ends_with("-tls");
    scheme.remove_suffix(tls ? 4 : 0);
    const auto* store = std::ranges::find(k_stores, scheme, &StoreScheme::scheme);
    if (store == std::end(k_stores)) {
        // A text with an @ was mistyped and may contain a password.
        const bool is_word = scheme.find('@') == std::string_view::npos;
        return config_error("unknown scheme " +
                            (is_word ? escape_untrusted(scheme, 40) : std::string("***")) +
                            ". Use http or https for a member, or etcd3, etcd, consul, "
                            "zookeeper (with -tls for TLS) or kubernetes for the DCS, or "
                            "registrator+etcd for registrator");
    }
    const auto slash = std::min(rest.find('/'), rest.size());
    if (has_late_user(rest.substr(slash))) {
        return late_user();
    }
    auto seeds =
        parse_list(store->kind, rest.substr(0, slash), store->port, std::string(store->scheme));
    if (!seeds) {
        return seeds;
    }
    set_tls(*seeds, tls);
    if (rest.find_first_not_of('/', slash) != std::string_view::npos) {
        seeds->name_space = rest.substr(slash);
    }
    return seeds;
}

bool looks_like_source(std::string_view word) {
    const bool is_address = contains(word, ":") && parse_host_port(word, 0);
    return is_address || contains(word, "://") || has_keys_path(path_of(word));
}

bool is_namespace_list(std::string_view name_space) noexcept {
    return name_space == "*" || name_space.find(',') != std::string_view::npos;
}

void set_namespace_from_scope(Seeds& seeds, std::string_view scope) {
    const auto at = scope.rfind('@');
    if (seeds.kind == Seeds::Kind::kubernetes && at != std::string_view::npos &&
        !is_namespace_list(seeds.name_space)) {
        // The comma makes it a list, whose clusters have names such as "demo@apps".
        const std::string_view behind = scope.substr(at + 1);
        seeds.name_space = std::string(behind.substr(0, behind.find('/'))) + ",";
    }
}

Result<Seeds> Seeds::registrator(std::string_view url) {
    if (url.starts_with(k_registrator_prefix)) {
        url.remove_prefix(k_registrator_prefix.size());
    }
    std::string_view scheme = scheme_of(url);
    if (!scheme.empty()) {
        url.remove_prefix(scheme.size() + 3);
    } else if (has_keys_path(path_of(url))) {
        scheme = "http";  // As for curl.
    }
    const auto* known = std::ranges::find(k_registries, scheme, &RegistryScheme::scheme);
    if (known == std::end(k_registries)) {
        return unknown_registry(scheme);
    }
    const std::string_view path = path_of(url);
    if (has_late_user(path)) {
        return late_user();
    }
    const auto query = path.find('?');
    auto directory = parse_directory(path.substr(0, query), known->registry);
    if (!directory) {
        return std::move(directory).error();
    }
    auto seeds = parse_registry_hosts(url.substr(0, url.size() - path.size()), *known);
    if (!seeds) {
        return seeds;
    }
    seeds->registrator_options.registry = known->registry;
    seeds->registrator_options.directory = *std::move(directory);
    if (query == std::string_view::npos) {
        return seeds;
    }
    return with_query(*std::move(seeds), path.substr(query + 1));
}

Result<Seeds> Seeds::etcd2(std::string_view hosts, std::string_view scope) {
    return parse_list(Kind::etcd2, hosts, k_etcd_port, "etcd", scope);
}

Result<Seeds> Seeds::etcd3(std::string_view hosts, std::string_view scope) {
    return parse_list(Kind::etcd3, hosts, k_etcd_port, "etcd3", scope);
}

Result<Seeds> Seeds::consul(std::string_view hosts, std::string_view scope) {
    return parse_list(Kind::consul, hosts, k_consul_port, "consul", scope);
}

// As in ZooKeeper's connection strings, a chroot after the last host applies to all of them.
Result<Seeds> Seeds::zookeeper(std::string_view hosts, std::string_view scope) {
    const auto scheme = hosts.find("://");
    const auto slash = hosts.find('/', scheme == std::string_view::npos ? 0 : scheme + 3);
    std::string_view chroot = hosts.substr(std::min(slash, hosts.size()));
    while (chroot.ends_with('/')) {
        chroot.remove_suffix(1);
    }
    if (chroot.find(',') != std::string_view::npos) {
        return config_error(
            "zookeeper: put the chroot after the last host, such as h1,h2:2181/patroni");
    }
    auto seeds = parse_list(Kind::zookeeper, hosts.substr(0, slash), k_zookeeper_port, "zookeeper");
    if (seeds) {
        seeds->scope = scope;
        seeds->zookeeper_options.chroot = chroot;
    }
    return seeds;
}

Result<Seeds> Seeds::api(std::string_view urls) {
    return parse_list(Kind::api, urls, k_patroni_port, "api");
}

Result<Seeds> Seeds::members(std::string_view list) {
    return parse_list(Kind::members, list, k_patroni_port, "members");
}

}  // namespace patroni
