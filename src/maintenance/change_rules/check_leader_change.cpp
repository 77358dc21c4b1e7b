// The checks of a switchover or failover, and of the time at which a change begins.
#include "advice/candidate_choice.hpp"
#include "advice/cluster_state.hpp"
#include "advice/state_text.hpp"
#include "advice/survivors.hpp"
#include "base/own_name.hpp"
#include "base/text.hpp"
#include "change_rules/catch_up.hpp"
#include "change_rules/check_parts.hpp"
#include "change_rules/plan.hpp"
#include "change_rules/planned_candidate.hpp"
#include "codec/leader_change.hpp"
#include "codec/pod_text.hpp"
#include "observe/member_kind.hpp"
#include "observe/member_notes.hpp"
#include "report/standby_progress.hpp"

#include <algorithm>
#include <utility>

namespace patroni::change_rules {
namespace {

const MemberHealth* named_candidate(const CheckedChange& change) {
    const auto candidate = candidate_of(change.plan);
    return candidate ? change.now.find(*candidate) : nullptr;
}

/// The named candidate, or else the member that Patroni will probably choose.
const MemberHealth* next_leader(const CheckedChange& change) {
    return candidate_of(change.plan) ? named_candidate(change) : change.now.heir();
}

bool is_immediate(const CheckedChange& change) {
    return !is_scheduled_switchover(change.plan);
}

bool accepts_switchover(const MemberHealth& member) {
    return member.takes_switchover && !member.has_reason(problem_kind::lagging);
}

void check_dcs(CheckedChange& change) {
    if (std::ranges::any_of(change.now.problems, advice::is_dcs_loss)) {
        change.refuse(Finding::Kind::dcs_unreachable, "", escape_untrusted(change.now.succession));
    } else if (const ClusterProblem* alarm = advice::find_dcs_alarm(change.now)) {
        change.refuse(Finding::Kind::dcs_unreachable, "", alarm->message);
    }
}

/// In Kubernetes, pods are often out of reach. The lock shows that the Patroni of the leader is
/// running, and the request goes through the DCS.
bool are_pods_unreachable(const ClusterStatus& now) {
    const MemberHealth* holder = now.lock_holder ? now.find(*now.lock_holder) : nullptr;
    return holder != nullptr && holder->pod && !codec::is_down(holder->pod) &&
           std::ranges::none_of(now.members, advice::is_responding);
}

/// True if the leader may be running behind a firewall, and would read a request in the DCS. In a
/// paused cluster, the request could promote a second primary beside one without its Patroni.
bool is_only_leader_unseen(const ClusterStatus& now) {
    const MemberHealth* holder = now.lock_holder ? now.find(*now.lock_holder) : nullptr;
    return holder != nullptr && !advice::is_responding(*holder) &&
           now.lock_source == FactSource::dcs && now.primaries_seen.empty() &&
           now.failsafe != true && now.paused != true;
}

void check_running_leader(CheckedChange& change) {
    const auto leader = advice::check_leader(change.now);
    if (leader || !is_immediate(change) || are_pods_unreachable(change.now)) {
        return;
    }
    if (!is_only_leader_unseen(change.now)) {
        change.refuse(Finding::Kind::no_leader, "", leader.error().message);
        return;
    }
    const std::string& holder = *change.now.lock_holder;
    if (!change.plan.accept.data_loss) {
        change.refuse(Finding::Kind::no_leader, holder,
                      leader.error().message +
                          ". Check on its host that Patroni is running. Then --accept-data-loss "
                          "(accept.data_loss in C++, accept_data_loss in Python) sends the "
                          "switchover through the DCS, with an unknown loss");
        return;
    }
    change
        .doubt(Finding::Kind::no_leader, holder,
               "the leader " + in_quotes(holder) +
                   " does not respond to this host, so the request may go through the DCS. It is "
                   "unknown whether commits are lost")
        .loses_data = true;
}

void check_candidate_role(CheckedChange& change) {
    const MemberHealth* candidate = named_candidate(change);
    if (candidate != nullptr && candidate->role == Role::primary && candidate->state == "running") {
        change.refuse(Finding::Kind::already_primary, candidate->name,
                      in_quotes(candidate->name) +
                          " is already running as primary. Stop the wrong primary first");
    }
}

/// Also for a scheduled switchover: beside an idle primary, a member without a stream has all WAL.
void check_candidate_stream(CheckedChange& change) {
    const bool is_named = candidate_of(change.plan).has_value();
    const MemberHealth* next = next_leader(change);
    if (next == nullptr || !report::has_lost_stream(*next) ||
        (!is_named && advice::choose_candidate(change.now))) {
        return;
    }
    const auto other = planned_candidate(change.now, accepts_switchover);
    change
        .refuse(Finding::Kind::not_streaming, next->name,
                in_quotes(next->name) +
                    " is not streaming from the leader, so a switchover could lose data: it " +
                    advice::missing_wal_text(*next) +
                    (other ? ". Use another candidate" : ". Find the cause first"))
        .command = other ? "switchover --candidate " + shell_word(other->name) : "doctor";
}

bool patroni_accepts(const CheckedChange& change, const MemberHealth* candidate) {
    if (std::holds_alternative<Failover>(change.plan.action)) {
        return candidate == nullptr || !candidate->has_reason(problem_kind::lagging);
    }
    return candidate != nullptr ? candidate->takes_switchover : change.now.takes_switchover;
}

/// Empty if the candidate seems to be eligible.
std::string why_ineligible(const CheckedChange& change, const MemberHealth* candidate) {
    if (candidate != nullptr) {
        const std::string name = in_quotes(candidate->name);
        if (codec::is_being_deleted(candidate->pod)) {
            return "the pod of " + name + " is being deleted";
        }
        if (!advice::is_responding(*candidate)) {
            return name + " does not respond to this host; Patroni may still reach it";
        }
        if (candidate->can_take_over == false &&
            (candidate->state != "running" || candidate->watchdog_failed)) {
            return "Patroni will not promote " + name + ": it " + candidate->obstacle;
        }
    }
    if (change.now.leader() == nullptr || !is_immediate(change) ||
        patroni_accepts(change, candidate)) {
        return {};
    }
    return "Patroni will refuse it: " + advice::ineligible_reasons(change.now, candidate);
}

/// Only a doubt, because Patroni may reach more members than this host.
void check_eligibility(CheckedChange& change) {
    if (std::string reason = why_ineligible(change, named_candidate(change)); !reason.empty()) {
        change.doubt(Finding::Kind::ineligible_candidate, candidate_of(change.plan).value_or(""),
                     std::move(reason));
    }
}

void check_end_of_failsafe(CheckedChange& change) {
    const MemberHealth* next = next_leader(change);
    if (next == nullptr || !is_immediate(change)) {
        return;
    }
    if (const auto ended = advice::check_end_of_failsafe(change.now, *next); !ended) {
        change.doubt(Finding::Kind::ineligible_candidate, next->name, ended.error().message);
    }
}

/// Prefers the candidate of the failover.
void check_for_switchover(CheckedChange& change) {
    const ClusterStatus& now = change.now;
    if (now.leader() == nullptr || !advice::check_leader(now)) {
        return;
    }
    auto next = advice::choose_candidate(now, [&](const MemberHealth& member) {
        return member.name == candidate_of(change.plan) && accepts_switchover(member);
    });
    if (!next) {
        next = planned_candidate(now, accepts_switchover);
    }
    if (next) {
        change.warn(Finding::Kind::switchover_possible, next->name,
                    in_quotes(now.leader()->name) + " is running. A switchover to " +
                        in_quotes(next->name) + " is the safer way to replace it");
    }
}

/// Empty if the leader, or a member that may be the leader, is among those that were queried.
std::string why_leader_is_missing(const ClusterStatus& now) {
    if (now.lock_holder) {
        return find_by_own_name(now, *now.lock_holder) != nullptr
                   ? ""
                   : "the leader " + in_quotes(*now.lock_holder) +
                         " did not respond, or the source does not list it";
    }
    const bool has_only_replicas = std::ranges::all_of(now.members, [](const MemberHealth& one) {
        return advice::is_responding(one) && observe::is_replica(one.role);
    });
    return now.lock_source == FactSource::none && has_only_replicas
               ? "the source lists only replicas, and the leader lock was not read"
               : "";
}

/// A leader that was not queried may well be running, but `await_catch_up` cannot compare with it.
void check_unlisted_leader(CheckedChange& change) {
    const std::string reason = why_leader_is_missing(change.now);
    if (reason.empty()) {
        return;
    }
    const std::string holder = change.now.lock_holder.value_or("");
    const std::string problem =
        reason + ", so it is unknown whether the candidate has received all commits";
    if (accepts_candidate_behind(change.plan)) {
        change.doubt(Finding::Kind::old_primary, holder, problem).loses_data = true;
        return;
    }
    std::string remedy = ". Use the DCS as the source";
    if (change.now.lock_holder) {
        remedy += ". If the leader is down, wait until its lock expires";
    }
    remedy +=
        ". To accept the loss, use --anyway (accept.data_loss without requires_catch_up in C++, "
        "anyway in Python)";
    change.refuse(Finding::Kind::old_primary, holder, problem + remedy).loses_data = true;
}

void check_old_primaries(CheckedChange& change) {
    const ClusterStatus& now = change.now;
    if (std::string line = advice::starting_line(now); !line.empty()) {
        change.doubt(Finding::Kind::leader_starting, now.lock_holder.value_or(""), std::move(line));
    }
    const MemberHealth* holder = now.find(now.lock_holder.value_or(""));
    // The sessions of a server can outlast the beginning of its shutdown.
    const bool accepts_connections =
        now.has_problem(problem_kind::unfenced_leader) ||
        std::ranges::any_of(now.members,
                            [](const MemberHealth& member) {
                                return observe::notes_of(member).postgres_refuses_logins;
                            }) ||
        (holder != nullptr && holder->postgres_listens == true);
    for (std::string& line : advice::fencing_lines(now)) {
        change.doubt(Finding::Kind::old_primary, "", std::move(line)).loses_data =
            accepts_connections;
    }
    if (now.primaries_seen.size() > 1) {
        change
            .doubt(
                Finding::Kind::old_primary, "",
                "split brain: several members are running as primary: " +
                    escape_untrusted(joined(now.primaries_seen)) +
                    ". A failover does not stop a primary without the leader lock. Stop it first")
            .loses_data = true;
    }
}

/// Beside a running leader, `await_catch_up` decides instead.
void check_candidate_lag(CheckedChange& change) {
    const MemberHealth* candidate = named_candidate(change);
    // The source of a standby cluster keeps all commits.
    if (change.now.leader() != nullptr || candidate == nullptr ||
        change.plan.seen.standby_cluster) {
        return;
    }
    if (const MemberHealth* survivor = advice::survivor_ahead_of(change.now, *candidate)) {
        change
            .doubt(Finding::Kind::candidate_behind, candidate->name,
                   advice::avoidable_loss_text(*candidate, *survivor))
            .loses_data = true;
    } else if (candidate->lag_bytes > 0U) {
        change
            .doubt(Finding::Kind::candidate_behind, candidate->name,
                   in_quotes(candidate->name) + " " + advice::missing_wal_text(*candidate))
            .loses_data = true;
    }
}

/// Without a named candidate, Patroni may promote any eligible member: it compares only received
/// WAL positions.
void check_replay(CheckedChange& change) {
    const auto candidate = candidate_of(change.plan);
    for (const MemberHealth& member : change.now.members) {
        const bool is_eligible =
            candidate ? member.name == *candidate : member.can_take_over == true;
        if (!is_eligible) {
            continue;
        }
        if (std::string pause = report::paused_promotion(member); !pause.empty()) {
            // Only a running leader has something to lose.
            const bool stops_writes = is_immediate(change) && change.now.leader() != nullptr;
            change.add(Finding::Kind::ineligible_candidate,
                       stops_writes ? Finding::Severity::refusal : Finding::Severity::doubt,
                       member.name, std::move(pause));
        } else if (member.replays_late()) {
            change.warn(Finding::Kind::replay_lag, member.name, advice::late_replay_line(member));
        }
    }
}

/// Patroni starts a change by the clock of the member that carries it out.
void check_clock(CheckedChange& change, const MemberHealth* member, const std::string& what) {
    const auto lag = member != nullptr ? observe::notes_of(*member).clock_lag : std::nullopt;
    if (!lag || lag->count() == 0) {
        return;
    }
    const bool is_behind = lag->count() > 0;
    change.warn(Finding::Kind::clock_skew, member->name,
                "the clock of " + in_quotes(member->name) + " is " +
                    duration_text(std::chrono::abs(*lag)) + (is_behind ? " behind" : " ahead of") +
                    " this host: the " + what + " will start that much " +
                    (is_behind ? "later" : "earlier, or Patroni refuses the time"));
}

}  // namespace

void check_switchover(CheckedChange& change) {
    check_dcs(change);
    check_running_leader(change);
    check_candidate_role(change);
    check_candidate_stream(change);
    check_eligibility(change);
    check_end_of_failsafe(change);
    check_timing(change);
}

void check_failover(CheckedChange& change) {
    check_dcs(change);
    check_candidate_role(change);
    check_eligibility(change);
    check_end_of_failsafe(change);
    check_timing(change);
    check_for_switchover(change);
    check_unlisted_leader(change);
    check_old_primaries(change);
    check_candidate_lag(change);
}

void check_timing(CheckedChange& change) {
    if (codec::changes_leader(change.plan)) {
        check_replay(change);
        if (!is_immediate(change) || change.is_announced) {
            check_clock(change, change.now.leader(), "switchover");
        }
    }
    const auto* restart = std::get_if<RestartMembers>(&change.plan.action);
    if (restart != nullptr && (restart->how.schedule || change.is_announced)) {
        for (const PlannedRequest& request : change.plan.requests) {
            check_clock(change, change.now.find(request.member), "restart");
        }
    }
}

}  // namespace patroni::change_rules
