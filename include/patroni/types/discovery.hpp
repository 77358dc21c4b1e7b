#pragma once

#include <patroni/types/cluster.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/timestamp.hpp>
#include <patroni/types/url.hpp>

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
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
    /// If the source no longer lists it: when it last did. See `ClientOptions::known`.
    std::optional<WallTime> seen_at = {};
    /// Internal, for `ClientOptions::known`: the last known leader of its cluster.
    std::string led_by = {};
    /// Internal, for `ClientOptions::known`: when its REST API stopped responding.
    std::optional<WallTime> silent_since = {};
    /// Internal, for `ClientOptions::known`: the system identifier of its cluster.
    std::string system_identifier = {};
    /// Internal, for `ClientOptions::known`: it was removed, and is not reported as missing.
    bool is_forgotten = false;
    /// The name that registrator has for it, usually that of its container; otherwise empty. If
    /// `name` is the same, Patroni may use another one. See `ClientOptions::uses_member_names`.
    std::string alias = {};
    /// The last part of registrator's key: `HOST:CONTAINER:PORT`, or the container's `SERVICE_ID`.
    std::string registrator_id = {};

    /// What a client has learned about a member. Only the library should change it.
    struct Notes {
        /// Identifies a member whose source has only its address. It stays when the container gets
        /// another name or address. Empty if the source has Patroni's scopes and names.
        std::string key = {};
        std::string patroni_name = {};  ///< Only with a `key`. Empty if it is unknown.
        bool was_primary = false;       ///< Only with a `key`: the role in its last response.
        FactSource cluster_source = FactSource::none;   ///< Origin of the scope and identifier.
        FactSource name_source = FactSource::none;      ///< Origin of `patroni_name`.
        FactSource postgres_source = FactSource::none;  ///< `none`: the source has listed it.
        std::optional<WallTime> responded_at = {};      ///< The time of its last response.
        std::optional<WallTime> forgotten_at = {};      ///< A later response ends `is_forgotten`.
    };
    Notes notes = {};  ///< Internal, for `ClientOptions::known`.
    struct Memory;
    std::shared_ptr<const Memory> memory = {};  ///< Internal: only the library itself uses this.

    /// For people: `name`, or `host:port` of the REST API if there is no name.
    std::string display_name() const {
        return name ? *name : api ? api->address.text() : std::string();
    }
};

/// The cluster ID and the client addresses of an etcd cluster; empty for any other source. With it
/// in `ClientOptions::known`, a client finds etcd even if the configured endpoints are down.
struct KnownStore {
    std::string id;             ///< The cluster ID, as etcd reports it.
    std::vector<Origin> nodes;  ///< The client addresses.
};

/// The result of `Client::discover`: the members listed by the source, and the data of the DCS. The
/// members were not queried.
struct Discovery {
    std::vector<DiscoveredMember> members;  ///< Sorted by scope and name.
    /// Patroni's keys, by scope. Empty unless the source is a DCS with these keys.
    std::map<std::string, Cluster> clusters;
    /// If the source is a member (`--api`): its response to `GET /cluster`, and its address.
    std::optional<ClusterOverview> seed_overview;
    std::optional<Origin> seed;  ///< The member that has sent `seed_overview`.
    /// "registrator", "etcd2", "etcd3", "consul", "zookeeper", "kubernetes", "api" or "members".
    std::string source;
    /// Invalid entries. The others are still in `members`.
    std::vector<Problem> problems;
    WallTime found_at{};  ///< When the source listed these members.
    /// The source did not respond. These are the members that it listed at `found_at`. The first of
    /// `problems` describes the error. See `ClientOptions::known`.
    bool is_remembered = false;
    /// Internal: the last known dynamic configuration of each cluster, by scope. Used while the
    /// source does not respond.
    std::map<std::string, Value> configs = {};
    KnownStore store = {};  ///< The nodes of the DCS, for the next run.
    /// Internal, for `ClientOptions::known`: `ClusterStatus::promotion_due_since` by scope.
    std::map<std::string, WallTime> promotions_due = {};

    /// Replaces the members with those that a source lists at `now`. Members that are no longer
    /// listed stay for one day or more, with `seen_at`. They may be dead, and some sources list
    /// only running members. `Client::known` returns such a list, with more facts.
    void remember(std::vector<DiscoveredMember> named, WallTime now);
    /// The limit for members that are no longer listed. The oldest are dropped first.
    static constexpr std::size_t k_most_vanished = 100;
    /// Internal: the members of the last day that are not in `named`, a set of scopes and names.
    /// Forgotten members are always included.
    std::vector<DiscoveredMember> vanished(
        const std::set<std::pair<std::string, std::string>>& named, WallTime now) const;
};

/// Returns the result of `Client::known` or `Monitor::known` as text for a file. It has names,
/// addresses and `synchronous_mode`, but no secrets. Every later release can read it.
std::string known_to_json(const Discovery& known);
/// Reads such a text, for `ClientOptions::known` or `MonitorOptions::known`. Returns an Error of
/// kind `decode` for any other text.
Result<Discovery> known_from_json(std::string_view text);

}  // namespace patroni
