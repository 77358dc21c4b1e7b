#include "observe/published_addresses.hpp"

#include "observe/member_health.hpp"
#include "observe/member_identity.hpp"
#include "observe/member_notes.hpp"

#include <algorithm>
#include <vector>

namespace patroni::observe {
namespace {

bool uses_published_api(const MemberHealth& member) {
    const auto& api = member.discovered.api;
    return member.discovered.name && api && api == published_api(member);
}

/// An open port shows that this host reaches the network of the member.
bool is_reached_as_published(const MemberHealth& member) {
    if (member.postgres_listens == true && !has_mapped_postgres(member.discovered.api)) {
        return true;
    }
    if (member.error && (!is_unreached(*member.error) || notes_of(member).is_postgres_hung)) {
        return true;
    }
    return member.observed_at.has_value();
}

/// A responsive primary shows which replicas are running.
bool may_be_running(const MemberHealth& member, const MemberHealth* primary) {
    if (member.role_source == FactSource::none || member.role == Role::gone) {
        return false;
    }
    if (primary == nullptr) {
        return true;
    }
    return std::ranges::any_of(primary->replication, [&](const ReplicationConnection& standby) {
        return has_name_of(standby, member);
    });
}

}  // namespace

bool is_unreached(const Error& error) {
    return error.delivery == Delivery::not_sent &&
           (is_silent(error) || error.kind == ErrorKind::resolve);
}

std::string address_advice(const ClusterStatus& cluster) {
    const MemberHealth* primary = cluster.primary ? cluster.find(*cluster.primary) : nullptr;
    std::vector<const MemberHealth*> unreached;
    for (const MemberHealth& member : cluster.members) {
        if (!uses_published_api(member) || member.pod) {
            continue;
        }
        if (is_reached_as_published(member)) {
            return {};
        }
        if (unreached.size() < 2 && member.error && may_be_running(member, primary)) {
            unreached.push_back(&member);
        }
    }
    if (unreached.empty()) {
        return {};
    }
    const bool is_one_dead_member = unreached.size() == 1 && primary == nullptr &&
                                    unreached.front()->error->kind != ErrorKind::resolve;
    return is_one_dead_member ? std::string() : address_advice();
}

std::string address_advice() {
    return "no published address works from this host. If the members are running, as in "
           "containers, use " +
           std::string(k_address_option);
}

}  // namespace patroni::observe
