#pragma once

#include <patroni/types/cluster.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/timestamp.hpp>
#include <patroni/types/url.hpp>

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace [[gnu::visibility("default")]] patroni {

/// The source of a fact.
enum class FactSource {
    none,
    live,     ///< The member's own response.
    cluster,  ///< `GET /cluster` of another member. Can be one HA loop old.
    dcs,      ///< The DCS. Can be one HA loop old.
};

/// "live", "cluster", "dcs"; empty for none.
std::string_view to_string(FactSource source) noexcept;

/// The parts of a registrator key `HOST:CONTAINER:PORT`, which describes a container's published
/// port.
struct RegistratorIdentity {
    std::string host;                  ///< The Docker host.
    std::string container;             ///< The name of the container.
    std::uint16_t container_port = 0;  ///< The port inside the container.

    friend bool operator==(const RegistratorIdentity&, const RegistratorIdentity&) = default;
};

/// The REST API of one member and its identity. The identity comes from the source that listed the
/// member, because Patroni before 3.2.0 does not report its own name.
struct DiscoveredMember {
    /// The member's name in the DCS, or registrator's container. Containers of one name also have
    /// their host: "patroni@host1". nullopt if the source has only addresses.
    std::optional<std::string> name;
    std::optional<std::string> scope;
    std::optional<Origin> api;  ///< nullopt if the source has no address for it.
    /// The address for PostgreSQL clients, if the source has it.
    std::optional<HostPort> postgres;
    std::optional<RegistratorIdentity> registrator;  ///< Set only if registrator has listed it.
    /// The name that registrator has for it, usually that of its container; otherwise empty.
    std::string alias = {};
    /// The last part of registrator's key: `HOST:CONTAINER:PORT`, or the container's `SERVICE_ID`.
    std::string registrator_id = {};
    /// Only in a status, if the source no longer lists the member: when it last did.
    std::optional<WallTime> seen_at = {};

    /// For people: `name`, or `host:port` of the REST API if there is no name.
    std::string display_name() const {
        return name ? *name : api ? api->address.text() : std::string();
    }
};

/// The result of `Client::discover`: the members listed by the source, and the data of the DCS. The
/// members were not queried.
struct Discovery {
    std::vector<DiscoveredMember> members;  ///< Sorted by scope and name.
    /// "registrator", "etcd2", "etcd3", "consul", "zookeeper", "kubernetes", "api" or "members".
    std::string source;
    /// Invalid entries. The others are still in `members`.
    std::vector<Problem> problems;
    /// Patroni's keys, by scope. Empty unless the source is a DCS with these keys.
    std::map<std::string, Cluster> clusters;
    /// If the source is a member (`--api`): its response to `GET /cluster`.
    std::optional<ClusterOverview> seed_overview;
    std::optional<Origin> seed;  ///< The member that has sent `seed_overview`.
};

/// What a Client or a Monitor remembers about the members of its source. With it, the next run of a
/// program finds them while the source is down, and notices those that have vanished:
///
///     save(patroni::known_to_json(client.known()));
///     patroni::Client next{seeds, {.known = patroni::known_from_json(load()).value()}};
///
/// It is immutable, and cheap to copy.
class Known {
public:
    /// True if it has no members.
    bool empty() const noexcept;

private:
    friend struct StatusAccess;
    struct Notes;
    std::shared_ptr<const Notes> notes_;
};

/// Returns text for a file. It has names, addresses and `synchronous_mode`, but no secrets. Every
/// later release can read it.
std::string known_to_json(const Known& known);
/// Reads such a text. Returns an Error of kind `decode` for any other text.
Result<Known> known_from_json(std::string_view text);

}  // namespace patroni
