#include "observe/cluster_request.hpp"

#include "cluster_settings/dynamic_config.hpp"
#include "observe/contacts.hpp"
#include "observe/dcs_contact.hpp"
#include "observe/member_kind.hpp"

#include <algorithm>
#include <chrono>

namespace patroni::topology {
namespace {

/// The DCS may be down for all members, unless this one has reached it after the other one had
/// failed to. That attempt came at most `loop_wait` after its last contact.
bool has_outlasted(const MemberStatus& status, const MemberStatus& without_dcs, const Value& config,
                   WallTime now) {
    const auto silence = dcs_silence(status, now);
    return !silence || dcs_silence(without_dcs, now) > *silence + settings::loop_wait(config);
}

/// A Patroni that does not report its contacts has no limit on its threads.
bool has_reached_dcs_since(const MemberStatus& status, WallTime time) {
    const auto second = std::chrono::floor<std::chrono::seconds>(time.time_since_epoch());
    return !status.dcs_last_seen || *status.dcs_last_seen >= second.count();
}

std::optional<std::size_t> last_resort(std::span<const StatusResult> results, const Value& config,
                                       WallTime now) {
    bool has_status = false;
    for (const StatusResult& result : results) {
        if (result.status && has_lost_dcs(*result.status, config, now, true)) {
            return std::nullopt;
        }
        has_status = has_status || result.status;
    }
    for (std::size_t index = 0; index < results.size(); ++index) {
        // An earlier run has tried it already, and another member will soon have reached the DCS.
        if (results[index].slowness && (results[index].slowness->is_new || !has_status)) {
            return index;
        }
    }
    return std::nullopt;
}

}  // namespace

StatusResult status_result(const Result<MemberStatus>& result, WallTime started_at,
                           std::optional<WallTime> silent_since) {
    if (result) {
        return {.status = *result};
    }
    const Error& error = result.error();
    if (stop_sign(error) == StopSign::no_response) {
        const WallTime since = std::min(started_at, silent_since.value_or(started_at));
        return {.slowness = Slowness{.since = since, .is_new = since == started_at}};
    }
    return {.has_other_response = error.http_status != 0 && error.delivery == Delivery::answered};
}

bool is_leader_with_dcs(const MemberStatus& status, const Value& config, WallTime now,
                        bool can_retry) {
    return runs_as_leader(status) && !has_lost_dcs(status, config, now, can_retry);
}

Recipients choose_recipients(std::span<const StatusResult> results, const Value& config,
                             WallTime now, bool can_retry) {
    Recipients recipients{.slow = last_resort(results, config, now)};
    std::vector<const MemberStatus*> without_dcs;
    std::optional<WallTime> slow_since;
    for (std::size_t index = 0; index < results.size(); ++index) {
        const StatusResult& result = results[index];
        if (result.status && has_lost_dcs(*result.status, config, now, can_retry)) {
            without_dcs.push_back(&*result.status);
            recipients.without_dcs = recipients.without_dcs.value_or(index);
        } else if (result.status || result.has_other_response) {
            recipients.members.push_back(index);
        } else if (result.slowness) {
            slow_since = std::max(slow_since, std::optional(result.slowness->since));
        }
    }

    const auto is_leader = [&](std::size_t index) {
        return results[index].status && runs_as_leader(*results[index].status);
    };
    const auto may_block = [&](std::size_t index) {
        const auto& status = results[index].status;
        if (!status) {
            return !without_dcs.empty();
        }
        for (const MemberStatus* other : without_dcs) {
            if (!has_outlasted(*status, *other, config, now)) {
                return true;
            }
        }
        // A slow member may be a leader whose threads wait for the DCS.
        return slow_since && !is_leader(index) && !has_reached_dcs_since(*status, *slow_since);
    };
    std::erase_if(recipients.members, may_block);
    std::ranges::stable_partition(recipients.members, is_leader);
    return recipients;
}

bool may_try_next_member(const Error& error, std::chrono::steady_clock::duration elapsed) {
    if (error.kind == ErrorKind::cancelled) {
        return false;
    }
    // Patroni waits `retry_timeout` for its DCS. Then it responds with 503, or closes the
    // connection.
    const bool may_have_waited = error.kind == ErrorKind::timeout || elapsed >= k_late_response;
    return error.delivery == Delivery::not_sent || !may_have_waited;
}

}  // namespace patroni::topology
