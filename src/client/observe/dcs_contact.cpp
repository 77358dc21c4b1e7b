#include "observe/dcs_contact.hpp"

#include "cluster_settings/dynamic_config.hpp"

#include <patroni/types/capability.hpp>
#include <patroni/types/problem_kind.hpp>

#include <algorithm>
#include <string>

namespace patroni::observe {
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

std::optional<WallTime> DcsContact::reached_at() const {
    if (!silence) {
        return std::nullopt;
    }
    return std::chrono::floor<std::chrono::seconds>(seen_at) - *silence;
}

DcsContact dcs_contact_of(const MemberStatus& status, WallTime seen_at) {
    return {seen_at, dcs_silence(status, seen_at), sees_no_lock(status)};
}

bool has_lost_dcs(const DcsContact& contact, const Value& config, bool can_retry) {
    return contact.silence &&
           *contact.silence - k_clock_margin > cluster_settings::loop_wait(config) &&
           (can_retry || contact.may_have_noticed_loss);
}

bool has_lost_dcs(const MemberStatus& status, const Value& config, WallTime now, bool can_retry) {
    return has_lost_dcs(dcs_contact_of(status, now), config, can_retry);
}

Error cluster_not_requested(const Origin& member, const DcsContact& contact) {
    const std::string since = contact.silence && contact.reached_at() > WallTime()
                                  ? "for " + std::to_string(contact.silence->count()) + " s"
                                  : "yet";
    return {.kind = ErrorKind::timeout,
            .message = "GET /cluster was not sent, because Patroni has not reached its DCS " +
                       since + ". Check the DCS",
            .endpoint = member.text(),
            .delivery = Delivery::answered};
}

}  // namespace patroni::observe
