#include "change_steps/wait.hpp"

#include "advice/cluster_state.hpp"
#include "base/text.hpp"
#include "change_rules/awaited_health.hpp"
#include "codec/member_names.hpp"
#include "observe/member_kind.hpp"
#include "observe/member_notes.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <string_view>
#include <utility>

namespace patroni::change_steps {
namespace {

/// Every member has read the latest configuration and applied it. A member has read it if its last
/// contact with the DCS was after the first status. Patroni applies nothing if it fails at a value.
class ConfigApplied {
public:
    ConfigApplied(Changer& changer, std::string name) : changer_(changer), name_(std::move(name)) {}

    std::optional<std::string> operator()(const ClusterStatus& cluster) {
        if (cluster.has_problem(problem_kind::cluster_unread) || advice::has_dcs_problem(cluster)) {
            return "the list of members is incomplete";
        }
        if (std::ranges::none_of(cluster.members, advice::is_responding)) {
            return "no member is responding";
        }
        std::vector<std::string> late;
        for (const MemberHealth& member : cluster.members) {
            if (const std::string why = why_not_applied(member, cluster); !why.empty()) {
                late.push_back(escape_untrusted(member.name) + why);
            }
        }
        return late.empty() ? ignored_reason() : std::optional(joined(late, ", "));
    }

private:
    std::string why_not_applied(const MemberHealth& member, const ClusterStatus& cluster) {
        if (member.role == Role::gone) {
            return "";
        }
        // PostgreSQL stays stopped while the cluster is paused. A member without data gets the
        // configuration with the data.
        if (!member.state.empty() && !observe::serves_queries(member.state) &&
            cluster.paused != true && member.role != Role::uninitialized) {
            return " is \"" + escape_untrusted(member.state) + '"';
        }
        // Members report this since Patroni 2.1.2.
        const bool has_read = !member.store_seen_at ||
                              seen_.try_emplace(member.name, *member.store_seen_at).first->second !=
                                  *member.store_seen_at;
        if (member.error) {
            return " is not responding";
        }
        if (member.pending_restart == true) {
            return " needs a restart";
        }
        return has_read ? "" : " has not read it yet";
    }

    /// Reads the configuration from the DCS, or from a member.
    std::optional<std::string> ignored_reason() {
        const auto plan = changer_.plan(name_, ChangeConfig{});
        if (!plan) {
            return "the configuration cannot be read: " + plan.error().message;
        }
        const auto& problems = plan->seen.problems;
        const auto ignored =
            std::ranges::find(problems, plan->seen.path + "config", &Problem::where);
        return ignored == problems.end() ? std::nullopt
                                         : std::optional(escape_untrusted(ignored->message));
    }

