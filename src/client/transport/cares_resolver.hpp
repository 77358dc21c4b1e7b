#pragma once

#include "transport/resolver.hpp"

#include <memory>
#include <optional>
#include <string>

namespace boost::asio {
class io_context;
}

namespace patroni::transport {

class CaresChannel;

/// Reads SRV records from DNS with c-ares, because `getaddrinfo` returns only addresses.
class CaresResolver {
public:
    /// `servers`: see CaresChannel.
    explicit CaresResolver(boost::asio::io_context& context, std::string servers = {});
    ~CaresResolver();
    CaresResolver(const CaresResolver&) = delete;
    CaresResolver& operator=(const CaresResolver&) = delete;

    /// See `Resolver::find_services`.
    Operation find_services(std::string name, Callback<void(Result<ServiceRecords>)> done);

private:
    /// Opens `channel_` if necessary.
    std::optional<Error> prepare();

    boost::asio::io_context& context_;
    std::string servers_;
    std::shared_ptr<CaresChannel> channel_;
};

}  // namespace patroni::transport
