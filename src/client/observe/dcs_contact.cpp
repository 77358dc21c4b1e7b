#include "observe/dcs_contact.hpp"

#include "cluster_settings/dynamic_config.hpp"

#include <patroni/capability.hpp>
#include <patroni/problem_kind.hpp>

#include <algorithm>
#include <string>

namespace patroni::topology {
namespace {

/// `dcs_last_seen` has whole seconds, and clocks that differ by two seconds are not corrected.
constexpr std::chrono::seconds k_clock_margin{4};

}  // namespace

bool has_cluster_route(const MemberStatus& status) {
    return status.version && find_capability("GET", "/cluster")->works_in(*status.version);
}

std::optional<std::chrono::seconds> dcs_silence(const MemberStatus& status, WallTime now) {
    if (!status.dcs_last_seen) {
        return std::nullopt;
    }
    const auto time = std::chrono::floor<std::chrono::seconds>(now.time_since_epoch());
    return time - std::clamp(std::chrono::seconds(*status.dcs_last_seen), {}, time);
}

bool sees_no_lock(const MemberStatus& status) {
    return status.cluster_unlocked || status.failsafe_mode_is_active;
}

bool has_new_dcs_contact(const MemberStatus& status, std::optional<std::int64_t> before) {
    return status.dcs_last_seen ? status.dcs_last_seen != before : !sees_no_lock(status);
}

bool may_lack_dcs(const ClusterStatus& cluster) {
    return cluster.has_problem(problem_kind::store_silent) ||
           cluster.has_problem(problem_kind::store_unseen) ||
           cluster.has_problem(problem_kind::cluster_unread) ||
           cluster.has_problem(problem_kind::failsafe);
}

bool has_lost_dcs(const MemberStatus& status, const Value& config, WallTime now, bool can_retry) {
    const auto silence = dcs_silence(status, now);
    return silence && *silence - k_clock_margin > settings::loop_wait(config) &&
           (can_retry || sees_no_lock(status));
}

Error cluster_not_requested(const Origin& member, const MemberStatus& status, WallTime now) {
    const auto silence = dcs_silence(status, now).value_or(std::chrono::seconds(0));
    const std::string since = status.dcs_last_seen.value_or(0) > 0
                                  ? "for " + std::to_string(silence.count()) + " s"
                                  : "yet";
    return {.kind = ErrorKind::timeout,
            .message = "GET /cluster was not sent, because Patroni has not reached its DCS " +
                       since + ". Check the DCS",
            .endpoint = member.text(),
            .delivery = Delivery::answered};
}

}  // namespace patroni::topology
