#include "monitor/identity_rules.hpp"

#include "base/simulated_identifier.hpp"
#include "base/text.hpp"
#include "codec/member_decoder.hpp"
#include "routing/selection.hpp"

namespace patroni::monitor {
namespace {

/// Limits the requests while a server keeps ending sessions, for example after wrong passwords.
constexpr std::chrono::seconds k_trust_after_result{1};
/// Behind a firewall, each request delays the connections in vain.
constexpr std::chrono::minutes k_trust_after_timeout{1};

bool has_fresh_result(const IdentityRules::Facts& facts) {
    return facts.contact.has_result() && facts.contact.sent_at >= facts.connected_at;
}

bool has_timed_out(const IdentityRules::Facts& facts) {
    const auto& result = facts.contact.seen.answer;
    return !has_fresh_result(facts) || (!result && result.error().kind == ErrorKind::timeout);
}

bool awaits_rest_api(const IdentityRules::Facts& facts, requests::Time now) {
    return facts.member.api && !has_fresh_result(facts) &&
           now < IdentityRules::due(facts.connected_at);
}

/// Describes the sender of the last response at the member's REST API, unless it is that member.
std::string stranger_at_rest_api(const IdentityRules::Facts& facts) {
    if (!facts.contact.last_response) {
        return {};
    }
    return codec::identity_mismatch(*facts.contact.last_response, facts.scope,
                                    facts.member.patroni_name, facts.cluster_identifier);
}

}  // namespace

IdentityRules::Verdict IdentityRules::judge(const Facts& facts, requests::Time now) {
    if (facts.server_identifier.empty() || facts.cluster_identifier.empty() ||
        is_simulated_identifier(facts.cluster_identifier)) {
        return check_with_rest_api(facts, now);
    }
    if (facts.server_identifier != facts.cluster_identifier) {
        return {Verdict::Kind::refused, "its system identifier is " +
                                            shown_word(facts.server_identifier) + ", not " +
                                            shown_word(facts.cluster_identifier)};
    }
    return {Verdict::Kind::accepted};
}

IdentityRules::Verdict IdentityRules::check_with_rest_api(const Facts& facts, requests::Time now) {
    Address& address = addresses_[*facts.member.postgres];
    const std::string stranger = stranger_at_rest_api(facts);
    if (stranger.empty() && (!address.failed_at || now < address.trusted_until)) {
        return {Verdict::Kind::accepted};
    }
    if (awaits_rest_api(facts, now)) {
        return {Verdict::Kind::undecided};
    }
    if (!stranger.empty()) {
        return {Verdict::Kind::refused, "its REST API now belongs to another " + stranger};
    }
    if (address.failed_at <= facts.connected_at) {
        address.failed_at.reset();
    }
    address.trusted_until =
        now + (has_timed_out(facts) ? k_trust_after_timeout : k_trust_after_result);
    return {Verdict::Kind::accepted};
}

void IdentityRules::on_refused(const HostPort& postgres, requests::Time now) {
    addresses_[postgres] = {.failed_at = now};
}

void IdentityRules::on_dropped(const HostPort& postgres, requests::Time now) {
    addresses_[postgres].failed_at = now;
}

void IdentityRules::keep_only_members(const Topology& cluster) {
    std::erase_if(addresses_, [&](const auto& entry) {
        return routing::member_at(cluster, entry.first) == nullptr;
    });
}

}  // namespace patroni::monitor
