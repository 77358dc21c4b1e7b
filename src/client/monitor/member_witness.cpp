#include "monitor/member_witness.hpp"

#include "base/clock.hpp"
#include "codec/member_decoder.hpp"

#include <algorithm>
#include <utility>

namespace patroni::monitor {
namespace {

/// Longer than the time between two probes of a leader.
constexpr std::chrono::seconds k_confirmation_lifetime{10};
constexpr std::chrono::seconds k_failure_lifetime{1};
/// Limits the memory while containers come and go.
constexpr std::chrono::minutes k_check_lifetime{5};

bool shows_member(const MemberStatus& status, const MemberWitness::Expected& member) {
    return !status.scope.empty() &&
           codec::identity_mismatch(status, member.scope, member.name, member.system_identifier)
               .empty();
}

}  // namespace

MemberWitness::MemberWitness(requests::Dispatcher& dispatcher,
                             std::shared_ptr<const TlsSettings> member_tls,
                             FindMembers find_members)
    : dispatcher_(dispatcher),
      member_tls_(std::move(member_tls)),
      find_members_(std::move(find_members)) {}

void MemberWitness::confirm(const transport::DeniedHost& host, Done done) {
    std::erase_if(checks_, [now = steady_now()](const auto& entry) {
        return entry.second.waiting.empty() && now - entry.second.ended_at > k_check_lifetime;
    });
    const std::vector<Expected> members = find_members_(host.name);
    if (members.empty()) {
        return done(std::nullopt);
    }
    Check& check = checks_[host.name];
    if (!check.waiting.empty()) {
        return check.waiting.push_back(std::move(done));
    }
    if (check.denied_since != host.denied_since) {
        check = {.denied_since = host.denied_since};
    } else if (is_recent(check, host.name, members)) {
        return done(check.address);
    }
    send(host, members, check.failures);
    check.waiting.push_back(std::move(done));
}

/// True if the result of the last request still applies.
bool MemberWitness::is_recent(const Check& check, const std::string& host,
                              const std::vector<Expected>& members) const {
    if (!check.address) {
        return steady_now() - check.ended_at < k_failure_lifetime;
    }
    requests::Time confirmed_at = check.ended_at;
    requests::Time doubted_at{};
    for (const Expected& member : members) {
        const observe::Contact& contact = dispatcher_.contacts().at(member.api);
        if (member.api.address.host != host || contact.ended_at <= check.ended_at) {
            continue;
        }
        if (contact.response() != nullptr && shows_member(*contact.response(), member)) {
            confirmed_at = std::max(confirmed_at, contact.ended_at);
        } else {
            doubted_at = std::max(doubted_at, contact.ended_at);
        }
    }
    return doubted_at < confirmed_at && steady_now() - confirmed_at < k_confirmation_lifetime;
}

/// After each failure, another address or another member of the host is tried.
void MemberWitness::send(const transport::DeniedHost& host, const std::vector<Expected>& members,
                         std::size_t failures) {
    const std::size_t addresses = host.last_addresses.size();
    Expected member = members[failures / addresses % members.size()];
    member.api.ip = host.last_addresses[failures % addresses];
    const rest::MemberAccess access{
        .origin = member.api,
        .tls = member_tls_,
        .deadlines = {.total = steady_now() + observe::k_late_response}};
    // The lookup of another name could be waiting for its own confirmation.
    std::optional<HostPort> postgres;
    if (member.postgres && member.postgres->host == host.name) {
        postgres = HostPort{member.api.ip, member.postgres->port};
    }
    dispatcher_.observe_by_address(
        postgres, access, [this, name = host.name, member](const observe::Observation& seen) {
            const bool is_confirmed = seen.answer && shows_member(*seen.answer, member);
            finish(name, is_confirmed ? std::optional(member.api.ip) : std::nullopt);
        });
}

void MemberWitness::finish(const std::string& host, const std::optional<std::string>& address) {
    Check& check = checks_.at(host);
    check.address = address;
    check.ended_at = steady_now();
    if (!address) {
        ++check.failures;
    }
    for (Done& done : std::exchange(check.waiting, {})) {
        done(address);
    }
}

}  // namespace patroni::monitor
