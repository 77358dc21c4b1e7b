#include "discovery/registrator.hpp"

#include "base/by_address.hpp"
#include "base/operation_of.hpp"
#include "base/text.hpp"
#include "codec/registrator_id.hpp"
#include "dcs/consul/consul_dialogues.hpp"
#include "dcs/etcd2/etcd2_dialogues.hpp"
#include "dcs/store_reader.hpp"
#include "discovery/dcs_members.hpp"
#include "roster/container_names.hpp"

#include <algorithm>
#include <functional>
#include <iterator>
#include <span>

namespace patroni::discovery {
namespace {

constexpr std::uint16_t k_postgres_port = 5432;

std::string_view last_part(std::string_view key) {
    const auto slash = key.rfind('/');
    return slash == std::string_view::npos ? key : key.substr(slash + 1);
}

/// A published port.
struct Port {
    const dcs::Entry* entry = nullptr;
    std::optional<RegistratorIdentity> identity;
    HostPort address;
    /// The ID without the port, which is the same in the directories of both services.
    std::string_view container;

    bool is_of_postgres() const { return identity && identity->container_port == k_postgres_port; }
    bool is_on_other_host(const Port& other) const {
        return identity && other.identity && identity->host != other.identity->host;
    }
};

/// An invalid entry becomes a problem.
std::vector<Port> parse_ports(const dcs::Snapshot& snapshot, std::vector<Problem>& problems) {
    std::vector<Port> ports;
    ports.reserve(snapshot.entries.size());
    for (const dcs::Entry& entry : snapshot.entries) {
        const std::string_view id = last_part(entry.key);
        Port port{&entry, codec::parse_registrator_id(id), {}, id};
        if (const auto& identity = port.identity) {
            port.container = id.substr(0, identity->host.size() + 1 + identity->container.size());
        }
        if (auto address = parse_host_port(trim(entry.value))) {
            port.address = *std::move(address);
            ports.push_back(std::move(port));
        } else if (!port.is_of_postgres()) {
            problems.push_back({"not_host_port", entry.key,
                                "the value is not host:port (" + address.error().message + ")"});
        }
    }
    return ports;
}

/// Without `-ip`, registrator lists what its own host name resolves to. Returns that address if
/// several hosts have it, and otherwise an empty text.
std::string shared_local_address(const std::vector<Port>& ports) {
    const Port* first = nullptr;
    for (const Port& port : ports) {
        if (port.address.host != "127.0.1.1" && port.address.host != "0.0.0.0") {
            continue;
        }
        if (first == nullptr) {
            first = &port;
        } else if (port.is_on_other_host(*first)) {
            return port.address.host;
        }
    }
    return {};
}

/// The key of a killed container can remain, and another container may get the same address. Keeps
/// the newest key; the others become problems.
std::vector<const Port*> newest_ports(std::string_view directory, const std::vector<Port>& ports,
                                      std::vector<Problem>& problems) {
    const std::string local = shared_local_address(ports);
    if (!local.empty()) {
        problems.push_back({"local_address", std::string(directory),
                            "several hosts list their containers at " + local +
                                ", so members are missing or unreachable. Start registrator with "
                                "-ip and the address of its host"});
    }
    ByAddress<const Port*> newest;
    for (const Port& port : ports) {
        const Port*& kept = newest[port.address];
        if (kept == nullptr || port.entry->revision > kept->entry->revision) {
            kept = &port;
        }
    }
    std::vector<const Port*> kept;
    for (const Port& port : ports) {
        const Port* newer = newest.size() == ports.size() ? &port : newest.at(port.address);
        if (newer == &port) {
            kept.push_back(&port);
        } else if (port.address.host != local) {
            std::string message = "the newer key " + newer->entry->key + " has the same address " +
                                  port.address.text() + ". Delete the older key";
            if (port.is_on_other_host(*newer)) {
                message += ", or start registrator with -ip if these are two running containers";
            }
            problems.push_back({"stale_entry", port.entry->key, std::move(message)});
        }
    }
    return kept;
}

/// Finds the port of PostgreSQL in the container of a REST API.
class PostgresPorts {
public:
    PostgresPorts(const std::vector<Port>& postgres, const std::vector<Port>& apis)
        : postgres_(by_container(postgres)), apis_(by_container(apis)) {}

