#pragma once

#include <patroni/types/url.hpp>

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace patroni::dcs {

// What a DCS reports about itself. A backend has one object of each class, shared by all its reads,
// writes and watches.

/// The cluster id of the DCS. It detects an endpoint that was configured by mistake and belongs to
/// another cluster.
class StoreIdentity {
public:
    /// Stores the cluster id that an endpoint reports, and returns true if it belongs to another
    /// DCS. An endpoint that belonged to this DCS was rebuilt: its new id is accepted.
    bool is_foreign(const std::string& endpoint, const std::string& id);

    /// True if the endpoint has seen fewer leader elections than another one: it is cut off, and
    /// its data may be old. Patroni avoids such endpoints too. 0 if the term is unknown.
    bool lags_behind(const std::string& endpoint, std::uint64_t raft_term);

    /// True if the last id of the endpoint is that of this DCS.
    bool is_of_this(const std::string& endpoint) const;

    const std::string& id() const noexcept { return id_; }  ///< Empty until it is reported.
    const std::string& endpoint() const noexcept { return endpoint_; }  ///< That reported id().

private:
    std::string id_;
    std::string endpoint_;
    std::map<std::string, std::string> ids_;  ///< By endpoint.
    std::uint64_t raft_term_ = 0;             ///< The highest one.
    std::string newest_endpoint_;             ///< The first one with this term.
};

/// The client addresses of the DCS servers. They are used when all configured endpoints fail.
class StoreNodes {
public:
    explicit StoreNodes(std::vector<Origin> configured) : configured_(std::move(configured)) {}

    /// Ignores addresses that only the server itself can use: localhost, unless it is configured,
    /// and addresses without TLS if TLS is configured.
    void set(const std::vector<Origin>& nodes);
    const std::vector<Origin>& configured() const noexcept { return configured_; }
    const std::vector<Origin>& all() const noexcept { return nodes_; }
    /// Appends those that are missing.
    void add_to(std::vector<Origin>& endpoints) const;

private:
    std::vector<Origin> configured_;
    std::vector<Origin> nodes_;
};

}  // namespace patroni::dcs
