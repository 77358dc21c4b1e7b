#include "monitor/rest_api_warnings.hpp"

#include "base/text.hpp"

#include <utility>

namespace patroni::monitor {

std::optional<Error> error_of_rest_apis(const Topology& cluster,
                                        const observe::Contacts& contacts) {
    std::optional<Error> last;
    for (const TopologyMember& member : cluster.members) {
        const observe::Contact& contact = contacts.at(member.api);
        if (contact.last_response) {
            return std::nullopt;
        }
        if (contact.has_result() && !contact.seen.answer) {
            last = contact.seen.answer.error();
        }
    }
    return last;
}

/// Without a writable primary, the cluster may simply be down.
std::string RestApiWarnings::review(const Topology& cluster, const observe::Contacts& contacts,
                                    bool has_watch) {
    if (!cluster.writable) {
        return {};
    }
    const auto error = has_watch ? error_of_rest_apis(cluster, contacts) : std::nullopt;
    if (!error) {
        return review_certificates(cluster, contacts);
    }
    if (std::exchange(has_warned_of_all_, true)) {
        return {};
    }
    return "no REST API of " + shown_word(cluster.scope) +
           " has responded, so commits can be lost in a failover while the DCS is unreachable. "
           "Check its port and its CA: " +
           to_line(*error);
}

/// The warning is repeated only after each member has responded again.
std::string RestApiWarnings::review_certificates(const Topology& cluster,
                                                 const observe::Contacts& contacts) {
    const Error* rejection = nullptr;
    bool has_failure = false;
    for (const TopologyMember& member : cluster.members) {
        const observe::Contact& contact = contacts.at(member.api);
        has_failure = has_failure || contact.failing_since;
        if (contact.sign == observe::LifeSign::running &&
            contact.seen.answer.error().kind == ErrorKind::tls) {
            rejection = &contact.seen.answer.error();
        }
    }
    if (!has_failure) {
        scopes_with_bad_certificate_.erase(cluster.scope);
    }
    if (rejection == nullptr || !scopes_with_bad_certificate_.insert(cluster.scope).second) {
        return {};
    }
    return "a member of " + shown_word(cluster.scope) +
           " cannot be verified, so writes can stop in a failover. Correct the certificate or the "
           "CA: " +
           to_line(*rejection);
}

}  // namespace patroni::monitor
