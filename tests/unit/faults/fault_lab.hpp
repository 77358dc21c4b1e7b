#pragma once

#include <patroni/client.hpp>
#include <patroni/simulator.hpp>

#include <chrono>
#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace patroni::testing {

/// Two simulated clusters with all sources for them. "batman" has its keys in etcd v3, "robin" in
/// etcd v2 and in registrator's directory.
class FaultLab {
public:
    FaultLab();

    Simulator sim;

    Seeds seeds(Seeds::Kind kind);
    /// The cluster that these seeds find.
    static std::string scope_of(Seeds::Kind kind);
    /// The member in the cluster of those seeds, such as "batman/pg2".
    static std::string member(Seeds::Kind kind, const std::string& name) {
        return scope_of(kind) + "/" + name;
    }
    /// Removes all faults.
    void heal();
    /// Waits until the servers have seen the end of all connections. Returns false if one stays
    /// open.
    bool all_connections_ended();
    /// The same for members only: the connection to a DCS is kept for the next call.
    bool only_etcd_is_connected();

private:
    std::size_t open_at_members();
};

/// Returns the failure that the blocking call throws, or nullopt.
template <class Call>
std::optional<Error> thrown_by(Call call) {
    try {
        call();
    } catch (const Failure& failure) {
        return failure.error();
    }
    return std::nullopt;
}

}  // namespace patroni::testing
