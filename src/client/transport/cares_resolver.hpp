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

/// Resolves names with c-ares, from the hosts file and DNS. Asio's own resolver calls getaddrinfo,
/// which cannot be cancelled and blocks a thread for seconds.
class CaresResolver final : public Resolver {
public:
    /// `servers`: see CaresChannel.
    explicit CaresResolver(boost::asio::io_context& context, std::string servers = {});
    ~CaresResolver() override;

    Operation resolve(std::string host, std::uint16_t port,
                      Callback<void(Result<Endpoints>)> done) override;
    Operation find_services(std::string name, Callback<void(Result<ServiceRecords>)> done) override;

private:
    /// Opens `channel_` if necessary.
    std::optional<Error> prepare();
    template <class Answer, class Send>
    Operation start(Callback<void(Result<Answer>)> done, Send send);

    boost::asio::io_context& context_;
    std::string servers_;
    std::shared_ptr<CaresChannel> channel_;
};

}  // namespace patroni::transport
