#pragma once

#include "pool/pool_call.hpp"
#include "pool/pool_connections.hpp"

#include <optional>
#include <stop_token>
#include <utility>

namespace patroni {

/// A connection on which a call runs statements. It is interrupted when the call is overdue
/// or `stop` is requested. The destructor closes the connection, unless it was passed on.
class PoolUse {
public:
    /// Throws Failure (limit), and closes the connection then.
    PoolUse(PoolConnections& connections, PoolEntry& entry, const PoolCall& call,
            const std::stop_token& stop)
        : PoolUse(connections, entry) {
        if (call.deadline()) {
            connections.set_deadline(entry, *call.deadline());
        }
        if (stop.stop_possible()) {
            on_stop_.emplace(stop, Cancel{&connections, &entry});
        }
    }
    ~PoolUse() {
        if (entry_ != nullptr) {
            release(&PoolStatistics::Closed::unclean);
        }
    }
    PoolUse(const PoolUse&) = delete;
    PoolUse& operator=(const PoolUse&) = delete;

    void release(PoolCloseReason reason) noexcept { connections_.release(detach(), reason); }

    /// The connection stays in use, without the limits of the call.
    PoolEntry& detach() noexcept {
        on_stop_.reset();
        if (entry_->deadline) {
            connections_.clear_deadline(*entry_);
        }
        return *std::exchange(entry_, nullptr);
    }

private:
    struct Cancel {
        void operator()() const noexcept {
            connections->interrupt(*entry, PoolEntry::Cut::cancelled);
        }
        PoolConnections* connections;
        PoolEntry* entry;
    };

    PoolUse(PoolConnections& connections, PoolEntry& entry)
        : connections_(connections), entry_(&entry) {}

    PoolConnections& connections_;
    PoolEntry* entry_;
    std::optional<std::stop_callback<Cancel>> on_stop_;
};

}  // namespace patroni
