#include "console/watch/commit_evidence.hpp"

#include "settings/member_tags.hpp"

#include <algorithm>
#include <cstdint>
#include <functional>

namespace console {
namespace {

using patroni::ClusterStatus;
using patroni::MemberHealth;
using patroni::WallTime;

/// Returns the times of the last replayed commits of these members; empty `names`: of all.
std::vector<WallTime> commit_times(const ClusterStatus& status,
                                   const std::vector<std::string>& names,
                                   std::chrono::seconds clock_lag) {
    std::vector<WallTime> times;
    for (const MemberHealth& member : status.members) {
        const auto time = time_of(member.replayed_at);
        if (time && member.observed_at &&
            (names.empty() || std::ranges::count(names, member.name) > 0)) {
            times.push_back(*time + clock_lag);
        }
    }
    return times;
}

/// Returns how many standbys must confirm a commit in quorum mode; nullopt: all, or unknown.
std::optional<std::size_t> quorum_confirmations(const ClusterStatus& status) {
    if (!status.sync || !status.sync->quorum_mode || !status.sync->quorum) {
        return std::nullopt;
    }
    const std::int64_t voters = std::ssize(status.sync->standbys);
    const std::int64_t quorum = *status.sync->quorum;
    if (quorum < 0 || quorum >= voters) {
        return std::nullopt;
    }
    return static_cast<std::size_t>(voters - quorum);
}

}  // namespace

std::optional<WallTime> time_of(const std::optional<patroni::Timestamp>& timestamp) {
    return timestamp ? timestamp->time : std::nullopt;
}

bool receives_wal(const MemberHealth* member) {
    return member != nullptr && member->observed_at && member->state == "running" &&
           !member->has_reason(patroni::problem_kind::not_streaming) && member->is_stalled != true;
}

WallTime last_response(const ClusterStatus& status) {
    WallTime last;
    for (const MemberHealth& member : status.members) {
        last = std::max(last, member.observed_at.value_or(last));
    }
    return last;
}

std::optional<WallTime> latest_commit(const ClusterStatus& status, std::chrono::seconds clock_lag) {
    const auto times = commit_times(status, {}, clock_lag);
    if (times.empty()) {
        return std::nullopt;
    }
    return std::ranges::max(times);
}

std::optional<WallTime> confirmed_commit(const ClusterStatus& status,
                                         const std::vector<std::string>& standbys,
                                         std::chrono::seconds clock_lag) {
    if (standbys.empty()) {
        return latest_commit(status, clock_lag);
    }
    auto times = commit_times(status, standbys, clock_lag);
    if (times.empty()) {
        return std::nullopt;
    }
    std::ranges::sort(times, std::greater());
    const std::size_t needed = quorum_confirmations(status).value_or(times.size());
    return times[std::min(needed, times.size()) - 1];
}

std::optional<WallTime> fresh_commit_of(const MemberHealth& member,
                                        std::chrono::seconds clock_lag) {
    const auto time = time_of(member.replayed_at);
    if (!time || !member.observed_at || *time + clock_lag <= *member.observed_at - k_fresh_commit) {
        return std::nullopt;
    }
    return *time + clock_lag;
}

bool is_at_end_of_poll(std::optional<WallTime> commit, const ClusterStatus& status) {
    return commit > last_response(status) - k_fresh_commit;
}

std::vector<std::string> needed_standbys(const ClusterStatus& status) {
    if (!status.sync || status.sync->commits_wait != true) {
        return {};
    }
    std::vector<std::string> names;
    for (const std::string& name : status.sync->standbys) {
        const MemberHealth* member = status.find(name);
        if (receives_wal(member) && patroni::settings::allows_synchronous(member->tags)) {
            names.push_back(name);
        }
    }
    return names;
}

}  // namespace console
