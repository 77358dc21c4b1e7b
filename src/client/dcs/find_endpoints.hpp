#pragma once

#include "transport/http_client.hpp"

#include <patroni/seeds.hpp>
#include <patroni/types/callback.hpp>
#include <patroni/types/operation.hpp>
#include <patroni/types/result.hpp>

#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::dcs {

// A configuration can name a DNS domain (`srv`) or Exhibitor servers instead of DCS addresses.

/// True if the seeds need a search.
bool must_find_endpoints(const Seeds& seeds);

/// The DCS in error messages: its first endpoint, or "SRV records of example.org".
std::string first_endpoint(const Seeds& seeds);
/// "http://a:1, http://b:1".
std::string all_endpoints(const Seeds& seeds);

/// Queries DNS or Exhibitor for the DCS addresses. If that fails, the result is the configured
/// endpoints, or an Error if there are none.
Operation find_endpoints(transport::HttpClient& http, const Seeds& seeds,
                         transport::SteadyTime deadline,
                         Callback<void(Result<std::vector<Origin>>)> done);

/// The SRV records of etcd, in Patroni's order of precedence: "_etcd-client-ssl._tcp.DOMAIN", then
/// those without TLS and those of the peer port.
std::vector<std::string> srv_names(const Seeds& seeds);

/// The `clientURLs` of etcd's member list. The peer port returns a plain list, the client APIs have
/// it in `members`.
std::vector<Origin> client_urls(std::string_view body);

/// The servers in Exhibitor's list: {"servers":["zk1"],"port":2181}.
std::vector<Origin> exhibitor_servers(std::string_view body);

/// Remembers the result of find_endpoints() for `exhibitor_poll_interval`. Shared by all
/// operations of a backend.
class EndpointSearch : public std::enable_shared_from_this<EndpointSearch> {
public:
    /// `http` must outlive the operations that start() returns.
    EndpointSearch(transport::HttpClient& http, Seeds seeds)
        : http_(http), seeds_(std::move(seeds)) {}

    /// Empty if start() is needed.
    std::vector<Origin> known() const;
    Operation start(transport::SteadyTime deadline,
                    Callback<void(Result<std::vector<Origin>>)> done);
    /// Call this when no endpoint responds: the DCS may have moved.
    void forget() noexcept { endpoints_.clear(); }

private:
    transport::HttpClient& http_;
    Seeds seeds_;
    std::vector<Origin> endpoints_;
    transport::SteadyTime found_at_{};
};

}  // namespace patroni::dcs
