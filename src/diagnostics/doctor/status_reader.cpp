#include "doctor/status_reader.hpp"

#include "base/cluster_name.hpp"
#include "base/proxy.hpp"
#include "base/start_thread.hpp"
#include "doctor/server_reader.hpp"
#include "entry_points/sql_check.hpp"
#include "observe/member_notes.hpp"
#include "postgres/server_login.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

namespace patroni::doctor {

bool has_several_clusters(const StatusReport& status) {
    std::set<std::string> scopes;
    for (const auto& cluster : status.clusters) {
        scopes.insert(ClusterName::parse(cluster.scope).scope);
    }
    return scopes.size() > 1;
}

bool is_direct(const StatusReport& status) {
    return std::ranges::none_of(status.clusters, [](const ClusterStatus& cluster) {
        return std::ranges::any_of(cluster.members, [](const MemberHealth& member) {
            return is_behind_proxy(member.discovered.api);
        });
    });
}

bool has_replica_in_doubt(const ClusterStatus& cluster) {
    return std::ranges::any_of(cluster.members, [](const MemberHealth& member) {
        return member.healthy && observe::notes_of(member).is_progress_in_doubt;
    });
}

StatusReport read_status(Client& client, std::chrono::milliseconds timeout) {
    StatusReport first = client.status(timeout);
    if (std::ranges::none_of(first.clusters, has_replica_in_doubt)) {
        return first;
    }
    try {
        StatusReport second = client.status(timeout);
        return second.is_remembered && !first.is_remembered ? first : second;
    } catch (const Failure&) {
        return first;
    }
}

StatusReport with_sql_check(StatusReport status, const Request& request) {
    SqlOptions options = request.options.client.sql;
    if (!options.is_enabled()) {
        if (!postgres::has_libpq_user(request.environment) || !is_direct(status) ||
            has_several_clusters(status)) {
            return status;
        }
        options.logs_in = true;
        options.timeout = request.options.timeout;
    }
    // Ctrl-C takes effect only after a waiting test write has been cancelled.
    std::optional<BlockedSignals> blocked;
    if (options.tests_writes) {
        blocked.emplace();
    }
    CallLoop loop(nullptr, {});
    SqlCheck check(loop, options, is_store(request.seeds.kind) ? "" : request.seeds.scope);
    return loop.block<StatusReport>(
        options.timeout, [&](std::chrono::milliseconds, Callback<void(Result<StatusReport>)> done) {
            check.start(std::move(status), std::move(done));
        });
}

}  // namespace patroni::doctor
