#pragma once

#include "patroni-router/port_route.hpp"
#include "patroni-router/port_servers.hpp"

#include <patroni/types/callback.hpp>

#include <chrono>
#include <map>
#include <memory>
#include <string>

namespace patroni::router {

/// Finds out whether the servers of a port refuse an SSLRequest or a GSSENCRequest. Such a request
/// can precede a cancel request, which must not wait for the slot of a login. If all servers refuse
/// it, the router can do so too, and read the client's next packet.
class EncryptionProbe {
public:
    EncryptionProbe(boost::asio::io_context& context, PortServers& servers, const PortRoute& route)
        : context_(context), servers_(servers), route_(route) {}

    /// False if the port has no server, or if one has recently accepted this request.
    bool may_be_refused(const std::string& request) const;
    /// `done` gets true if all servers refuse the request. It is never called within this call.
    /// Concurrent calls share one connection to each server.
    void ask(const std::string& request, Callback<void(bool)> done);

private:
    struct Round;

    void start(const std::shared_ptr<Round>& round);
    void send(const std::shared_ptr<Round>& round, Descriptor connection);
    void on_response(Round& round, int socket);
    void finish(Round& round, bool is_refused);

    boost::asio::io_context& context_;
    PortServers& servers_;
    const PortRoute& route_;
    std::map<std::string, std::shared_ptr<Round>> rounds_;  ///< By request.
    std::map<std::string, std::chrono::steady_clock::time_point> accepted_until_;
};

}  // namespace patroni::router
