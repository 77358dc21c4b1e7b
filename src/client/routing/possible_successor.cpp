#include "routing/possible_successor.hpp"

#include "base/text.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/member_tags.hpp"
#include "cluster_settings/setting_value.hpp"
#include "observe/dcs_contact.hpp"
#include "routing/lock_expiry.hpp"

#include <algorithm>

namespace patroni::routing {
namespace {

/// Longer than the test of `has_lost_dcs`: a replica with a slow HA loop can be promoted.
bool has_missed_dcs_for_ttl(const observe::Observation& seen, const Value& config) {
    return seen.answer->dcs_last_seen > 0 &&
           observe::dcs_silence(*seen.answer, seen.at) > lock_timing(config).longest_ttl();
}

/// Only the leader's Patroni can make a replica synchronous. A member reports that role since
/// Patroni 3.0.2, and only while it reaches the DCS.
bool stays_asynchronous(const observe::Observation& seen, const Value& config) {
    const MemberStatus& status = *seen.answer;
    const bool reports_role = status.version >= Version{3, 0, 2} && status.state == "running" &&
                              !observe::has_lost_dcs(status, config, seen.at, true);
    return cluster_settings::is_synchronous(config) && !cluster_settings::is_quorum_mode(config) &&
           reports_role && status.role == Role::replica && !status.sync_standby &&
           !status.quorum_standby;
}

bool stays_ineligible(const observe::Observation& seen, const Value& config) {
    return !cluster_settings::allows_promotion(seen.answer->tags) || seen.answer->watchdog_failed ||
           has_missed_dcs_for_ttl(seen, config) || stays_asynchronous(seen, config);
}

/// True if the member may be running, but its role is hidden. It can even be the new primary.
bool hides_role(const observe::Contact& contact, const observe::Contact& leader) {
    switch (contact.sign) {
        case observe::LifeSign::running:
        case observe::LifeSign::hung:
            return true;
        case observe::LifeSign::closed:  // If the leader fails in the same way, their proxy can be
                                         // the cause.
            return leader.sign != observe::LifeSign::closed;
        case observe::LifeSign::none:
        case observe::LifeSign::refused:
            break;
    }
    return false;
}

/// `contact` is nullptr without a recent result.
Successor as_successor(const TopologyMember& member, const observe::Contact* contact,
                       const observe::Contact& leader, const Value& config) {
    if (contact != nullptr && contact->response() != nullptr) {
        return stays_ineligible(contact->seen, config) ? Successor::none : Successor::possible;
    }
    if (!cluster_settings::allows_promotion(member.tags)) {
        return Successor::none;
    }
    if (contact == nullptr) {
        return Successor::presumed;
    }
    if (hides_role(*contact, leader)) {
        return Successor::possible;
    }
    return contact->sign == observe::LifeSign::refused ? Successor::none : Successor::unknown;
}

observe::Contact::Time find_missed_dcs(const std::vector<const TopologyMember*>& others,
                                       const observe::Contacts& contacts,
                                       const observe::Contact& leader, const Value& config) {
    observe::Contact::Time missed_at{};
    for (const TopologyMember* member : others) {
        const observe::Contact& contact = contacts.at(member->api);
        if (contact.response() == nullptr || contact.ended_at < leader.responded_at) {
            continue;
        }
        if (!observe::has_lost_dcs(*contact.response(), config, contact.seen.at, true)) {
            return {};
        }
        missed_at = std::max(missed_at, contact.ended_at);
    }
    return missed_at;
}

}  // namespace

Succession find_succession(const std::vector<const TopologyMember*>& others,
                           const observe::Contacts& contacts, const observe::Contact& leader,
                           const Value& config) {
    Succession found{Successor::none, std::nullopt,
                     find_missed_dcs(others, contacts, leader, config)};
    bool is_complete = true;
    for (const TopologyMember* member : others) {
        if (!member->api) {
            found.successor = std::max(found.successor, Successor::unknown);
            continue;
        }
        const observe::Contact& contact = contacts.at(member->api);
        const bool is_recent = contact.has_result() && contact.ended_at >= leader.responded_at;
        const Successor successor =
            as_successor(*member, is_recent ? &contact : nullptr, leader, config);
        found.successor = std::max(found.successor, successor);
        found.searched_at = std::min(found.searched_at.value_or(contact.sent_at), contact.sent_at);
        const bool is_hidden = is_recent && hides_role(contact, leader);
        is_complete = is_complete && is_recent && !is_hidden;
        if (is_hidden && contact.sign != observe::LifeSign::hung && found.unverified.empty()) {
            found.unverified =
                shown_word(member->name) +
                " may take over, but cannot be verified: " + contact.seen.answer.error().message;
        }
    }
    if (!is_complete) {
        found.searched_at.reset();
    }
    return found;
}

}  // namespace patroni::routing
