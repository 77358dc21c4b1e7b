// `switchover` and `failover`.
#include "base/text.hpp"
#include "cluster_settings/setting_value.hpp"
#include "patronictl/member_table.hpp"
#include "patronictl/patronictl_api.hpp"
#include "patronictl/patronictl_commands.hpp"
#include "patronictl/prompts.hpp"
#include "patronictl/schedule.hpp"
#include "python/python_text.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <vector>

namespace patronictl {
namespace {

using Kind = patroni::change_rules::LeaderRequest::Kind;

/// The command line. The program asks for missing parts.
struct LeaderChange {
    Kind kind = Kind::switchover;
    std::string cluster_name;
    std::optional<int> group;
    /// The current leader according to the user. Only for a switchover.
    std::optional<std::string> leader;
    std::optional<std::string> candidate;
    /// As typed. Only a switchover can be scheduled.
    std::optional<std::string> scheduled;
    bool force = false;
};

/// One run of `switchover` or `failover`. The questions come in patronictl's order, because scripts
/// pipe in the answers. Patroni itself checks whether a candidate is healthy and whether a time has
/// passed.
class LeaderChangeRun {
public:
    LeaderChangeRun(Session& session, LeaderChange wanted)
        : session_(session), wanted_(std::move(wanted)), action_(to_string(wanted_.kind)) {}

    int run() {
        cluster_ = session_.read_cluster(wanted_.cluster_name, wanted_.group);
        session_.echo("Current cluster topology");
        show_members();
        choose_group();
        leader_ = cluster_.has_leader() ? cluster_.leader->name : std::string();
        if (is_switchover()) {
            choose_leader();
        }
        choose_candidate();
        if (is_switchover()) {
            choose_time();
        }
        if (!wanted_.force) {
            confirm_it();
        }
        return execute();
    }

private:
    bool is_switchover() const { return wanted_.kind == Kind::switchover; }

    void show_members() const {
        print_members(session_, cluster_, wanted_.cluster_name, {.group = wanted_.group});
    }

    /// Each Citus group has its own leader, so a group is required.
    void choose_group() {
        if (!session_.is_citus() || wanted_.group) {
            return;
        }
        if (wanted_.force) {
            throw Fail("For Citus clusters the --group must me specified");
        }
        wanted_.group = prompt_integer(session_.streams(), "Citus group");
        cluster_ = session_.read_cluster(wanted_.cluster_name, wanted_.group);
    }

    /// The leader's name protects from a repeated command, which would switch back.
    void choose_leader() {
        if (leader_.empty()) {
            throw Fail("This cluster has no leader");
        }
        if (!wanted_.leader) {
            wanted_.leader =
                wanted_.force
                    ? leader_
                    : prompt(session_.streams(),
                             patroni::cluster_settings::is_standby_cluster(cluster_.config)
                                 ? "Standby Leader"
                                 : "Primary",
                             leader_);
        }
        if (*wanted_.leader != leader_) {
            throw Fail("Member " + *wanted_.leader + " is not the leader of cluster " +
                       wanted_.cluster_name);
        }
    }

    /// The failover candidates according to the DCS.
    std::vector<std::string> candidates() const {
        std::vector<std::string> names;
        for (const DcsMember& member : cluster_.members) {
            if (member.name != leader_ && !member.nofailover()) {
                names.push_back(member.name);
            }
        }
        std::ranges::sort(names);
        return names;
    }

    /// In a switchover Patroni can choose the candidate. A failover needs a name, because it also
    /// works without a healthy leader and may lose data.
    void choose_candidate() {
        const auto names = candidates();
        if (names.empty()) {
            throw Fail("No candidates found to " + action_ + " to");
        }
        if (!wanted_.candidate && !wanted_.force) {
            patroni::Value list = patroni::Value::array();
            for (const std::string& name : names) {
                list.push_back(name);
            }
            wanted_.candidate = prompt(session_.streams(), "Candidate " + python::str(list), "");
        }
        const std::string candidate = wanted_.candidate.value_or("");
        if (!is_switchover() && candidate.empty()) {
            throw Fail("Failover could be performed only to a specific candidate");
        }
        if (!candidate.empty() && std::ranges::count(names, candidate) == 0) {
            throw Fail(candidate == leader_
                           ? "Member " + candidate + " is already the leader of cluster " +
                                 wanted_.cluster_name
                           : "Member " + candidate + " does not exist in cluster " +
                                 wanted_.cluster_name + " or is tagged as nofailover");
        }
        if (!is_switchover() && !wanted_.force) {
            confirm_asynchronous(candidate);
        }
    }

    /// In synchronous mode only the synchronous standbys are known to have every transaction.
    /// Another member can be promoted, but only after a confirmation.
    void confirm_asynchronous(const std::string& candidate) const {
        const bool is_asked = patroni::cluster_settings::is_synchronous(cluster_.config) &&
                              cluster_.sync && !cluster_.sync->contains(candidate) &&
                              !patroni::equals_ignoring_case(cluster_.sync->leader, candidate);
        if (is_asked && !confirm(session_.streams(),
                                 "Are you sure you want to failover to the asynchronous node " +
                                     candidate + "?")) {
            throw Fail("Aborting " + action_);
        }
    }

