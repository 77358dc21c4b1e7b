#include "change_rules/checks.hpp"

#include "advice/cluster_state.hpp"
#include "base/text.hpp"
#include "change_rules/accepted_risks.hpp"
#include "change_rules/check_parts.hpp"
#include "cluster_settings/known_patroni.hpp"
#include "cluster_settings/member_tags.hpp"
#include "rest/command_outcome.hpp"

#include <algorithm>
#include <utility>

namespace patroni::change_rules {
namespace {

using advice::is_responding;

/// Calls `check` for each member that gets a request, even if the status does not have it.
void check_each_member(CheckedChange& change, void (*check)(CheckedChange&, const MemberHealth&)) {
    for (const PlannedRequest& request : change.plan.requests) {
        MemberHealth unknown;
        unknown.name = request.member;
        const MemberHealth* member = change.now.find(request.member);
        check(change, member != nullptr ? *member : unknown);
    }
}

void refuse_second_primary(CheckedChange& change, const MemberHealth& member) {
    change
        .refuse(Finding::Kind::second_primary, member.name,
                in_quotes(member.name) +
                    " was the primary, and would start as a second primary while the cluster is "
                    "paused. After a resume, Patroni makes it a replica")
        .command = "resume";
}

void check_member(CheckedChange& change, const MemberHealth& member) {
    if (!is_responding(member)) {
        change.doubt(Finding::Kind::not_responding, member.name,
                     in_quotes(member.name) + " is not responding");
    } else if (advice::starts_as_second_primary(change.now, member)) {
        refuse_second_primary(change, member);
    }
}

void check_reinitialized_member(CheckedChange& change, const MemberHealth& member) {
    const std::string name = in_quotes(member.name);
    const MemberHealth* leader = change.now.leader();
    if (!is_responding(member)) {
        change.refuse(Finding::Kind::not_responding, member.name,
                      name +
                          " is not responding, and could delete its data at any later time. Start "
                          "or stop its Patroni first");
    } else if (member.role == Role::primary) {
        const char* role =
            member.state == "running" ? " is running as primary" : " was the primary";
        change
            .doubt(Finding::Kind::was_primary, member.name,
                   name + role + ", and writes that only it has are lost")
            .loses_data = true;
    } else if (leader != nullptr && leader->timeline && member.timeline > leader->timeline) {
        change
            .doubt(Finding::Kind::newer_timeline, member.name,
                   name + " is on timeline " + std::to_string(*member.timeline) +
                       ", but the leader is on " + std::to_string(*leader->timeline) +
                       ". It may have commits that the leader lost. Save its data first")
            .loses_data = true;
    } else if (advice::starts_as_second_primary(change.now, member)) {
        refuse_second_primary(change, member);
    } else if (member.has_reason(problem_kind::not_streaming)) {
        change.warn(Finding::Kind::not_streaming, member.name,
                    name +
                        " is not streaming. If the cause is a wrong password or pg_hba.conf, the "
                        "copy fails as well, after its data was deleted. Check its PostgreSQL log "
                        "first");
    }
    if (cluster_settings::may_be_delayed(member.tags)) {
        change
            .warn(Finding::Kind::risk, member.name,
                  name +
                      " has the tags of a delayed replica. Its delayed data would be lost, "
                      "because the new copy has the current data")
            .risk = "delayed_data";
    }
}

bool gets_request(const OperationPlan& plan, const std::string& member) {
    return std::ranges::count(plan.requests, member, &PlannedRequest::member) > 0;
}

void check_members(CheckedChange& change) {
    check_each_member(change, check_member);
}

void check_reinit(CheckedChange& change) {
    check_each_member(change, check_reinitialized_member);
    if (std::ranges::none_of(change.now.members, [&](const MemberHealth& member) {
            return member.can_take_over == true && !gets_request(change.plan, member.name);
        })) {
        change.warn(Finding::Kind::no_candidate, "",
                    "there is no failover candidate until it is rebuilt");
    }
}

/// During a pause, another member can have been promoted by hand while its Patroni was stopped.
void check_start_of_primary(CheckedChange& change, const MemberHealth& member) {
    if (change.now.leader() != nullptr || !advice::starts_as_primary(change.now, member)) {
        return;
    }
    const std::string effect = in_quotes(member.name) + " would then start as a second primary. ";
    for (const MemberHealth& other : change.now.members) {
        if (is_responding(other) || other.postgres_listens == false || other.name == member.name) {
            continue;
        }
        const std::string cause = in_quotes(other.name) +
                                  " is not responding, and may have been promoted during the "
                                  "pause. ";
        if (other.postgres_listens == true) {
            change.refuse(Finding::Kind::second_primary, other.name,
                          cause + effect + "Start its Patroni first, or stop its PostgreSQL");
        } else {
            change.doubt(Finding::Kind::second_primary, other.name,
                         cause + effect + "Make sure that it is not running as a primary");
        }
    }
}

void check_restart(CheckedChange& change) {
    check_members(change);
    check_each_member(change, check_start_of_primary);
    const MemberHealth* leader = change.now.leader();
    if (leader != nullptr && gets_request(change.plan, leader->name) &&
        !std::ranges::all_of(change.now.members, is_responding)) {
        change.doubt(Finding::Kind::downtime, leader->name,
                     "the leader shuts down only after its replicas have received all WAL. A hung "
                     "replica delays this by up to wal_sender_timeout, and the cluster accepts no "
                     "writes meanwhile");
    }
    check_timing(change);
}

void check_promotion_after_resume(CheckedChange& change) {
    if (const MemberHealth* next = change.now.heir()) {
        change.warn(Finding::Kind::new_leader, next->name,
                    "the cluster has no leader. After the resume, Patroni promotes a failover "
                    "candidate, probably " +
                        in_quotes(next->name));
    } else {
        change.warn(Finding::Kind::no_candidate, "",
                    "the cluster has no leader and no failover candidate, so it will still accept "
                    "no writes");
    }
}

void check_resume(CheckedChange& change) {
    const ClusterStatus& now = change.now;
    for (const std::string& member : now.primaries_seen) {
        if (now.primaries_seen.size() > 1 && member != now.lock_holder) {
            change
                .doubt(Finding::Kind::was_primary, member,
                       in_quotes(member) +
                           " is running as primary without the leader lock. Patroni will make it "
                           "a replica, and writes that only it has are lost. Save them first")
                .loses_data = true;
        }
    }
    if (now.leader() != nullptr) {
        return;
    }
    if (now.primaries_seen.empty()) {
        check_promotion_after_resume(change);
    }
    for (const MemberHealth& member : now.members) {
        if (member.postgres_listens == true && !is_responding(member)) {
            change
                .doubt(Finding::Kind::old_primary, member.name,
                       in_quotes(member.name) +
                           " may still accept writes while its Patroni is stopped. Patroni will "
                           "promote another member, and these writes are lost. Start its Patroni "
                           "first")
                .loses_data = now.lock_holder != member.name;  // Its Patroni may still be running.
        }
    }
}

/// Pods keep the keys of stopped members, so only a response shows that the cluster is running.
void check_removal(CheckedChange& change) {
    const auto member = std::ranges::find_if(change.now.members, is_responding);
    if (member != change.now.members.end()) {
        change
            .refuse(Finding::Kind::cluster_running, member->name,
                    "the cluster is running: " + in_quotes(member->name) +
                        " responds. Stop Patroni on its members first, or delete the keys anyway")
            .command = "remove --anyway";
    }
}

void warn_of_unknown_patroni(const ClusterStatus& now, std::vector<Finding>& findings) {
    const auto member = std::ranges::find_if(now.members, [](const MemberHealth& one) {
        return cluster_settings::is_newer_than_known(one.patroni_version);
    });
    if (member != now.members.end()) {
        findings.push_back({.kind = Finding::Kind::not_checked,
                            .message = "Patroni " + shown_word(member->patroni_version) +
                                       " is newer than the versions that these checks know, so "
                                       "they can miss a risk. Update libpatroni"});
    }
}

using Check = void (*)(CheckedChange&);

/// Selects the check for an action; nullptr: it has none.
struct CheckFor {
    const OperationPlan& plan;

