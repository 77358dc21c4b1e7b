#include "console/watch/silence_list.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

namespace console {

namespace problem_kind = patroni::problem_kind;
using patroni::WallTime;

bool is_split_brain(const patroni::ClusterProblem& problem) {
    return problem.kind == problem_kind::two_primaries ||
           problem.kind == problem_kind::unfenced_leader ||
           problem.kind == problem_kind::writable_partner ||
           problem.kind == problem_kind::without_lock;
}

bool PlannedWork::explains(const patroni::ClusterProblem& problem) const {
    const bool is_of_member =
        problem.severity != patroni::Severity::critical &&
        (member == problem.member || problem.kind == problem_kind::no_candidate);
    return !is_split_brain(problem) && (member.empty() || is_of_member);
}

void SilenceList::add(PlannedWork work, WallTime now) {
    std::erase_if(works_, [&](const PlannedWork& one) { return one.member == work.member; });
    if (work.until > now) {
        works_.push_back(std::move(work));
    }
}

void SilenceList::remove_ended(WallTime now) {
    works_ = active(now);
}

std::vector<PlannedWork> SilenceList::end_finished(const patroni::ClusterStatus& status,
                                                   WallTime now) {
    // Patroni needs an HA loop or two to make the member a synchronous standby again.
    constexpr std::chrono::seconds k_settling_time{30};
    std::vector<PlannedWork> finished;
    for (PlannedWork& work : works_) {
        const patroni::MemberHealth* member = status.find(work.member);
        // The switchover of the drain restarts only PostgreSQL, so Patroni keeps responding.
        const bool is_down = member == nullptr || !member->observed_at;
        if (work.awaits == PlannedWork::Awaits::shutdown && is_down) {
            work.awaits = PlannedWork::Awaits::recovery;
        } else if (work.awaits == PlannedWork::Awaits::recovery && !is_down && member->healthy) {
            work.awaits = PlannedWork::Awaits::nothing;
            work.until = std::min<WallTime>(work.until, now + k_settling_time);
            work.reason = "shortened, because it is healthy again";
            finished.push_back(work);
        }
    }
    return finished;
}

std::vector<PlannedWork> SilenceList::active(WallTime now) const {
    std::vector<PlannedWork> works = works_;
    std::erase_if(works, [now](const PlannedWork& work) { return work.until <= now; });
    return works;
}

std::string SilenceList::note_for(const patroni::ClusterProblem& problem) const {
    const auto work =
        std::ranges::find_if(works_, [&](const PlannedWork& one) { return one.explains(problem); });
    return work == works_.end()
               ? std::string()
               : work->user + ", until " + patroni::to_iso(work->until).substr(11, 5) + " UTC";
}

}  // namespace console
