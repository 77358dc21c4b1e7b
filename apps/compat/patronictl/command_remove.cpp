#include "patronictl/member_table.hpp"
#include "patronictl/patronictl_commands.hpp"
#include "patronictl/prompts.hpp"
#include "patronictl/session.hpp"
#include "patronictl/write_under_way.hpp"

#include <array>
#include <optional>

namespace patronictl {
namespace {

constexpr std::string_view k_phrase = "Yes I am aware";

/// Three questions whose answers must be typed in full. No option skips them, because the removal
/// is permanent.
void ask(const Session& session, const DcsCluster& cluster, const std::string& name) {
    if (prompt(session.streams(), "Please confirm the cluster name to remove") != name) {
        throw Fail("Cluster names specified do not match");
    }
    const std::string phrase = "\"" + std::string(k_phrase) + "\"";
    if (prompt(session.streams(), "You are about to remove all information in DCS for " + name +
                                      ", please type: " + phrase) != k_phrase) {
        throw Fail("You did not exactly type " + phrase);
    }
    if (cluster.has_leader() &&
        prompt(session.streams(),
               "This cluster currently is healthy. Please specify the leader name to continue") !=
            cluster.leader->name) {
        throw Fail("You did not specify the current leader of the cluster");
    }
}

int run_remove(Session& session, const Parsed& parsed) {
    if (!session.has_store()) {
        throw Fail(
            "Patroni's REST API cannot remove a cluster. With Raft, use Patroni's own patronictl");
    }
    const std::string name = session.scope(parsed);
    const auto group = Session::group(parsed);
    auto cluster = session.read_cluster(name, group);
    // Also required if the configuration has no `citus` section. Each group has its own leader to
    // confirm, and without a group all of them would be removed.
    if (!group && (session.is_citus() || cluster.holds_groups())) {
        throw Fail("For Citus clusters the --group must me specified");
    }
    if (group == 0) {
        // The workers are part of the coordinator's cluster, so the table shows all groups.
        cluster = session.read_cluster(name, std::nullopt);
    }
    const std::string format = parsed.text("format").value_or("pretty");
    print_members(session, cluster, name, {.format = format});
    ask(session, cluster, name);
    if (cluster.keys.empty()) {
        return 0;  // There are no keys under this name; "batman/" is not "batman".
    }
    try {
        auto& store = session.store();
        const WriteUnderWay write;
        const auto outcome = store.remove_cluster(name, group, session.store_timeout());
        if (outcome.kind != patroni::OutcomeKind::done) {
            session.warn("The keys of " + name + " may not have been removed: " + to_line(outcome));
        }
    } catch (const patroni::Failure& failure) {
        session.warn("The keys of " + name + " were not removed: " + to_line(failure.error()));
    }
    return 0;
}

constexpr std::array k_remove_options{shared::group, shared::format};
constexpr std::array k_remove_arguments{shared::cluster};

}  // namespace

const CommandSpec k_remove{
    {"remove", "Remove all keys of a cluster from the store", k_remove_arguments, k_remove_options},
    &run_remove};

}  // namespace patronictl