    void choose_time() {
        const auto now = session_.streams().now();
        if (!wanted_.scheduled && !wanted_.force) {
            wanted_.scheduled = prompt(
                session_.streams(),
                "When should the switchover take place (e.g. " + next_hour(now) + " ) ", "now");
        }
        schedule_ = parse_schedule(wanted_.scheduled.value_or(""));
        if (schedule_ && cluster_.paused()) {
            throw Fail("Can't schedule switchover in the paused state");
        }
    }

    void confirm_it() const {
        const std::string demoted =
            leader_.empty() ? std::string() : ", demoting current leader " + leader_;
        const std::string question =
            schedule_ ? "Are you sure you want to schedule switchover of cluster " +
                            wanted_.cluster_name + " at " + schedule_->iso + demoted + "?"
                      : "Are you sure you want to " + action_ + " cluster " + wanted_.cluster_name +
                            demoted + "?";
        if (!confirm(session_.streams(), question)) {
            throw Fail((schedule_ ? "Aborting scheduled " : "Aborting ") + action_);
        }
    }

    /// The member that receives the request: the leader, else the candidate.
    const DcsMember* told() const {
        return cluster_.leader ? &*cluster_.leader : cluster_.find(wanted_.candidate.value_or(""));
    }

    /// Sends the request and shows the response. A refusal is printed on standard output with exit
    /// code 0, because scripts expect this of patronictl.
    int execute() {
        patroni::change_rules::LeaderRequest request;
        request.kind = wanted_.kind;
        request.scope = wanted_.cluster_name;
        request.group = wanted_.group;
        if (!leader_.empty()) {
            request.leader = leader_;
        }
        // A request in the DCS may replace only the one that was there when the user decided.
        request.replaces = cluster_.revision("failover");
        request.candidate = wanted_.candidate;
        if (schedule_) {
            request.scheduled_at = schedule_->iso;
        }
        MemberApi api(session_);
        const auto result = api.change_leader(std::move(request), told());
        if (result.member_error) {
            return report_store(result);
        }
        if (result.http_status == 200 || result.http_status == 202) {
            // Printed first, because reading the DCS can fail.
            session_.echo(session_.timestamp() + " " + result.body);
            cluster_ = session_.read_cluster(wanted_.cluster_name, wanted_.group);
            show_members();
        } else {
            // Only Patroni 5.0 and later respond with that text.
            const bool is_unknown = patroni::contains(result.body, "status unknown after");
            session_.echo((is_switchover() ? "Switchover" : "Failover") +
                          std::string(is_unknown ? " result unknown" : " failed") +
                          ", details: " + std::to_string(result.http_status) + ", " + result.body);
        }
        return 0;
    }

    /// No member responded, so the request was written to the DCS or refused there. The table is
    /// the earlier one, because nothing has happened yet.
    int report_store(const patroni::change_rules::LeaderResult& result) const {
        session_.log("ERROR", to_line(*result.member_error));
        session_.warn("Failing over to DCS");
        session_.echo(session_.timestamp() + " Could not " + action_ +
                      " using Patroni api, falling back to DCS");
        if (!result.through_store) {
            session_.warn("The " + action_ + " was not written to the store: " + result.message);
        }
        show_members();
        return 0;
    }

    Session& session_;
    LeaderChange wanted_;
    std::string action_;
    DcsCluster cluster_;
    std::string leader_;  ///< Empty without a leader.
    std::optional<Schedule> schedule_;
};

/// Options that the command does not have count as not given.
template <Kind kind>
int run_leader_change(Session& session, const Parsed& parsed) {
    LeaderChange wanted;
    wanted.kind = kind;
    wanted.cluster_name = session.scope(parsed);
    wanted.group = Session::group(parsed);
    wanted.leader = parsed.text("leader");
    wanted.candidate = parsed.text("candidate");
    wanted.scheduled = parsed.text("scheduled");
    wanted.force = parsed.flag("force");
    return LeaderChangeRun(session, std::move(wanted)).run();
}

constexpr OptionSpec k_candidate{"candidate", "--candidate", OptionKind::text, "Who is to lead"};
constexpr std::array k_failover_options{shared::group, k_candidate, shared::force};
constexpr std::array k_switchover_options{
    shared::group,
    OptionSpec{"leader", "--leader,--primary", OptionKind::text, "Who leads now"},
    k_candidate,
    OptionSpec{"scheduled", "--scheduled", OptionKind::text,
               "Time of the switchover, such as 2030-01-01T10:00:00+02:00"},
    shared::force,
};
constexpr std::array k_leader_arguments{shared::optional_cluster};

}  // namespace

const CommandSpec k_failover{{"failover", "Make a replica the leader, with or without one",
                              k_leader_arguments, k_failover_options},
                             &run_leader_change<Kind::failover>};

const CommandSpec k_switchover{{"switchover", "Hand the lead over to another member",
                                k_leader_arguments, k_switchover_options},
                               &run_leader_change<Kind::switchover>};

}  // namespace patronictl
