#pragma once

#include "base/descriptor.hpp"
#include "follow/follower.hpp"

#include <memory>
#include <set>

namespace follow {

/// Gives each connection of a socket its own Follower.
class SocketClients {
public:
    /// `followed` must outlive this object.
    explicit SocketClients(Followed& followed) : followed_(followed) {}
    ~SocketClients();
    SocketClients(const SocketClients&) = delete;
    SocketClients& operator=(const SocketClients&) = delete;

    void add(patroni::Descriptor connection);
    std::size_t size() const noexcept { return clients_.size(); }

private:
    class Connection;

    Followed& followed_;
    std::set<std::shared_ptr<Connection>> clients_;
};

}  // namespace follow
