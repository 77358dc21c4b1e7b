#pragma once

#include "transport/host_witness.hpp"
#include "transport/http_client.hpp"

#include <boost/asio/ip/tcp.hpp>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace patroni::transport {

using Endpoints = std::vector<boost::asio::ip::tcp::endpoint>;

/// Resolves host names. No callback is called from within a function, after its operation was
/// cancelled, or after the resolver was destroyed.
class Resolver {
public:
    virtual ~Resolver() = default;

    /// Returns at least one address, best first, or an Error of kind `resolve`.
    virtual Operation resolve(std::string host, std::uint16_t port,
                              Callback<void(Result<Endpoints>)> done) = 0;

    /// Returns the SRV records of a name such as "_etcd-client._tcp.example.com", best first; none
    /// if the name does not exist.
    virtual Operation find_services(std::string name,
                                    Callback<void(Result<ServiceRecords>)> done) = 0;

    /// Only a resolver that remembers addresses uses a witness.
    virtual void add_witness(const std::weak_ptr<HostWitness>&) {}
};

/// Returns the endpoint if `host` is an IPv4 or IPv6 address, with or without a zone.
inline std::optional<boost::asio::ip::tcp::endpoint> numeric_endpoint(const std::string& host,
                                                                      std::uint16_t port) {
    boost::system::error_code ec;
    const auto address = boost::asio::ip::make_address(host, ec);
    return ec ? std::nullopt : std::optional(boost::asio::ip::tcp::endpoint(address, port));
}

}  // namespace patroni::transport
