#include "change_steps/stalled_replicas.hpp"

#include "base/text.hpp"
#include "change_steps/catch_up_wait.hpp"
#include "observe/replica_sampler.hpp"
#include "observe/wal_position.hpp"
#include "report/standby_progress.hpp"
#include "requests/request_budget.hpp"

#include <algorithm>
#include <set>

namespace patroni::change_steps {
namespace {

using observe::last_position;
using std::chrono::milliseconds;
using std::chrono::steady_clock;

}  // namespace

/// A replica behind a broken connection still reports `streaming`, so only new WAL counts.
Result<StalledReplicas> find_stalled(Requests& requests, const ClusterStatus& now,
                                     const advice::MemberFilter& filter) {
    PolledMembers behind{.system_identifier = now.system_identifier.value_or("")};
    std::map<std::string, observe::ReplicaSampler> samples;
    const auto began = steady_clock::now();
    for (const MemberHealth& member : now.members) {
        if (report::lacks_wal(member, now) && member.discovered.api && filter(member)) {
            behind.apis.emplace(member.name, *member.discovered.api);
            samples[member.name].add_leader(*last_position(*now.leader()), began);
            samples[member.name].add({.received = last_position(member).value_or(Lsn())}, began);
        }
    }
    std::set<std::string> responsive;
    StepLoop& loop = requests.loop();
    // With a timeout, the changes need the other half.
    const auto deadline = began + std::min(k_catch_up_time, loop.time_left() / 2);
    while (!behind.apis.empty() && !loop.is_cancelled()) {
        for (const auto& [name, status] : requests.poll(behind, k_member_poll_timeout)) {
            responsive.insert(name);
            samples[name].add({.received = status.standby_position()}, steady_clock::now());
            if (!samples[name].receives_nothing_since(began)) {
                behind.apis.erase(name);
            }
        }
        const auto left = std::chrono::ceil<milliseconds>(deadline - steady_clock::now());
        if (behind.apis.empty() || left.count() <= 0) {
            break;
        }
        loop.sleep(std::min(left, poll_interval(behind.apis.size())));
    }
    if (loop.is_cancelled()) {
        return loop.interruption();
    }
    StalledReplicas stalled;
    for (const auto& [name, api] : behind.apis) {
        const char* finding = responsive.contains(name)
                                  ? " seems to be streaming, but receives no WAL"
                                  : " lacks WAL, and no longer responds";
        stalled[name] = escape_untrusted(name) + finding;
    }
    return stalled;
}

}  // namespace patroni::change_steps
