#include "console/watch/role_history.hpp"

#include "observe/member_health.hpp"

#include <algorithm>

namespace console {
namespace {

constexpr std::chrono::hours k_kept_time{24};
/// Twice the longest interval of polls.
constexpr std::chrono::seconds k_max_poll_gap{70};
constexpr std::size_t k_max_spans = 300;

Sign observed_sign(const patroni::ClusterStatus& status, const patroni::MemberHealth& member) {
    const Sign sign = sign_of(status, member);
    const bool is_down = member.error && patroni::observe::is_silent(*member.error);
    return sign == Sign::unhealthy && is_down ? Sign::gone : sign;
}

}  // namespace

void RoleHistory::add(const patroni::ClusterStatus& status, patroni::WallTime now) {
    for (const patroni::MemberHealth& member : status.members) {
        const Sign sign = observed_sign(status, member);
        const auto last = std::find_if(spans_.rbegin(), spans_.rend(), [&](const RoleSpan& span) {
            return span.member == member.name;
        });
        const bool continues = last != spans_.rend() && now - last->end <= k_max_poll_gap;
        if (continues) {
            last->end = std::max(last->end, now);
        }
        if (!continues || last->sign != sign) {
            spans_.push_back({member.name, sign, now, now});
        }
    }
    const patroni::WallTime oldest = now - k_kept_time;
    std::erase_if(spans_, [&](const RoleSpan& span) { return span.end < oldest; });
    while (spans_.size() > k_max_spans) {
        spans_.erase(std::ranges::min_element(spans_, {}, &RoleSpan::end));
    }
    for (RoleSpan& span : spans_) {
        span.begin = std::max(span.begin, oldest);
    }
}

}  // namespace console
