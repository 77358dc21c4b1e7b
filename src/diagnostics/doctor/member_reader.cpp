#include "doctor/member_reader.hpp"

#include "cluster_settings/member_tags.hpp"
#include "doctor/findings.hpp"
#include "doctor/host_logins.hpp"
#include "doctor/host_reader.hpp"
#include "doctor/leader_needs.hpp"
#include "doctor/server_reader.hpp"
#include "observe/member_notes.hpp"

#include <algorithm>

namespace patroni::doctor {
namespace {

/// Returns the leader and the best candidates. A cascading replica need not reach them.
std::vector<const MemberHealth*> future_upstreams(const ClusterStatus& status,
                                                  const MemberHealth& member) {
    constexpr std::size_t k_max_upstreams = 2;
    std::vector<const MemberHealth*> upstreams = status.successors();
    upstreams.insert(upstreams.begin(), status.leader());
    std::erase_if(upstreams, [&](const MemberHealth* one) {
        return one == nullptr || one->name == member.name || one->can_take_over == false ||
               !cluster_settings::replicates_from(member.tags).empty();
    });
    upstreams.resize(std::min(upstreams.size(), k_max_upstreams));
    return upstreams;
}

/// With another login than that of Patroni, a refusal would be no fact about the member.
bool can_log_in(const HostFacts& host) {
    return host.running() != nullptr && host.config.whole() != nullptr &&
           host.programs.whole() != nullptr;
}

/// A login that has failed from this host is no sign of an overloaded server.
bool is_healthy(const ClusterStatus& status) {
    return status.verdict == Verdict::ok ||
           (status.problems.size() == 1 && status.has_problem(problem_kind::sql_unread));
}

}  // namespace

void examine_host(HostShell& shell, const ClusterStatus& status, const MemberHealth& member,
                  const Value& dynamic, const std::optional<Read<LogText>>& pod_output,
                  HostFacts& host) {
    if (!read_host(shell, host)) {
        return;
    }
    read_logs(shell, dynamic, pod_output, host);
    host.start = check_start(shell, host);
    host.tls_files = read_tls_files(shell, host);
    const ClusterFacts known{.status = status, .hosts = {host}, .dynamic = dynamic};
    host.needed_files = read_needed_files(shell, host, host.dynamic_or_copy(dynamic));
    if (member.healthy) {
        host.api_errors = test_other_apis(shell, host, status);
    }
    if (!can_log_in(host)) {
        return;
    }
    if (member.observed_at && !observe::notes_of(member).is_postgres_hung) {
        host.own_refusal = test_own_login(shell, host);
    }
    if (host.refuses_patroni()) {
        return;
    }
    // These logins cost a server something, so an unhealthy cluster gets none.
    if (is_healthy(status)) {
        host.database_errors = test_databases(shell, host);
        host.refused_logins = test_logins(shell, host, future_upstreams(status, member),
                                          known.is_on(member.name, "use_pg_rewind") == true);
    }
}

std::optional<ServerFacts> read_server_on_host(HostShell& shell, const HostFacts& host, Depth depth,
                                               Deadline end) {
    if (!can_log_in(host)) {
        return std::nullopt;
    }
    return read_server(host.member, open_session(shell, host), depth, {host.postgres_log, end});
}

}  // namespace patroni::doctor
