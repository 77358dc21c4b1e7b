#pragma once

#include <patroni/types/callback.hpp>

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace patroni::transport {

/// A host name that had addresses, and that the name service now reports as missing. Its container
/// may be gone, but glibc also reports a dead name server like this if `dns` is not the last
/// service in nsswitch.conf.
struct DeniedHost {
    std::string name;
    std::vector<std::string> last_addresses;  ///< At least one.
    std::chrono::steady_clock::time_point denied_since;
};

/// Can tell whether a host still has one of its last addresses.
class HostWitness {
public:
    using Done = Callback<void(const std::optional<std::string>& confirmed_address)>;

    virtual ~HostWitness() = default;
    virtual bool knows(const std::string& host) = 0;
    /// `done` can be called within this function. It is dropped if the witness ends.
    virtual void confirm(const DeniedHost& host, Done done) = 0;
};

}  // namespace patroni::transport
