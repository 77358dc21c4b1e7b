#include "doctor/cluster_reader.hpp"

#include "base/proxy.hpp"
#include "base/start_task.hpp"
#include "doctor/findings.hpp"
#include "doctor/host_logins.hpp"
#include "doctor/host_reader.hpp"
#include "doctor/host_route.hpp"
#include "doctor/server_reader.hpp"
#include "settings/member_tags.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <future>
#include <iterator>
#include <utility>

namespace patroni::doctor {
namespace {

constexpr std::chrono::milliseconds k_server_limit{2500};
/// A host that does not respond takes all the time, but its PostgreSQL may respond.
constexpr std::chrono::milliseconds k_min_server_limit{300};

struct MemberFacts {
    std::optional<HostFacts> host = {};
    std::optional<ServerFacts> server = {};
};

/// Returns the leader and the best candidates. A cascading replica need not reach them.
std::vector<const MemberHealth*> future_upstreams(const ClusterStatus& status,
                                                  const MemberHealth& member) {
    constexpr std::size_t k_max_upstreams = 2;
    std::vector<const MemberHealth*> upstreams = status.successors();
    upstreams.insert(upstreams.begin(), status.leader());
    std::erase_if(upstreams, [&](const MemberHealth* one) {
        return one == nullptr || one->name == member.name || one->can_take_over == false ||
               !settings::replicates_from(member.tags).empty();
    });
    upstreams.resize(std::min(upstreams.size(), k_max_upstreams));
    return upstreams;
}

/// An admin host can have a copy of the file of a member.
bool may_be_copy(const HostFacts& host, const MemberHealth& member) {
    const auto& api = member.discovered.api;
    return host.is_local && host.is_readable && host.config.pid.empty() &&
           host.data_version.empty() && api && host.config.api_address() == api->address;
}

class ClusterReader {
public:
    ClusterReader(const ClusterStatus& status, const Cluster& published, const Request& request,
                  Deadline end)
        : status_(status), published_(published), request_(request), end_(end) {
        if (request.configured) {
            own_ = {request.configured->configuration};
        }
        if (has_libpq_user(request.environment)) {
            login_.emplace();  // libpq reads the variables.
        } else if (auto login = configured_login(own_, "superuser"); !login.empty()) {
            login_ = std::move(login);
        }
    }

    ClusterFacts read() const {
        std::vector<std::future<MemberFacts>> tasks;
        for (const MemberHealth& member : members_with_own(status_, request_)) {
            Route route = route_to(request_, status_.scope, member);
            if (route && *route && !(*route)->is_local && tasks.size() >= k_max_hosts) {
                route = Error{.kind = ErrorKind::unreachable, .message = "only 32 hosts are read"};
            }
            tasks.push_back(
                start_task(&ClusterReader::read_member, this, member, std::move(route)));
        }
        ClusterFacts cluster{
            .status = status_, .source = request_.source, .dynamic = published_.config};
        for (auto& task : tasks) {
            MemberFacts facts = task.get();
            if (facts.host) {
                cluster.hosts.push_back(*std::move(facts.host));
            }
            if (facts.server) {
                cluster.servers.push_back(*std::move(facts.server));
            }
        }
        if (cluster.dynamic.is_null() && cluster.leader() != nullptr) {
            cluster.dynamic = cluster.leader()->dynamic;
        }
        return cluster;
    }

    bool has_login() const { return login_.has_value(); }
    std::string password() const {
        const std::string configured = login_ ? password_in(*login_) : "";
        return configured.empty() ? request_.environment.set("PGPASSWORD").value_or("")
                                  : configured;
    }

private:
    using Route = std::optional<Result<HostRoute>>;

    MemberFacts read_member(const MemberHealth& member, const Route& route) const {
        MemberFacts facts;
        if (route) {
            facts.host = HostFacts{.member = member.name};
            if (*route) {
                read_through_host(member, **route, facts);
            } else {
                facts.host->failure = route->error();
            }
        }
        if (facts.host && may_be_copy(*facts.host, member)) {
            if (const Route remote = remote_route(request_, member, status_.scope);
                remote || member.observed_at) {
                return read_member(member, remote);
            }
        }
        if (login_ && member.postgres && !is_behind_proxy(member.discovered.api) &&
            (!facts.server || facts.server->failure)) {
            ServerFacts server = read_with_libpq(member, facts.host.value_or(HostFacts()));
            if (!facts.server || !server.failure) {
                facts.server = std::move(server);
            }
        }
        return facts;
    }

    ServerFacts read_with_libpq(MemberHealth member, const HostFacts& host) const {
        if (std::string socket = socket_directory(host);
            host.is_local && !socket.empty() && !has_libpq_user(request_.environment)) {
            member.postgres->host = std::move(socket);
        }
        const auto left =
            std::chrono::ceil<std::chrono::milliseconds>(end_ - std::chrono::steady_clock::now());
        return read_server(member, *login_, request_.environment,
                           std::clamp(left, k_min_server_limit, k_server_limit));
    }

