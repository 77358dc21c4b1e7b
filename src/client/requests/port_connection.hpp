#pragma once

#include "transport/raw_connection.hpp"

#include <chrono>
#include <memory>
#include <optional>
#include <string_view>

namespace patroni {

/// Opens a connection that sends nothing. `done` gets the kind of the failure, or nullopt after a
/// success. It must destroy the connection.
template <class Done>
std::unique_ptr<transport::RawConnection> connect_to_port(transport::HttpClient& http,
                                                          const Origin& server,
                                                          std::chrono::milliseconds limit,
                                                          transport::SteadyTime deadline,
                                                          Done done) {
    return std::make_unique<transport::RawConnection>(
        http, server, nullptr, limit, deadline,
        transport::RawConnection::Handlers{
            .opened = [done]() mutable { done(std::nullopt); },
            .received = [](std::string_view) {},
            .ended = [done](const Error& error) mutable { done(error.kind); }});
}

}  // namespace patroni
