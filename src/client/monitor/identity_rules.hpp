#pragma once

#include "observe/contacts.hpp"
#include "requests/need.hpp"

#include <patroni/types/topology.hpp>

#include <map>
#include <optional>
#include <string>

namespace patroni::monitor {

/// Decides whether a new connection has reached a server of one cluster. Docker gives the address
/// of a stopped container to the next one, while the source still lists it. conformance/rules.md
/// has the cases. No I/O and no clock.
class IdentityRules {
public:
    struct Facts {
        const std::string& scope;
        const std::string& cluster_identifier;  ///< Empty: unknown.
        const std::string& server_identifier;   ///< Empty: the connection cannot read it.
        const TopologyMember& member;           ///< The one with the address of the connection.
        const observe::Contact& contact;        ///< Of its REST API.
        requests::Time connected_at;
    };

    struct Verdict {
        enum class Kind {
            undecided,  ///< Query the REST API, and judge again by `due`.
            accepted,
            refused,
        };
        Kind kind;
        std::string reason = {};  ///< For a refusal.
    };

    Verdict judge(const Facts& facts, requests::Time now);
    static requests::Time due(requests::Time connected_at) {
        return connected_at + observe::k_late_response;
    }

    /// After either of these, another server may have the address.
    void on_refused(const HostPort& postgres, requests::Time now);
    void on_dropped(const HostPort& postgres, requests::Time now);
    /// Limits the memory.
    void keep_only_members(const Topology& cluster);

private:
    struct Address {
        std::optional<requests::Time> failed_at;  ///< The REST API was not queried since.
        requests::Time trusted_until{};           ///< Even if it drops more connections.
    };

    Verdict check_with_rest_api(const Facts& facts, requests::Time now);

    std::map<HostPort, Address> addresses_;
};

}  // namespace patroni::monitor
