#include "monitor/overload.hpp"

#include "topology/lock_expiry.hpp"

#include <algorithm>

namespace patroni {
namespace {

/// Half of the time that one Patroni waits for another.
constexpr std::chrono::seconds k_late_response{1};

bool has_responded_in_time(const MemberHealth& member) {
    return !member.error && member.round_trip && *member.round_trip < k_late_response;
}

bool is_late(const MemberHealth& member) {
    if (member.error) {
        return topology::stop_sign(*member.error) == topology::StopSign::no_response;
    }
    return member.round_trip && *member.round_trip >= k_late_response;
}

}  // namespace

Overload overload_after_poll(Overload before, const std::vector<MemberHealth>& members,
                             std::chrono::steady_clock::duration poll_time) {
    // The first poll gives up too early to show that a member is late.
    if (poll_time < k_late_response) {
        return Overload::none;
    }
    // The late members may be hung. The promotion of the other one must then be found quickly.
    if (std::ranges::any_of(members, has_responded_in_time)) {
        return Overload::none;
    }
    // No other member depends on the responses of the last one.
    if (std::ranges::count_if(members, is_late) < 2) {
        return Overload::none;
    }
    return before == Overload::none ? Overload::seen_once : Overload::lasting;
}

}  // namespace patroni
