#include "doctor/cluster_reader.hpp"

#include "base/cluster_name.hpp"
#include "base/own_name.hpp"
#include "base/proxy.hpp"
#include "base/text.hpp"
#include "client_config/configured_login.hpp"
#include "doctor/findings.hpp"
#include "doctor/host_logins.hpp"
#include "doctor/host_reader.hpp"
#include "doctor/host_route.hpp"
#include "doctor/member_reader.hpp"
#include "doctor/parallel_parts.hpp"
#include "doctor/server_reader.hpp"
#include "observe/published_addresses.hpp"
#include "postgres/server_login.hpp"

#include <algorithm>
#include <utility>

namespace patroni::doctor {
namespace {

constexpr std::chrono::milliseconds k_server_limit{2500};
/// A host that does not respond takes all the time, but its PostgreSQL may respond.
constexpr std::chrono::milliseconds k_min_server_limit{300};

/// Each of them needs a thread if all are hung.
constexpr std::size_t k_max_members = 200;

struct MemberFacts {
    std::optional<HostFacts> host = {};
    std::optional<ServerFacts> server = {};
    std::optional<HostFacts> host_with_copy = {};
};

/// An admin host can have a copy of the file of a member.
bool may_be_copy(const HostFacts& host, const MemberHealth& member) {
    const auto api = observe::published_api(member);
    const MemberConfig* config = host.config.whole();
    const DataDirectory* data = host.data.whole();
    if (!host.is_local || config == nullptr || !config->pid.empty()) {
        return false;
    }
    const bool lacks_data =
        config->data_directory().empty() || (data != nullptr && data->version.empty());
    return lacks_data && api && config->api_address() == api->address;
}

Gap gap_of_login(const Error& error, bool is_pod) {
    const std::string reason = escape_untrusted(error.message, 400);
    if (contains(error.message, "you must have a tty")) {
        return {reason, "Turn off requiretty for your account in sudoers"};
    }
    if (error.kind == ErrorKind::unauthorized && !is_pod) {
        return {reason,
                "Your account needs the right to run /bin/sh with sudo. A password for it needs a "
                "terminal. If you log in as root or postgres, omit --sudo"};
    }
    if (error.kind != ErrorKind::unreachable || contains(error.message, "No route to host")) {
        return {reason};
    }
    return {reason, is_pod
                        ? "Check that kubectl exec works"
                        : "The login must work without a prompt. If it is slow, raise --timeout"};
}

class ClusterReader {
public:
    ClusterReader(const ClusterStatus& status, Value dynamic, const Request& request, Deadline end)
        : status_(status), dynamic_(std::move(dynamic)), request_(request), end_(end) {
        ConfiguredLogin superuser;
        if (request.configured) {
            own_ = {request.configured->configuration};
            superuser = client_config::superuser_for(*request.configured, request.seeds);
        }
        const SqlOptions& sql = request.options.client.sql;
        postgres::ServerLogin login = postgres::choose_login(
            sql.is_enabled() ? sql : SqlOptions(), request.environment, superuser, status.scope);
        if (login.is_possible() || sql.is_enabled()) {
            login_ = std::move(login);
        }
    }