    std::optional<HostPort> find(const Port& api) const {
        const auto postgres = ports_of(api.container, postgres_);
        // In Consul's catalog, several nodes can have the same ID.
        const bool is_unique = postgres.size() == 1 && ports_of(api.container, apis_).size() == 1;
        for (const Port* port : postgres) {
            if (is_unique || port->address.host == api.address.host) {
                return port->address;
            }
        }
        return std::nullopt;
    }

private:
    using Ports = std::vector<const Port*>;

    static Ports by_container(const std::vector<Port>& ports) {
        Ports sorted;
        sorted.reserve(ports.size());
        for (const Port& port : ports) {
            sorted.push_back(&port);
        }
        std::ranges::stable_sort(sorted, {}, &Port::container);
        return sorted;
    }

    static std::span<const Port* const> ports_of(std::string_view container, const Ports& sorted) {
        return std::ranges::equal_range(sorted, container, {}, &Port::container);
    }

    Ports postgres_;
    Ports apis_;
};

}  // namespace

std::optional<std::string> postgres_sibling(std::string_view directory) {
    const auto dash = directory.rfind('-');
    if (dash == std::string_view::npos) {
        return std::nullopt;
    }
    const auto port = parse_integer<std::uint16_t>(directory.substr(dash + 1)).value_or(0);
    if (port == 0 || port == k_postgres_port) {
        return std::nullopt;
    }
    return std::string(directory.substr(0, dash + 1)) + std::to_string(k_postgres_port);
}

Discovery members_of_registrator(std::string_view directory, const dcs::Snapshot& snapshot,
                                 const dcs::Snapshot& postgres) {
    Discovery discovery;
    discovery.problems = snapshot_problems(snapshot, "");
    std::vector<Problem> ignored;
    std::vector<Port> postgres_ports = parse_ports(postgres, ignored);
    std::vector<Port> apis = parse_ports(snapshot, discovery.problems);
    // The directory can be above those of both services.
    std::ranges::copy_if(apis, std::back_inserter(postgres_ports), &Port::is_of_postgres);
    std::erase_if(apis, std::mem_fn(&Port::is_of_postgres));

    const PostgresPorts addresses(postgres_ports, apis);
    discovery.members.reserve(apis.size());
    for (const Port* api : newest_ports(directory, apis, discovery.problems)) {
        DiscoveredMember& member = discovery.members.emplace_back();
        codec::set_registrator_id(member, last_part(api->entry->key));
        member.api = Origin{false, api->address};
        member.postgres = addresses.find(*api);
    }
    roster::name_containers(discovery.members);
    if (snapshot.entries.empty()) {
        discovery.problems.push_back({"empty_directory", std::string(directory),
                                      "registrator has no entry here: no container of this service "
                                      "is running, or its entries have expired"});
    }
    return discovery;
}

namespace {

/// The entries can be in etcd, in Consul's keys, or in Consul's catalog.
std::unique_ptr<dcs::ReadDialogue> reader_of(const Seeds& seeds, const std::string& path) {
    const dcs::consul::Access access = dcs::consul::access_of(seeds);
    switch (seeds.registrator_options.registry) {
        case Seeds::Registry::consul_kv:
            return std::make_unique<dcs::consul::ReadPrefix>(path + "/", access);
        case Seeds::Registry::consul_catalog:
            return std::make_unique<dcs::consul::ReadService>(path, access);
        case Seeds::Registry::etcd2:
            break;
    }
    return std::make_unique<dcs::etcd2::ReadTree>(path, dcs::credentials_of(seeds));
}

/// The directory of PostgreSQL's port will never list a REST API.
std::optional<Error> wrong_directory(std::string_view directory, const dcs::Snapshot& snapshot) {
    constexpr std::string_view k_suffix = "-5432";
    if (!directory.ends_with(k_suffix)) {
        return std::nullopt;
    }
    std::vector<Problem> ignored;
    const std::vector<Port> ports = parse_ports(snapshot, ignored);
    if (ports.empty() || !std::ranges::all_of(ports, &Port::is_of_postgres)) {
        return std::nullopt;
    }
    directory.remove_suffix(k_suffix.size());
    return Error{.kind = ErrorKind::config,
                 .message =
                     "this directory lists the ports of PostgreSQL. Use that of Patroni's REST "
                     "API, usually " +
                     escape_untrusted(directory) + "-8008",
                 .endpoint = snapshot.endpoint,
                 .delivery = Delivery::answered};
}

/// Reads the directory, then that of the PostgreSQL port.
class RegistratorReader : public std::enable_shared_from_this<RegistratorReader> {
public:
    RegistratorReader(transport::HttpClient& http, Request request,
                      Callback<void(Result<Discovery>)> done)
        : http_(http), request_(std::move(request)), done_(std::move(done)) {}

