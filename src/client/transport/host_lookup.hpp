#pragma once

#include "transport/resolver.hpp"

#include <functional>
#include <string>

namespace patroni::transport {

struct HostAnswer {
    int status = 0;            ///< Of `getaddrinfo`, such as EAI_NONAME.
    Endpoints endpoints = {};  ///< Best first, with port 0.

    /// True if the name service works, and has no address for the name.
    bool is_denial() const noexcept;
    Error error(const std::string& host) const;
};

using HostLookup = std::function<HostAnswer(const std::string& host)>;

/// Calls `getaddrinfo` as libpq does. It can block for many seconds, and cannot be cancelled.
HostAnswer look_up_host(const std::string& host);

/// Runs `lookup` on a new thread, and then `done` on the loop. Neither the loop nor the end of the
/// program waits for that thread. `done` is dropped if the loop is destroyed first, or if memory
/// runs out. Throws Failure (limit).
void start_host_lookup(boost::asio::io_context& context, HostLookup lookup, std::string host,
                       Callback<void(const HostAnswer&)> done);

}  // namespace patroni::transport