    void read_through_host(const MemberHealth& member, const HostRoute& route,
                           MemberFacts& facts) const {
        HostFacts& host = *facts.host;
        host.is_local = route.is_local;
        host.is_pod = !route.logs.empty();
        std::string output = host.is_pod ? read_output(member, route) : "";
        const auto opened = open_shell(route, member, end_);
        if (!opened) {
            host.failure = opened.error();
            host.logs = logs_in_output(output);
            return;
        }
        HostShell& shell = **opened;
        auto config = route.is_local ? local_member_config(shell, own_.configuration)
                                     : find_member_config(shell, status_.scope, member);
        if (config) {
            host.config = *std::move(config);
            read_files(shell, member, std::move(output), host);
        } else if (shell.is_open()) {
            host.failure = config.error();
        }
        host.is_interrupted = !shell.is_open();
        // The superuser of patroni.yml may be admitted only where Patroni connects.
        if (!host.postmaster || host.is_interrupted ||
            (route.is_local && has_libpq_user(request_.environment))) {
            return;
        }
        facts.server = read_server(member.name, open_session(shell, host));
    }

    /// A lost node does not respond.
    std::string read_output(const MemberHealth& member, const HostRoute& route) const {
        if (status_.verdict == Verdict::ok || !member.pod->is_running.has_value()) {
            return {};
        }
        const bool has_crashed = !member.healthy && !member.pod->last_end.empty();
        return (has_crashed ? read_pod_log(route, true, end_) : "") +
               read_pod_log(route, false, end_);
    }

    void read_files(HostShell& shell, const MemberHealth& member, std::string output,
                    HostFacts& host) const {
        read_host(shell, host);
        if (host.data_directory.empty()) {
            return;
        }
        read_logs(shell, published_.config, std::move(output), host);
        host.start = check_start(shell, host);
        if (host.postmaster && member.observed_at && member.state != "running") {
            host.own_refusal = test_own_login(shell, host);
        }
        // These logins cost a server something, so an unhealthy cluster gets none.
        if (status_.verdict == Verdict::ok && host.postmaster) {
            const ClusterFacts known{
                .status = status_,
                .hosts = {host},
                .dynamic = published_.config.is_null() ? host.dynamic : published_.config};
            host.database_errors = test_databases(shell, host);
            host.refused_logins = test_logins(shell, host, future_upstreams(status_, member),
                                              known.is_on(member.name, "use_pg_rewind"));
        }
    }

    const ClusterStatus& status_;
    const Cluster& published_;
    const Request& request_;
    Deadline end_;
    MemberConfig own_;
    std::optional<postgres::Parameters> login_;  ///< For libpq.
};

/// Returns the name of the member of this cluster on this host; empty if there is none.
std::string own_name(const Request& request, const std::string& scope) {
    return own_scope(request) == scope
               ? MemberConfig{request.configured->configuration}.text("name")
               : "";
}

std::vector<Finding> findings_of(const ClusterFacts& cluster) {
    constexpr std::array k_groups = {&pod_findings,         &startup_findings, &patroni_findings,
                                     &replication_findings, &replay_findings,  &client_findings,
                                     &capacity_findings,    &setting_findings, &risk_findings};
    std::vector<Finding> findings;
    for (const auto group : k_groups) {
        std::ranges::move(group(cluster), std::back_inserter(findings));
    }
    // The highest severity first. Causes stand before the problems that they may have caused.
    std::ranges::stable_sort(findings, std::greater(), &Finding::severity);
    add_status_findings(cluster, findings);
    for (Finding& finding : findings) {
        finding.scope = cluster.status.scope;
        adapt_to_pod(cluster, finding);
    }
    return findings;
}

}  // namespace

ClusterResult read_cluster(const ClusterStatus& status, const Cluster& published,
                           const Request& request, Deadline end) {
    const ClusterReader reader(status, published, request, end);
    const ClusterFacts cluster = reader.read();
    ClusterResult result{findings_of(cluster), unexamined_parts(cluster, reader.password())};
    const bool has_pods = std::ranges::any_of(cluster.hosts, &HostFacts::is_pod);
    if (!reader.has_login() && cluster.servers.empty() && !status.members.empty() && !has_pods) {
        result.unexamined.push_back(
            {.scope = status.scope,
             .member = {},
             .reason = "PostgreSQL itself, because there are no credentials",
             .remedy =
                 cluster.hosts.empty()
                     ? "Add --ssh, set PGUSER and PGPASSWORD, or pass Patroni's own file with -c"
                     : "Set PGUSER and PGPASSWORD"});
    }
    return result;
}

std::vector<MemberHealth> members_with_own(const ClusterStatus& status, const Request& request) {
    std::vector<MemberHealth> members = status.members;
    if (const std::string name = own_name(request, status.scope);
        !name.empty() && status.find(name) == nullptr) {
        members.emplace_back().name = name;
    }
    return members;
}

std::optional<Result<HostRoute>> route_to(const Request& request, const std::string& scope,
                                          const MemberHealth& member) {
    if (!member.name.empty() && member.name == own_name(request, scope)) {
        return local_route();
    }
    return remote_route(request, member, scope);
}

std::optional<std::string> own_scope(const Request& request) {
    const MemberConfig own =
        request.configured ? MemberConfig{request.configured->configuration} : MemberConfig();
    const bool is_member =
        !own.text("name").empty() && own.configuration.find("postgresql") != nullptr;
    return is_member ? std::optional(own.scope()) : std::nullopt;
}

}  // namespace patroni::doctor
