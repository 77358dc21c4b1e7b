#include "base/text.hpp"
#include "patronictl/member_answer.hpp"
#include "patronictl/members.hpp"
#include "patronictl/patronictl_commands.hpp"
#include "patronictl/write_under_way.hpp"

#include <array>

namespace patronictl {
namespace {

using patroni::StoreWrite;

/// Only the member itself has its scheduled restart, so each member gets a request.
void flush_restart(Session& session, const Parsed& parsed, const DcsCluster& cluster) {
    const auto members = select_members(session, cluster, selection_of(session, parsed, "flush"));
    MemberApi api(session);
    for (const DcsMember* member : members) {
        if (member->has("scheduled_restart")) {
            report(session, api.ask(*member, "DELETE", "restart"), member->name,
                   "flush scheduled restart");
        } else {
            session.echo("No scheduled restart for member " + member->name);
        }
    }
}

/// Fallback if no member responded. Only the key that was read is replaced, because there may be a
/// new request.
void flush_in_store(Session& session, const DcsCluster& cluster) {
    if (!session.has_store()) {
        throw Fail(
            "The switchover is still scheduled, because no member has removed it. Try again");
    }
    try {
        auto& store = session.store();
        const WriteUnderWay write;
        const auto outcome = store.write(
            StoreWrite::put_if(cluster.path + "failover", "{}", cluster.revision("failover")),
            session.store_timeout());
        if (outcome.kind != patroni::OutcomeKind::done) {
            session.warn("The scheduled switchover may be there still: " + to_line(outcome));
        }
    } catch (const patroni::Failure& failure) {
        session.warn("The scheduled switchover is there still: " + to_line(failure.error()));
    }
}

/// The switchover is in the DCS, so any member can remove it. A 404 means that it no longer exists.
void flush_switchover(Session& session, const DcsCluster& cluster, const std::string& name) {
    if (!cluster.failover.active() || !cluster.failover.scheduled_at) {
        return session.echo("No pending scheduled switchover");
    }
    MemberApi api(session);
    for (const DcsMember* member : leader_first(cluster)) {
        const auto answer = api.try_to_ask(*member, "DELETE", "switchover");
        if (!answer) {
            session.warn(to_line(answer.error()));
            session.warn("Member " + patroni::escape_untrusted(member->name) +
                         " is not accessible");
        } else if (answer->status == 200 || answer->status == 404) {
            return session.echo((answer->status == 200 ? "Success: " : "Failed: ") + answer->body);
        } else {
            session.echo("Failed: member=" + member->name + ", status_code=" +
                         std::to_string(answer->status) + ", (" + answer->body + ")");
        }
    }
    session.warn("Failing over to DCS");
    session.echo(session.timestamp() + " Could not find any accessible member of cluster " + name);
    flush_in_store(session, cluster);
}

int run_flush(Session& session, const Parsed& parsed) {
    const std::string name = session.scope(parsed);
    const auto cluster = session.read_cluster(name, Session::group(parsed));
    if (parsed.text("target") == "restart") {
        flush_restart(session, parsed, cluster);
    } else {
        flush_switchover(session, cluster, name);
    }
    return 0;
}

constexpr std::array k_flush_options{shared::group, shared::role, shared::force};
constexpr std::array k_flush_arguments{
    shared::cluster, shared::member_names,
    ArgumentSpec{"target", "{restart|switchover}", true, false, "restart,switchover"}};

}  // namespace

const CommandSpec k_flush{{"flush", "Cancel what is scheduled", k_flush_arguments, k_flush_options},
                          &run_flush};

}  // namespace patronictl