    void start() {
        call_ = read(request_.seeds.registrator_options.directory,
                     [self = shared_from_this()](Result<dcs::Snapshot> result) {
                         self->on_directory(std::move(result));
                     });
    }

    void cancel() { call_.cancel(); }

private:
    Operation read(const std::string& path, Callback<void(Result<dcs::Snapshot>)> next) {
        return dcs::read_store(http_, dcs::access_of(http_, request_.seeds),
                               reader_of(request_.seeds, path), request_.deadline, std::move(next));
    }

    void on_directory(Result<dcs::Snapshot> result) {
        if (!result) {
            return done_(std::move(result).error());
        }
        snapshot_ = std::move(*result);
        if (auto error = wrong_directory(request_.seeds.registrator_options.directory, snapshot_)) {
            return done_(*std::move(error));
        }
        const auto sibling = postgres_sibling(request_.seeds.registrator_options.directory);
        if (!sibling || snapshot_.entries.empty()) {
            return finish({});
        }
        call_ = read(*sibling, [self = shared_from_this()](Result<dcs::Snapshot> postgres) {
            if (!postgres && postgres.error().kind == ErrorKind::cancelled) {
                return self->done_(std::move(postgres).error());
            }
            postgres ? self->finish(*postgres) : self->finish_without_postgres(postgres.error());
        });
    }

    Discovery members(const dcs::Snapshot& postgres) const {
        Discovery discovery = members_of_registrator(request_.seeds.registrator_options.directory,
                                                     snapshot_, postgres);
        for (DiscoveredMember& member : discovery.members) {
            member.api->tls = request_.seeds.registrator_options.members_use_tls;
        }
        return discovery;
    }

    void finish(const dcs::Snapshot& postgres) { done_(members(postgres)); }

    /// The containers may publish no port for PostgreSQL, or none that is meant for this user.
    void finish_without_postgres(const Error& error) {
        Discovery discovery = members({});
        if (error.kind != ErrorKind::not_found && error.kind != ErrorKind::unauthorized) {
            discovery.problems.push_back(
                {"postgres_unread", *postgres_sibling(request_.seeds.registrator_options.directory),
                 "the addresses of PostgreSQL could not be read: " + error.message +
                     ". Try again"});
        }
        done_(std::move(discovery));
    }

    transport::HttpClient& http_;
    Request request_;
    Callback<void(Result<Discovery>)> done_;
    dcs::Snapshot snapshot_;
    Operation call_;
};

}  // namespace

Operation read_registrator(transport::HttpClient& http, const Request& request,
                           Callback<void(Result<Discovery>)> done) {
    auto reading = std::make_shared<RegistratorReader>(http, request, std::move(done));
    reading->start();
    return operation_of(reading);
}

}  // namespace patroni::discovery
