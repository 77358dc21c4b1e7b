#include "change_steps/drain.hpp"

#include "advice/cluster_state.hpp"
#include "base/refused.hpp"
#include "base/text.hpp"
#include "change_steps/findings.hpp"

#include <algorithm>

namespace patroni::change_steps {
namespace {

/// Patroni has several such states: "start failed", "restart failed".
bool has_failed(const MemberHealth& member) {
    return contains(member.state, "failed");
}

}  // namespace

bool Drainer::has_work() const {
    return std::ranges::any_of(report_.members, &DrainedMember::can_be_replaced);
}

void Drainer::execute() {
    for (DrainedMember& member : report_.members) {
        if (!member.can_be_replaced) {
            continue;
        }
        if (session_.loop().is_cancelled()) {
            return set_failed();
        }
        replace(member);
    }
}

void Drainer::set_failed(OutcomeKind outcome) {
    if (report_.outcome != OutcomeKind::unknown) {
        report_.outcome = outcome;
    }
}

void Drainer::refuse(const DrainedMember& old, const std::string& reason) {
    ChangeReport step;
    step.error = session_.loop().is_stopped()
                     ? cancelled_early()
                     : refused(escape_untrusted(old.scope) + ": " + reason);
    report_.steps.push_back(changer_.report_step(old.scope, old.member, std::move(step)));
    set_failed();
}

void Drainer::replace(DrainedMember& old) {
    // Another switchover may be in progress.
    const auto now = session_.settle(old.scope, [](const ClusterStatus& seen) {
        const auto leader = advice::check_leader(seen);
        return leader ? std::nullopt : std::optional(leader.error().message);
    });
    if (!now) {
        return refuse(old, to_line(now.error()));
    }
    if (const auto leader = advice::check_leader(*now); !leader) {
        return refuse(old, leader.error().message);
    }
    if (!now->is_led_by(old.member)) {
        session_.loop().report(
            {.kind = Progress::Kind::skipped,
             .message = escape_untrusted(old.scope + ": " + now->leader()->name) +
                        " is already the leader",
             .scope = old.scope,
             .member = old.member});
        old.was_replaced = true;
        return await_replica(old);
    }
    const auto candidate = find_candidate(old, *now);
    if (!candidate) {
        return refuse(old, candidate.error().message);
    }
    report_.has_synchronous_cluster = report_.has_synchronous_cluster || now->sync.has_value();
    const ChangeReport& step = report_.steps.emplace_back(changer_.run_step(
        old.scope, old.member, Switchover{.candidate = candidate->name, .leader = old.member}));
    if (!step.succeeded()) {
        old.was_replaced =
            step.outcome && (step.outcome->as_asked() || step.outcome->reason == Reason::data_lost);
        return set_failed(step.is_unknown() ? OutcomeKind::unknown : OutcomeKind::rejected);
    }
    const RunOptions& options = session_.loop().options();
    old.was_replaced = !options.dry_run;
    if (old.was_replaced && options.waits) {
        await_replica(old);
    }
}

/// Prefers the candidate of the plan.
Result<MemberHealth> Drainer::find_candidate(const DrainedMember& old, const ClusterStatus& now) {
    auto candidate = advice::choose_candidate(
        now, [&](const MemberHealth& member) { return member.name == old.candidate; });
    if (!candidate) {
        candidate = await_other_candidate(old.scope);
    }
    // The switchover restarts the old leader with its pending settings. They can be the reason why
    // another member is down.
    const auto down = std::ranges::find_if(now.members, [&](const MemberHealth& other) {
        return other.has_reason(problem_kind::not_running) && !host_->has(old.scope, other);
    });
    if (candidate && now.leader()->pending_restart == true && down != now.members.end()) {
        const std::string name = escape_untrusted(down->name);
        return refused("PostgreSQL on " + name + " is stopped, and " +
                       escape_untrusted(old.member) + " would restart with new settings. Repair " +
                       name + " first");
    }
    return candidate;
}

Result<MemberHealth> Drainer::await_other_candidate(const std::string& cluster) {
    return session_.await_candidate(
        cluster, [&](const MemberHealth& member) { return !host_->has(cluster, member); });
}

/// Waits until the old leader is running as a replica: otherwise the cluster has one copy less.
void Drainer::await_replica(const DrainedMember& old) {
    const auto missing = [&](const ClusterStatus& cluster) -> std::optional<std::string> {
        const MemberHealth* member = cluster.find(old.member);
        if (member != nullptr && advice::is_responding(*member) &&
            (member->state == "running" || has_failed(*member))) {
            return std::nullopt;
        }
        return escape_untrusted(old.member) + " is not a replica yet";
    };
    const auto now = session_.await(old.scope, missing);
    const MemberHealth* member = now ? now->find(old.member) : nullptr;
    if (member != nullptr && !has_failed(*member)) {
        return;
    }
    const std::string begin =
        escape_untrusted(old.scope + ": " + old.member) + " is no longer the leader, but ";
    if (!now && now.error().kind == ErrorKind::cancelled) {
        report_.problems.push_back(
            make_warning(Finding::Kind::not_checked, old.member,
                         begin + "the wait for its start as a replica was interrupted. Check it"));
    } else {
        const std::string state = member != nullptr ? ": " + escape_untrusted(member->state) : "";
        report_.problems.push_back(make_warning(Finding::Kind::not_running, old.member,
                                                begin + "is not running as a replica" + state));
    }
    set_failed();
}

}  // namespace patroni::change_steps