    Changer& changer_;
    std::string name_;
    std::map<std::string, WallTime> seen_;
};

/// The states that Patroni reports for PostgreSQL, and for its WAL receiver. Older versions
/// misspell "initializing", and add the reason of a failed restart in brackets.
constexpr std::array<std::string_view, 20> k_member_states{"running",
                                                           "streaming",
                                                           "in archive recovery",
                                                           "starting",
                                                           "stopping",
                                                           "stopped",
                                                           "restarting",
                                                           "crashed",
                                                           "waiting",
                                                           "creating replica",
                                                           "start failed",
                                                           "stop failed",
                                                           "restart failed",
                                                           "initdb failed",
                                                           "running custom bootstrap script",
                                                           "starting after custom bootstrap",
                                                           "custom bootstrap failed",
                                                           "initializing new cluster",
                                                           "initalizing new cluster",
                                                           "unknown"};

/// A misspelt state would otherwise fail only after the time limit.
Result<void> check_member_state(const WaitFor& task) {
    if (task.state != WaitFor::State::member_state) {
        if (task.member.empty() && task.member_state.empty()) {
            return {};
        }
        return Error{
            .kind = ErrorKind::config,
            .message = "this wait would ignore its member. Set WaitFor::state to member_state"};
    }
    if (task.member.empty()) {
        return Error{.kind = ErrorKind::config,
                     .message = "the wait for a state has no member. Name one"};
    }
    if (std::ranges::count(k_member_states, task.member_state) > 0 ||
        task.member_state.starts_with("restart failed (")) {
        return {};
    }
    return Error{.kind = ErrorKind::config,
                 .message = in_quotes(task.member_state) +
                            " is not a state of a member. Use one that Patroni reports, such as "
                            "running, streaming or stopped"};
}

/// Throws Failure (config) for a name that fits two members.
std::optional<std::string> missing_state(const ClusterStatus& cluster, const std::string& name,
                                         const std::string& state) {
    codec::check_unambiguous(cluster.members, name).value();
    const MemberHealth* member = cluster.find(name);
    if (member == nullptr) {
        return "there is no member " + escape_untrusted(name);
    }
    if (!advice::is_responding(*member)) {
        return escape_untrusted(name) + " is not responding";
    }
    if (state == "streaming" &&
        observe::notes_of(*member).receipt == observe::Movement::stands_still) {
        return escape_untrusted(name) + " receives no WAL";
    }
    if (member->state == state || member->replication_state == state) {
        return std::nullopt;
    }
    // The upstream can still list the connection of a member that has crashed.
    const observe::MemberKind kind = observe::kind_of(*member, cluster);
    if (state == "streaming" && kind.serves_queries && observe::is_stream(kind.wal_source)) {
        return std::nullopt;
    }
    return escape_untrusted(name) + " is \"" + escape_untrusted(member->state) + '"' +
           (member->replication_state
                ? ", and its replication \"" + escape_untrusted(*member->replication_state) + '"'
                : "");
}

std::optional<std::string> missing_health(const ClusterStatus& cluster, Session& session) {
    const StatusReport& report = session.reader().last_report();
    auto missing = change_rules::missing_health(cluster, report);
    // Such a program does not read the cache of patctl.
    if (missing && !session.options().load_known &&
        change_rules::may_have_removed_member(cluster, report)) {
        *missing += ". In C++, call Maintenance::forget_member";
    }
    return missing;
}

Missing condition_of_state(const WaitFor& task, Changer& changer, const std::string& cluster) {
    switch (task.state) {
        case WaitFor::State::healthy:
            return [&changer](const ClusterStatus& now) {
                return missing_health(now, changer.session());
            };
        case WaitFor::State::config_applied:
            changer.session().use_member_names();
            return ConfigApplied(changer, cluster);
        case WaitFor::State::member_state:
            return [&task](const ClusterStatus& now) {
                return missing_state(now, task.member, task.member_state);
            };
        case WaitFor::State::primary:
            break;
    }
    return change_rules::missing_primary;
}

Missing condition_of(const WaitFor& task, Changer& changer, const std::string& cluster) {
    return
        [&task, of_state = condition_of_state(task, changer, cluster)](const ClusterStatus& now) {
            if (auto missing = of_state(now)) {
                return missing;
            }
            return change_rules::missing_members(now, task.members);
        };
}

/// Returns the groups of a Citus cluster, the coordinator last. For a member, only its own.
std::vector<std::string> groups_to_await(Session& session, const WaitFor& task) {
    const auto clusters = session.requests().read_groups(session.loop().options().scope);
    std::vector<std::string> groups;
    if (!clusters) {
        return groups;
    }
    for (const Cluster& cluster : *clusters) {
        const bool is_meant =
            task.state != WaitFor::State::member_state || cluster.find(task.member) != nullptr;
        if (cluster.group && is_meant) {
            groups.insert(groups.begin(), cluster.scope);
        }
    }
    return groups;
}

}  // namespace

Result<ClusterStatus> wait_for(Changer& changer, const WaitFor& task) {
    if (auto checked = check_member_state(task); !checked) {
        return std::move(checked).error();
    }
    const std::string& cluster = changer.session().loop().options().scope;
    auto reached = changer.session().await(cluster, condition_of(task, changer, cluster));
    if (reached || reached.error().kind != ErrorKind::config || !changer.session().has_dcs()) {
        return reached;
    }
    // The name may be that of a Citus cluster. The result is the status of its coordinator.
    for (const std::string& group : groups_to_await(changer.session(), task)) {
        reached = changer.session().await(group, condition_of(task, changer, group));
        if (!reached) {
            break;
        }
    }
    return reached;
}

}  // namespace patroni::change_steps
