#include "console/watch/sign.hpp"

#include <algorithm>
#include <array>

namespace console {
namespace {

struct SignWords {
    std::string_view json;
    std::string_view name;
};
constexpr std::array k_signs{
    SignWords{"leads", "leader"},
    SignWords{"rival", "second primary"},
    SignWords{"synchronous", "sync standby"},
    SignWords{"asynchronous", "replica"},
    SignWords{"troubled", "unhealthy"},
    SignWords{"gone", "down"},
};

bool is_unfenced(const patroni::ClusterStatus& status, const patroni::MemberHealth& member) {
    return status.primary && status.primary == status.lock_holder &&
           std::ranges::any_of(status.problems, [&](const patroni::ClusterProblem& problem) {
               return problem.kind == patroni::problem_kind::unfenced_leader &&
                      problem.member == member.name;
           });
}

}  // namespace

Sign sign_of(const patroni::ClusterStatus& status, const patroni::MemberHealth& member) {
    using patroni::Role;
    const bool is_primary = std::ranges::count(status.primaries_seen, member.name) > 0;
    if (status.is_led_by(member.name) || (is_primary && status.lock_holder == member.name)) {
        return Sign::leader;
    }
    if (is_primary || is_unfenced(status, member)) {
        return Sign::other_primary;
    }
    return member.role == Role::gone ? Sign::gone
           : !member.healthy         ? Sign::unhealthy
           : member.role == Role::sync_standby || member.role == Role::quorum_standby
               ? Sign::synchronous
               : Sign::asynchronous;
}

std::vector<const patroni::MemberHealth*> other_primaries(const patroni::ClusterStatus& status) {
    std::vector<const patroni::MemberHealth*> others;
    for (const patroni::MemberHealth& member : status.members) {
        if (sign_of(status, member) == Sign::other_primary) {
            others.push_back(&member);
        }
    }
    return others;
}

std::string_view to_string(Sign sign) noexcept {
    return k_signs[static_cast<std::size_t>(sign)].json;
}

Sign sign_from(std::string_view word) noexcept {
    const auto* const found = std::ranges::find(k_signs, word, &SignWords::json);
    return found == k_signs.end() ? Sign::unhealthy : static_cast<Sign>(found - k_signs.begin());
}

std::string_view sign_name(Sign sign) noexcept {
    return k_signs[static_cast<std::size_t>(sign)].name;
}

}  // namespace console