    ClusterFacts read() const {
        ClusterFacts cluster{.status = status_,
                             .source = request_.source,
                             .dynamic = dynamic_,
                             .has_libpq_user = postgres::has_libpq_user(request_.environment)};
        for (MemberFacts& facts : read_members()) {
            if (facts.host) {
                cluster.hosts.push_back(*std::move(facts.host));
            }
            if (facts.host_with_copy) {
                cluster.host_with_copy = std::move(facts.host_with_copy);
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
        const std::string configured = login_ ? postgres::password_in(login_->parameters) : "";
        return configured.empty() ? request_.environment.set("PGPASSWORD").value_or("")
                                  : configured;
    }

private:
    using Route = std::optional<Result<HostRoute>>;

    Depth depth() const {
        return std::ranges::any_of(status_.members, is_being_copied) ? Depth::with_backups
                                                                     : Depth::all;
    }

    std::vector<MemberFacts> read_members() const {
        std::vector<MemberHealth> members = members_with_own(status_, request_);
        members.resize(std::min(members.size(), k_max_members));
        ParallelParts parts{.count = members.size(), .end = end_};
        std::vector<Route> routes;
        for (const MemberHealth& member : members) {
            Route route = route_to(request_, status_.scope, member);
            const bool is_remote = route && *route && !(*route)->is_local;
            if (is_remote && routes.size() >= k_max_hosts) {
                route = Error{.kind = ErrorKind::unreachable, .message = "only 32 hosts are read"};
            } else if (is_remote) {
                parts.first_threads = k_max_hosts;  // A host needs most of the time.
            }
            routes.push_back(std::move(route));
        }
        std::vector<MemberFacts> facts(members.size());
        run_in_parallel(parts, [&](std::size_t index) {
            facts[index] = read_member(members[index], routes[index]);
        });
        return facts;
    }

    MemberFacts read_member(const MemberHealth& member, const Route& route) const {
        MemberFacts facts;
        if (route) {
            facts.host = HostFacts{.member = member.name};
            if (*route) {
                read_through_host(member, **route, facts);
            } else {
                facts.host->config = gap_of_login(route->error(), false);
            }
        }
        if (facts.host && may_be_copy(*facts.host, member)) {
            if (const Route remote = remote_route(request_, member, status_.scope);
                remote || member.observed_at) {
                MemberFacts elsewhere = read_member(member, remote);
                elsewhere.host_with_copy = std::move(facts.host);
                return elsewhere;
            }
        }
        if (login_ && member.postgres && !may_lack_route_to_postgres(member.discovered.api) &&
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
            host.is_local && !socket.empty() && !postgres::has_libpq_user(request_.environment)) {
            member.postgres = HostPort{std::move(socket), member.postgres->port};
        }
        const auto left =
            std::chrono::ceil<std::chrono::milliseconds>(end_ - std::chrono::steady_clock::now());
        return read_server(member, *login_, std::clamp(left, k_min_server_limit, k_server_limit),
                           depth(), {host.postgres_log, end_});
    }

    void read_through_host(const MemberHealth& member, const HostRoute& route,
                           MemberFacts& facts) const {
        HostFacts& host = *facts.host;
        host.is_local = route.is_local;
        host.is_pod = !route.logs.empty();
        const auto output = host.is_pod ? std::optional(read_output(member, route)) : std::nullopt;
        auto shell = open_shell(route, member, end_ + request_.extra_host_time);
        if (!shell) {
            host.config = gap_of_login(shell.error(), host.is_pod);
            if (output) {
                summarize_output(*output, host);
            }
            return;
        }
        FoundConfig found = route.is_local ? local_member_config(*shell, own_.configuration)
                                           : find_member_config(*shell, status_.scope, member);
        host.config = std::move(found.config);
        host.invalid_file = std::move(found.invalid_file);
        examine_host(*shell, status_, member, dynamic_, output, host);
        if (!route.is_local || !postgres::has_libpq_user(request_.environment)) {
            facts.server =
                read_server_on_host(*shell, host, depth(), end_ + request_.extra_host_time);
        }
    }

    Read<LogText> read_output(const MemberHealth& member, const HostRoute& route) const {
        if (!member.pod->is_running.has_value()) {
            return Gap{"its node is not ready"};
        }
        std::string text;
        // Kubernetes has this log only for some time.
        if (!member.healthy && !member.pod->last_end.empty()) {
            const auto previous = read_pod_log(route, true, end_);
            text = previous.seen() != nullptr ? *previous.seen() : "";
        }
        const auto present = read_pod_log(route, false, end_);
        if (present.seen() == nullptr && text.empty()) {
            return present.failure();
        }
        text += present.seen() != nullptr ? *present.seen() : "";
        return {LogText{"log of the pod", std::move(text), true}, present.gap()};
    }

    const ClusterStatus& status_;
    Value dynamic_;
    const Request& request_;
    Deadline end_;
    MemberConfig own_;
    std::optional<postgres::ServerLogin> login_;  ///< For libpq.
};

/// Returns the name of the member of this cluster on this host; empty if there is none.
std::string own_name(const Request& request, const std::string& scope) {
    return own_scope(request) == scope
               ? MemberConfig{request.configured->configuration}.text("name")
               : "";
}

}  // namespace

ClusterResult read_cluster(const ClusterStatus& status, const Read<Cluster>& published,
                           const Request& request, Deadline end) {
    const ClusterReader reader(
        status, published.seen() != nullptr ? published.seen()->config : Value(), request, end);
    ClusterFacts cluster = reader.read();
    cluster.knows_members = !status.members.empty() || !published.gap();
    ClusterResult result{findings_of(cluster), unexamined_parts(cluster, reader.password())};
    if (published.gap() && cluster.dynamic.is_null() && !status.members.empty()) {
        result.unexamined.push_back({status.scope,
                                     {},
                                     "the dynamic configuration: " + published.gap()->reason,
                                     published.gap()->remedy});
    }
    if (status.members.size() > k_max_members) {
        result.unexamined.push_back(
            {status.scope,
             {},
             "PostgreSQL on all but the first " + std::to_string(k_max_members) + " members",
             {}});
    }
    const bool has_pods = std::ranges::any_of(cluster.hosts, &HostFacts::is_pod);
    if (!reader.has_login() && cluster.servers.empty() && !status.members.empty() && !has_pods) {
        result.unexamined.push_back(
            {.scope = status.scope,
             .member = {},
             .reason = "PostgreSQL itself, because there are no credentials",
             .remedy = cluster.hosts.empty() ? "Add --ssh, set PGUSER and PGPASSWORD, or pass a "
                                               "member's Patroni file with -c"
                                             : "Set PGUSER and PGPASSWORD"});
    }
    return result;
}

std::vector<MemberHealth> members_with_own(const ClusterStatus& status, const Request& request) {
    std::vector<MemberHealth> members = status.members;
    if (const std::string name = own_name(request, status.scope);
        !name.empty() && find_by_own_name(status, name) == nullptr) {
        members.emplace_back().name = name;
    }
    return members;
}

std::optional<Result<HostRoute>> route_to(const Request& request, const std::string& scope,
                                          const MemberHealth& member) {
    if (!member.name.empty() && member.name == own_name(request, scope)) {
        return local_route(request);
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
