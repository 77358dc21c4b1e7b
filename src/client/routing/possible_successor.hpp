#pragma once

#include "observe/contacts.hpp"

#include <patroni/types/topology.hpp>
#include <patroni/types/value.hpp>

#include <optional>
#include <string>
#include <vector>

namespace patroni::routing {

/// Whether Patroni may promote a member when the leader lock expires. Of several members, the
/// highest value counts.
enum class Successor {
    none,
    unknown,   ///< This host does not reach the member, or the source does not list it.
    presumed,  ///< It has no result since the last response of the leader.
    possible,  ///< It is eligible, or it may be running without a usable response.
};

/// What the other members have shown since the last response of the leader.
struct Succession {
    Successor successor = Successor::presumed;
    /// Each of them has responded or was absent since then. nullopt: the role of one is hidden, or
    /// one has no result.
    std::optional<observe::Contact::Time> searched_at = std::nullopt;
    /// The time of the last response, if each one that responds has lost the DCS.
    observe::Contact::Time dcs_missed_at = {};
    /// Names a member whose error hides its role, and that error. Empty: there is none.
    std::string unverified = {};
};

/// `config` is the dynamic configuration, or null.
///
/// `MemberHealth::can_take_over` is the state of this moment. This function excludes only members
/// that stay ineligible: lag, a restart or an old timeline can end before the lock does.
Succession find_succession(const std::vector<const TopologyMember*>& others,
                           const observe::Contacts& contacts, const observe::Contact& leader,
                           const Value& config);

}  // namespace patroni::routing