    Check operator()(const Switchover&) const { return check_switchover; }
    Check operator()(const Failover&) const { return check_failover; }
    Check operator()(const RestartMembers&) const { return check_restart; }
    Check operator()(const ReinitializeMembers&) const { return check_reinit; }
    Check operator()(const ReloadMembers&) const { return check_members; }
    Check operator()(const CancelRestarts&) const { return check_members; }
    Check operator()(const SetPause& action) const { return action.on ? nullptr : check_resume; }
    Check operator()(const RemoveCluster&) const {
        return plan.accept.failed_checks || plan.seen.members.empty() ? nullptr : check_removal;
    }
    template <class Other>
    Check operator()(const Other&) const {
        return nullptr;
    }
};

Check check_for(const OperationPlan& plan) {
    return plan.refusal ? nullptr : std::visit(CheckFor{plan}, plan.action);
}

}  // namespace

bool needs_checks(const OperationPlan& plan) {
    return check_for(plan) != nullptr;
}

std::vector<Finding> check_responding_members(const OperationPlan& plan, const ClusterStatus& now) {
    CheckedChange change{plan, now};
    check_removal(change);
    return std::move(change.findings);
}

std::vector<Finding> check_change(const OperationPlan& plan, const ClusterStatus& now,
                                  bool is_announced) {
    CheckedChange change{plan, now, is_announced};
    if (const Check check = check_for(plan)) {
        warn_of_unknown_patroni(now, change.findings);
        check(change);
    }
    std::vector<Finding> findings;
    for (Finding& finding : change.findings) {
        refuse_unless_accepted(finding, plan.accept);
        findings.push_back(std::move(finding));
        if (findings.back().severity == Finding::Severity::refusal) {
            break;
        }
    }
    return findings;
}

bool waits_for_stream(const std::vector<Finding>& findings, const ClusterStatus& now) {
    const Finding* refusal = find_refusal(findings);
    return refusal != nullptr && refusal->kind == Finding::Kind::not_streaming &&
           now.find(refusal->member)->can_take_over == true;
}

void add_findings(OperationPlan& plan, std::vector<Finding> findings) {
    for (Finding& finding : findings) {
        if (finding.severity == Finding::Severity::refusal) {
            // The requests stay, so that a report shows what was refused.
            plan.refusal = rest::rejected_outcome(Reason::check_failed, finding.message);
        } else if (finding.severity != Finding::Severity::note) {
            plan.warnings.push_back(finding.message);
        }
        plan.findings.push_back(std::move(finding));
    }
}

std::vector<Finding> timing_risks(const OperationPlan& plan, const ClusterStatus& now,
                                  bool is_announced) {
    CheckedChange change{plan, now, is_announced};
    check_timing(change);
    return std::move(change.findings);
}

std::vector<Finding> maintenance_risks(const ClusterStatus& now, bool has_dcs) {
    std::vector<Finding> risks;
    if (!has_dcs && std::ranges::count(now.members, Role::gone, &MemberHealth::role) == 0) {
        risks.push_back({.kind = Finding::Kind::not_checked,
                         .message = std::to_string(now.members.size()) +
                                    " members are known from the REST API, which does not list "
                                    "members whose Patroni is stopped"});
    }
    if (now.paused == true) {
        risks.push_back({.kind = Finding::Kind::paused,
                         .message = "the cluster is paused: there is no automatic failover, and "
                                    "Patroni does not start PostgreSQL after a reboot"});
    }
    warn_of_unknown_patroni(now, risks);
    return risks;
}

}  // namespace patroni::change_rules
