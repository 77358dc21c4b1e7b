#include "observe/cluster_request.hpp"

#include "cluster_settings/dynamic_config.hpp"
#include "observe/member_kind.hpp"
#include "observe/member_notes.hpp"

#include <algorithm>
#include <chrono>
#include <functional>
#include <tuple>

namespace patroni::observe {
namespace {

/// Another member may have lost the DCS at `lost_at`, and so may all. Each one finds that out in
/// its next HA loop. If etcd 3 is hung, that loop still counts as a contact, because Patroni reads
/// its own copy of the keys. So only a later contact shows that the DCS works.
///
/// A Patroni that does not report its contacts has no limit on its threads.
bool has_outlasted(const DcsContact& contact, std::optional<WallTime> lost_at,
                   const Value& config) {
    const auto reached_at = contact.reached_at();
    return !reached_at || *reached_at - cluster_settings::loop_wait(config) > lost_at;
}

std::optional<std::size_t> last_resort(std::span<const StatusResult> results, const Value& config) {
    bool has_status = false;
    for (const StatusResult& result : results) {
        if (result.is_awaited || (result.contact && has_lost_dcs(*result.contact, config, true))) {
            return std::nullopt;
        }
        has_status = has_status || result.contact;
    }
    for (std::size_t index = 0; index < results.size(); ++index) {
        // An earlier run has tried it already, and another member will soon have reached the DCS.
        if (results[index].slowness && (results[index].slowness->is_new || !has_status)) {
            return index;
        }
    }
    return std::nullopt;
}

StatusResult result_of_contact(const Contact& contact) {
    if (!contact.has_result()) {
        return {.is_awaited = true};
    }
    if (const MemberStatus* status = contact.response()) {
        return status_result(*status, contact.seen.at);
    }
    if (contact.sign == LifeSign::hung) {
        const auto time = contact.ended_at - contact.failing_since.value_or(contact.ended_at);
        const WallTime since =
            contact.seen.at - std::chrono::duration_cast<WallTime::duration>(time);
        return {.slowness = Slowness{.since = since, .is_new = false}};
    }
    // A proxy that has forwarded `GET /patroni` before reports that the member has failed.
    return {.has_other_response =
                contact.seen.answer.error().http_status != 0 && !contact.last_response};
}

/// Responses come before failures. Of several leaders, the one on the latest timeline comes first.
auto preference_for(const Contact& contact) {
    const MemberStatus* status = contact.response();
    const bool is_leader = status != nullptr && runs_as_leader(*status);
    return std::tuple(status != nullptr, is_leader, is_leader ? status->timeline : std::nullopt,
                      contact.number);
}

/// A report has neither `loop_wait` nor each member's view of the lock. After `ttl`, the loss of
/// the DCS is certain.
StatusResult result_of_row(const MemberHealth& member, const ClusterStatus& cluster) {
    if (!member.observed_at || !member.discovered.api) {
        return {};
    }
    DcsContact contact{.seen_at = *member.observed_at};
    if (member.store_seen_at) {
        contact.silence =
            std::chrono::floor<std::chrono::seconds>(contact.seen_at - *member.store_seen_at);
    }
    contact.may_have_noticed_loss =
        notes_of(member).reports_failsafe || contact.silence > cluster.ttl;
    return {.contact = contact, .is_leader = &member == cluster.leader()};
}

}  // namespace

StatusResult status_result(const MemberStatus& status, WallTime seen_at) {
    return {.contact = dcs_contact_of(status, seen_at), .is_leader = runs_as_leader(status)};
}

StatusResult status_result(const Error& error, WallTime started_at,
                           std::optional<WallTime> silent_since) {
    if (life_sign(error) == LifeSign::hung) {
        const WallTime since = std::min(started_at, silent_since.value_or(started_at));
        return {.slowness = Slowness{.since = since, .is_new = since == started_at}};
    }
    return {.has_other_response = error.http_status != 0 && error.delivery == Delivery::answered};
}

bool is_leader_with_dcs(const StatusResult& result, const Value& config, bool can_retry) {
    return result.is_leader && result.contact && !has_lost_dcs(*result.contact, config, can_retry);
}

Recipients choose_recipients(std::span<const StatusResult> results, const Value& config,
                             bool can_retry) {
    Recipients recipients{.slow = last_resort(results, config)};
    std::vector<DcsContact> without_dcs;
    std::optional<WallTime> slow_since;
    bool is_any_awaited = false;
    for (std::size_t index = 0; index < results.size(); ++index) {
        const StatusResult& result = results[index];
        if (result.contact && has_lost_dcs(*result.contact, config, can_retry)) {
            without_dcs.push_back(*result.contact);
            recipients.without_dcs = recipients.without_dcs.value_or(index);
        } else if (result.contact || result.has_other_response) {
            recipients.members.push_back(index);
        } else if (result.slowness) {
            slow_since = std::max(slow_since, std::optional(result.slowness->since));
        }
        is_any_awaited = is_any_awaited || result.is_awaited;
    }

    const auto is_leader = [&](std::size_t index) { return results[index].is_leader; };
    const auto may_block = [&](std::size_t index) {
        if (is_any_awaited && !is_leader(index)) {
            return true;
        }
        const auto& contact = results[index].contact;
        if (!contact) {
            return !without_dcs.empty();
        }
        for (const DcsContact& other : without_dcs) {
            if (!has_outlasted(*contact, other.reached_at(), config)) {
                return true;
            }
        }
        // A slow member may be a leader whose threads wait for the DCS.
        return slow_since && !is_leader(index) && !has_outlasted(*contact, slow_since, config);
    };
    std::erase_if(recipients.members, may_block);
    std::ranges::stable_partition(recipients.members, is_leader);
    return recipients;
}

Recipients choose_recipients(const Contacts& contacts, std::span<const Origin> members,
                             const Value& config) {
    std::vector<StatusResult> results;
    results.reserve(members.size());
    for (const Origin& api : members) {
        results.push_back(result_of_contact(contacts.at(api)));
    }
    Recipients recipients = choose_recipients(results, config, true);
    std::ranges::sort(recipients.members, std::greater(), [&](std::size_t index) {
        return preference_for(contacts.at(members[index]));
    });
    return recipients;
}

Result<Origin> choose_recipient(const ClusterStatus& cluster) {
    std::vector<StatusResult> results;
    results.reserve(cluster.members.size());
    for (const MemberHealth& member : cluster.members) {
        results.push_back(result_of_row(member, cluster));
    }
    // The status has already judged its slow members: `may_lack_dcs` has the result.
    const Recipients recipients = choose_recipients(results, Value(), false);
    if (may_lack_dcs(cluster) || recipients.members.empty()) {
        return Error{.kind = ErrorKind::unreachable,
                     .message = "no member is known to reach the DCS. Run patctl status"};
    }
    return *cluster.members[recipients.members.front()].discovered.api;
}

bool may_try_next_member(const Error& error, std::chrono::steady_clock::duration elapsed) {
    if (error.kind == ErrorKind::cancelled) {
        return false;
    }
    // A TLS handshake needs a thread too, and the requests of other programs may hold them all.
    if (life_sign(error) == LifeSign::hung) {
        return false;
    }
    // Patroni waits `retry_timeout` for its DCS. Then it responds with 503, or closes the
    // connection.
    const bool may_have_waited = error.kind == ErrorKind::timeout || elapsed >= k_late_response;
    return error.delivery == Delivery::not_sent || !may_have_waited;
}

}  // namespace patroni::observe
