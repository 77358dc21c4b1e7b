#include "change_steps/citus_check.hpp"

#include "advice/candidate_choice.hpp"
#include "base/cluster_name.hpp"
#include "base/redirect.hpp"
#include "base/text.hpp"
#include "change_rules/plan.hpp"
#include "change_steps/findings.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "codec/leader_change.hpp"
#include "doctor/server_reader.hpp"
#include "postgres/row_reader.hpp"

#include <algorithm>

namespace patroni::change_steps {
namespace {

bool changes_worker(const OperationPlan& plan) {
    return codec::changes_leader(plan) && plan.group.value_or(0) > 0;
}

std::string coordinator_of(const OperationPlan& plan) {
    return ClusterName{plan.scope, 0}.text();
}

/// A timeout can be due to a firewall before this host.
bool may_be_running(const ClusterStatus& coordinator) {
    const MemberHealth* holder = coordinator.find(coordinator.lock_holder.value_or(""));
    return holder != nullptr && holder->error && holder->error->kind != ErrorKind::connect_refused;
}

postgres::QueryAnswer query_once(const HostPort& server, const std::string& database,
                                 const ServerLogin& login, const std::string& statement) {
    auto connection =
        login.connect(server, {{"dbname", database}, {"options", doctor::k_session_options}},
                      std::chrono::seconds(2));
    if (!connection) {
        return {postgres::QueryFailure{"", connection.error().message}, {}};
    }
    if (!connection->is_open()) {
        return {connection->failure(), {}};
    }
    return connection->query(statement);
}

/// Returns "HOST:PORT" of the worker's primary; nullopt if it was not read. Only the files of the
/// members name the database of Citus, so it is searched.
std::optional<std::string> read_worker_address(const ClusterStatus& coordinator, int group,
                                               const ServerLogin& login) {
    const MemberHealth* primary = coordinator.find(coordinator.lock_holder.value_or(""));
    if (primary == nullptr || !primary->postgres) {
        return std::nullopt;
    }
    const auto databases = query_once(*primary->postgres, "postgres", login,
                                      "SELECT datname FROM pg_database WHERE datallowconn AND NOT "
                                      "datistemplate ORDER BY oid LIMIT 10");
    for (const auto& database : databases.result.rows) {
        const auto nodes =
            query_once(*primary->postgres, postgres::text_of(database.at(0)), login,
                       "SELECT nodename || ':' || nodeport FROM pg_dist_node WHERE noderole = "
                       "'primary' AND groupid = " +
                           std::to_string(group));
        if (!nodes.result.rows.empty()) {
            return postgres::text_of(nodes.result.rows.front().at(0));
        }
    }
    return std::nullopt;
}

}  // namespace

std::vector<Finding> check_coordinator(Session& session, const OperationPlan& plan) {
    if (plan.refusal || !changes_worker(plan)) {
        return {};
    }
    const auto coordinator = session.status(coordinator_of(plan));
    if (!coordinator) {
        return {
            make_warning(Finding::Kind::not_checked, "",
                         "the Citus coordinator was not checked: " + to_line(coordinator.error()))};
    }
    const auto leader = advice::check_leader(*coordinator);
    if (leader) {
        return {};
    }
    Finding finding =
        make_refusal(Finding::Kind::unhealthy, "",
                     "writes to this worker fail until the Patroni of the Citus coordinator tells "
                     "Citus its new primary. Repair " +
                         in_quotes(coordinator->scope) + " first: " + leader.error().message);
    const bool is_failover = std::holds_alternative<Failover>(plan.action);
    if (is_failover || session.loop().options().accept.failed_checks ||
        may_be_running(*coordinator)) {
        finding.severity = Finding::Severity::doubt;
    }
    return {std::move(finding)};
}

void check_worker_address(Session& session, ChangeReport& report) {
    const OperationPlan& plan = report.plan;
    const PublishedMember* primary = plan.seen.find(report.outcome->new_leader.value_or(""));
    if (!changes_worker(plan) || !session.login(plan.scope).is_possible() || primary == nullptr) {
        return;
    }
    const auto postgres = published_postgres(primary->api, primary->postgres);
    if (!postgres) {
        return;
    }
    const std::string wanted = postgres->host + ":" + std::to_string(postgres->port);
    std::optional<std::string> address;
    const auto outdated = [&](const ClusterStatus& coordinator) -> std::optional<std::string> {
        address = read_worker_address(coordinator, *plan.group, session.login(plan.scope));
        if (!address || equals_ignoring_case(*address, wanted)) {
            return std::nullopt;
        }
        return "pg_dist_node has the old primary";
    };
    // If the worker's message is lost, the coordinator notices the change in its next HA loop.
    const auto waited =
        session.settle(coordinator_of(plan), outdated,
                       k_reconnect_time + cluster_settings::loop_wait(plan.seen.config));
    if (address && !equals_ignoring_case(*address, wanted)) {
        report.problem = make_warning(
            Finding::Kind::unhealthy, "",
            "the leader has changed, but pg_dist_node on the Citus coordinator still has " +
                shown_word(*address) + ", so writes to this worker fail. Check the Patroni of " +
                in_quotes(coordinator_of(plan)));
    } else if (!address || !waited) {
        report.warnings.push_back(make_warning(
            Finding::Kind::not_checked, "",
            "pg_dist_node on the Citus coordinator could not be read. Check that it has " +
                shown_word(wanted)));
    }
}

}  // namespace patroni::change_steps
