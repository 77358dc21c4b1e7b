#pragma once

#include "simulator/http/certificates.hpp"
#include "simulator/http/http_server.hpp"

#include <patroni/simulator.hpp>
#include <patroni/types/url.hpp>

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <thread>

namespace patroni::testing {

/// A member with a valid response of Patroni 4.1 to each of `member_calls()`. Writes have no
/// effect. Supports the faults and certificates of the simulator's server.
class FaultyMember {
public:
    FaultyMember();
    ~FaultyMember();
    FaultyMember(const FaultyMember&) = delete;
    FaultyMember& operator=(const FaultyMember&) = delete;

    HostPort address() const { return address_; }
    void fault(std::optional<Fault> fault);
    void tls(SimulatedTls certificate);
    std::string ca_certificate();
    /// Counts the requests that received a response, by method and path, such as "POST /restart".
    std::size_t answered(const std::string& call);
    /// Counts all complete requests, with or without a response.
    std::size_t requests();
    /// Waits until all connections have ended. Returns false if one stays open.
    bool all_connections_ended();

private:
    void run(std::function<void()> work);

    boost::asio::io_context context_{1};
    boost::asio::executor_work_guard<boost::asio::io_context::executor_type> work_{
        context_.get_executor()};
    simulation::Certificates certificates_;
    std::map<std::string, std::size_t> answered_;
    std::optional<simulation::HttpServer> server_;
    HostPort address_;
    std::thread thread_;
};

}  // namespace patroni::testing
