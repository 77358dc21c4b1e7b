#pragma once

#include "raw_exchange.hpp"

#include <patroni/simulator.hpp>
#include <patroni/types/value.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace patroni::test {

/// Watches all keys below a prefix in a simulator's etcd, as a client. When a call that changes a
/// key returns, its events have arrived.
class EtcdWatcher {
public:
    /// Returns when the watch is open. `more_headers` are header lines with their line ends.
    /// `more_fields` start with a comma and are added to etcd 3's create_request.
    EtcdWatcher(const Simulator& sim, SimulatedStore store, std::string_view prefix,
                std::string_view more_headers = "", std::string_view more_fields = "");

    /// Returns the next message, which is a JSON line, or null if none arrives.
    Value next();
    /// Returns the new messages in short form, one text for each:
    /// - "PUT leader=pg1", or "DELETE leader DELETE members/pg1" for a message with two events
    /// - "create leader=pg1" or "expire members/pg1" with etcd 2
    /// - "PUT members/pg1=running,primary": state and role of a member key
    std::vector<std::string> told();
    /// True if the connection has ended.
    bool ended();

private:
    bool read(std::chrono::milliseconds patience);
    std::string take_line();
    std::string short_text(const Value& message) const;

    const Simulator& sim_;
    SimulatedStore store_;
    std::string prefix_;
    RawConnection connection_;
    std::string received_;
    std::size_t taken_ = 0;  ///< Position in the body without chunk headers.
    bool ended_ = false;
};

}  // namespace patroni::test
