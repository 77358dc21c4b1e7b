#include "discovery/registrator.hpp"

#include "base/operation_of.hpp"
#include "base/text.hpp"
#include "dcs/consul/consul_dialogues.hpp"
#include "dcs/etcd2/etcd2_dialogues.hpp"
#include "dcs/store_reader.hpp"
#include "discovery/dcs_members.hpp"

#include <algorithm>
#include <map>

namespace patroni::discovery {
namespace {

constexpr std::uint16_t k_postgres_port = 5432;

std::string_view last_part(std::string_view key) {
    const auto slash = key.rfind('/');
    return slash == std::string_view::npos ? key : key.substr(slash + 1);
}

// As registrator itself does.
bool is_container_name(std::string_view text) {
    const auto plain = [](char c) { return is_letter(c) || is_digit(c); };
    return text.size() >= 2 && plain(text.front()) &&
           std::all_of(text.begin(), text.end(),
                       [&](char c) { return plain(c) || c == '_' || c == '.' || c == '-'; });
}

using ContainerKey = std::pair<std::string, std::string>;

/// By host and container, which are the same for both services.
std::map<ContainerKey, HostPort> postgres_addresses(const dcs::Snapshot& snapshot) {
    std::map<ContainerKey, HostPort> addresses;
    for (const auto& entry : snapshot.entries) {
        const auto identity = parse_registrator_id(last_part(entry.key));
        auto address = parse_host_port(trim(entry.value));
        if (identity && address) {
            addresses[{identity->host, identity->container}] = std::move(*address);
        }
    }
    return addresses;
}

struct Candidate {
    DiscoveredMember member;
    std::string key;
    std::uint64_t modified = 0;
};

/// An invalid entry becomes a problem.
std::optional<Candidate> parse_candidate(const dcs::Entry& entry,
                                         const std::optional<RegistratorIdentity>& identity,
                                         std::vector<Problem>& problems) {
    auto address = parse_host_port(trim(entry.value));
    if (!address) {
        problems.push_back({"not_host_port", entry.key,
                            "the value is not host:port (" + address.error().message + ")"});
        return std::nullopt;
    }
    Candidate candidate;
    candidate.key = entry.key;
    candidate.modified = entry.revision;
    candidate.member.api = Origin{false, std::move(*address)};
    // registrator doesn't know Patroni's names.
    candidate.member.name = identity ? identity->container : std::string(last_part(entry.key));
    candidate.member.alias = *candidate.member.name;
    candidate.member.registrator = identity;
    return candidate;
}

/// The key of a killed container can remain, and another container may get the same address. Keeps
/// the newest key; the others become problems.
void drop_older(std::vector<Candidate>& candidates, std::vector<Problem>& problems) {
    std::map<HostPort, std::size_t> newest;
    for (std::size_t i = 0; i < candidates.size(); ++i) {
        const auto [found, inserted] = newest.try_emplace(candidates[i].member.api->address, i);
        if (!inserted && candidates[i].modified > candidates[found->second].modified) {
            found->second = i;
        }
    }
    std::vector<Candidate> kept;
    for (std::size_t i = 0; i < candidates.size(); ++i) {
        const auto& address = candidates[i].member.api->address;
        if (newest.at(address) == i) {
            kept.push_back(std::move(candidates[i]));
        } else {
            problems.push_back({"stale_entry", candidates[i].key,
                                "the newer key " + candidates[newest.at(address)].key +
                                    " has the same address " + address.text()});
        }
    }
    candidates = std::move(kept);
}

}  // namespace

std::optional<RegistratorIdentity> parse_registrator_id(std::string_view id) {
    if (id.size() > 4 && id.substr(id.size() - 4) == ":udp") {
        id.remove_suffix(4);
    }
    // Parsed from the right, because the host name can contain colons.
    const auto last = id.rfind(':');
    if (last == std::string_view::npos || last == 0) {
        return std::nullopt;
    }
    const auto middle = id.rfind(':', last - 1);
    if (middle == std::string_view::npos || middle == 0) {
        return std::nullopt;
    }
    const auto port = parse_integer<std::uint16_t>(id.substr(last + 1)).value_or(0);
    const auto container = id.substr(middle + 1, last - middle - 1);
    if (port == 0 || !is_container_name(container)) {
        return std::nullopt;
    }
    return RegistratorIdentity{std::string(id.substr(0, middle)), std::string(container), port};
}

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
    dcs::Snapshot postgres_entries = postgres;
    std::vector<Candidate> candidates;
    for (const auto& entry : snapshot.entries) {
        const auto identity = parse_registrator_id(last_part(entry.key));
        // The directory can be above those of both services.
        if (identity && identity->container_port == k_postgres_port) {
            postgres_entries.entries.push_back(entry);
        } else if (auto candidate = parse_candidate(entry, identity, discovery.problems)) {
            candidates.push_back(*std::move(candidate));
        }
    }
    drop_older(candidates, discovery.problems);
    const auto addresses = postgres_addresses(postgres_entries);
    for (auto& candidate : candidates) {
        if (const auto& identity = candidate.member.registrator) {
            const auto found = addresses.find({identity->host, identity->container});
            if (found != addresses.end()) {
                candidate.member.postgres = found->second;
            }
        }
        discovery.members.push_back(std::move(candidate.member));
    }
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
    const dcs::consul::Access access{seeds.token, seeds.datacenter};
    switch (seeds.registry) {
        case Seeds::Registry::consul_kv:
            return std::make_unique<dcs::consul::ReadPrefix>(path + "/", access);
        case Seeds::Registry::consul_catalog:
            return std::make_unique<dcs::consul::ReadService>(path, access);
        case Seeds::Registry::etcd2:
            break;
    }
    return std::make_unique<dcs::etcd2::ReadTree>(path, dcs::credentials_of(seeds));
}

/// Reads the directory, then that of the PostgreSQL port, whose errors are ignored.
class RegistratorReader : public std::enable_shared_from_this<RegistratorReader> {
public:
    RegistratorReader(transport::HttpClient& http, Request request,
                      Callback<void(Result<Discovery>)> done)
        : http_(http), request_(std::move(request)), done_(std::move(done)) {}

    void start() {
        call_ = read(request_.seeds.directory,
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
        const auto sibling = postgres_sibling(request_.seeds.directory);
        if (!sibling || snapshot_.entries.empty()) {
            return finish({});
        }
        call_ = read(*sibling, [self = shared_from_this()](Result<dcs::Snapshot> postgres) {
            if (!postgres && postgres.error().kind == ErrorKind::cancelled) {
                return self->done_(std::move(postgres).error());
            }
            postgres ? self->finish(*postgres) : self->finish({});
        });
    }

    void finish(const dcs::Snapshot& postgres) {
        done_(members_of_registrator(request_.seeds.directory, snapshot_, postgres));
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
