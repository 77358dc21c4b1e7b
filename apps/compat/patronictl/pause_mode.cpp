// `pause` and `resume` set the maintenance mode, in which Patroni neither fails over nor starts
// PostgreSQL.
#include "base/text.hpp"
#include "cluster_settings/setting_value.hpp"
#include "patronictl/members.hpp"
#include "patronictl/patronictl_api.hpp"
#include "patronictl/patronictl_commands.hpp"
#include "python/python_text.hpp"

#include <algorithm>
#include <array>
#include <map>

namespace patronictl {
namespace {

using patroni::Value;

/// Member names and the earlier revisions of their member keys.
using Awaited = std::map<std::string, std::uint64_t>;

/// Members omit `pause` while it is off. Python compares the values, and there true equals 1.
bool has_mode(const DcsMember& member, bool on) {
    const Value* value = member.data.find("pause");
    if (value == nullptr) {
        return !on;
    }
    if (const bool* flag = value->if_bool()) {
        return *flag == on;
    }
    const std::int64_t* number = value->if_int();
    return number != nullptr && *number == (on ? 1 : 0);
}

/// Patroni's `loop_wait`, in seconds and as text for the message.
std::pair<double, std::string> loop_wait(const DcsCluster& cluster) {
    const Value* value = cluster.config.find("loop_wait");
    if (!patroni::cluster_settings::is_set(value)) {
        return {10, "10"};
    }
    const auto number =
        value->if_string() ? std::nullopt : python::parse_float(python::str(*value));
    if (!number) {
        throw Fail("loop_wait of the cluster is no number");
    }
    return {*number, python::str(*value)};
}

/// Waits until all members have applied the mode. Returns a message with the members that have not,
/// or an empty string. Each member reads the new configuration in its next HA loop, so slightly
/// more than one loop is enough.
std::string wait_for(Session& session, const std::string& name, std::optional<int> group,
                     const DcsCluster& before, bool on) {
    const auto [seconds, text] = loop_wait(before);
    Awaited awaited;
    for (const DcsMember& member : before.members) {
        if (!member.api_url().empty()) {
            awaited.emplace(member.name, member.revision);
        }
    }
    const auto& streams = session.streams();
    const auto end = streams.now() + std::chrono::duration<double>(seconds + 1);
    // The REST API shows the mode of the cluster, not whether each member has applied it.
    while (!session.has_store() && streams.now() < end) {
        streams.sleep(std::chrono::seconds(1));
    }
    DcsCluster now;
    do {
        now = session.read_cluster(name, group);
        if (std::ranges::all_of(now.members, [&](const DcsMember& member) {
                return !awaited.contains(member.name) || has_mode(member, on);
            })) {
            return {};
        }
        streams.sleep(std::chrono::seconds(1));
    } while (streams.now() < end);
    std::string late;
    for (const DcsMember& member : now.members) {
        const auto old = awaited.find(member.name);
        // A member whose key has not changed since is probably down, and is not listed.
        if (old != awaited.end() && !has_mode(member, on) && old->second != member.revision) {
            late += (late.empty() ? "" : ", ") + member.name;
        }
    }
    return late.empty()
               ? late
               : late + " members didn't recognized pause state after " + text + " seconds";
}

int set_pause(Session& session, const Parsed& parsed, bool on) {
    const std::string name = session.scope(parsed);
    const auto group = session.group_or_configured(parsed);
    const auto cluster = session.read_cluster(name, group);
    cluster.readable_config();  // Throws if it is invalid: then the mode is unknown.
    if (cluster.paused() == on) {
        throw Fail(on ? "Cluster is already paused" : "Cluster is not paused");
    }
    const std::string verb = on ? "pause" : "resume";
    // A null removes the setting. The default is off.
    const Value body = Value::object({{"pause", on ? Value(true) : Value()}});
    MemberApi api(session);
    for (const DcsMember* member : leader_first(cluster)) {
        const auto answer = api.try_to_ask(*member, "PATCH", "config", &body);
        if (!answer) {
            session.warn(to_line(answer.error()));
            session.warn("Member " + patroni::escape_untrusted(member->name) +
                         " is not accessible");
            continue;
        }
        if (answer->status != 200) {
            session.echo("Failed: " + verb + " cluster management status code=" +
                         std::to_string(answer->status) + ", (" + answer->body + ")");
            return 0;
        }
        std::string late;
        if (parsed.flag("wait")) {
            session.echo("'" + verb +
                         "' request sent, waiting until it is recognized by all nodes");
            late = wait_for(session, name, group, cluster, on);
        }
        session.echo(late.empty() ? "Success: cluster management is " +
                                        std::string(on ? "paused" : "resumed")
                                  : late);
        return 0;
    }
    throw Fail("Can not find accessible cluster member");
}

int run_pause(Session& session, const Parsed& parsed) {
    return set_pause(session, parsed, true);
}

int run_resume(Session& session, const Parsed& parsed) {
    return set_pause(session, parsed, false);
}

constexpr std::array k_pause_options{
    shared::group,
    OptionSpec{"wait", "--wait", OptionKind::flag, "Wait until all members know of it"},
};
constexpr std::array k_pause_arguments{shared::optional_cluster};

}  // namespace

const CommandSpec k_pause{
    {"pause", "Switch the automatic failover off", k_pause_arguments, k_pause_options}, &run_pause};

const CommandSpec k_resume{
    {"resume", "Switch the automatic failover on again", k_pause_arguments, k_pause_options},
    &run_resume};

}  // namespace patronictl
