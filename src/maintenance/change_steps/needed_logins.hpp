// The logins that a member must admit, now or after a failover. Nothing here does I/O.
#pragma once

#include "change_steps/server_logins.hpp"

#include <patroni/status.hpp>
#include <patroni/types/value.hpp>

#include <string>
#include <vector>

namespace patroni::change_steps {

/// A change of the dynamic configuration, and what is known about its cluster.
struct ConfigEdit {
    Value before;
    Value after;
    ClusterStatus status;
    std::vector<ServerLogins> servers;  ///< One for each member of `status`, in its order.
};

struct NeededLogin {
    enum class Purpose {
        replica,
        future_replica,
        patroni,
        local_replication,
        rewind,
        application,
        own
    };

    Purpose purpose = Purpose::application;
    std::string client;  ///< For people, escaped: "the replica pg2".
    /// The client uses one of these. There are several if its route is unknown.
    std::vector<doctor::Login> routes;
    bool changes_route = false;  ///< The same edit can make the client use another route.
};

/// One of `setting_checks::k_roles`.
Role present_role(const MemberHealth& member);

/// The roles that the member has or can get. It is an element of `edit.status.members`.
std::vector<Role> possible_roles(const ConfigEdit& edit, const MemberHealth& member);

/// `role` is one of the `possible_roles` of the member.
std::vector<NeededLogin> needed_logins(const ConfigEdit& edit, const MemberHealth& member,
                                       Role role);

}  // namespace patroni::change_steps
