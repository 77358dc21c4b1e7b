#include "doctor/doctor.hpp"

#include "advice/cluster_state.hpp"
#include "advice/words.hpp"
#include "base/text.hpp"
#include "config/load.hpp"
#include "doctor/cluster_reader.hpp"
#include "doctor/connection_advice.hpp"

#include <patroni/client.hpp>
#include <patroni/member.hpp>

#include <algorithm>
#include <array>
#include <set>

namespace patroni::doctor {

namespace {

std::string described(const MemberHealth& member) {
    std::string text = advice::role_text(member);
    if (!member.state.empty()) {
        text += ", " + member.state;
    }
    if (!member.patroni_version.empty()) {
        text += ", Patroni " + member.patroni_version;
    }
    return text;
}

std::string reasons_text(const ClusterStatus& cluster, const MemberHealth& member) {
    std::vector<std::string> messages;
    for (const auto& problem : cluster.problems) {
        if (problem.member == member.name && member.has_reason(problem.kind)) {
            messages.push_back(problem.message);
        }
    }
    return joined(messages, "; ");
}

/// Without an address, the advice is about the configuration and not about the network.
DoctorReport::Member check_member(const ClusterStatus& cluster, const MemberHealth& member,
                                  const Request& request) {
    DoctorReport::Member checked;
    checked.scope = cluster.scope;
    checked.name = member.name;
    const auto& api = member.discovered.api;
    checked.api_url = api ? api->text() : std::string();
    if (member.role == Role::gone) {
        checked.message = "has no member key, but " + member.named_by + " still lists it";
        checked.error = "not_found";
        checked.advice =
            "Check that its Patroni is running and reaches the DCS. The member key of a stopped "
            "Patroni expires after ttl.";
    } else if (!api) {
        checked.message = "publishes no REST API";
        checked.error = "config";
        checked.advice = "Set restapi.connect_address in its configuration.";
    } else if (member.error) {
        // The address is printed before the message.
        Error error = *member.error;
        error.endpoint.clear();
        checked.message = to_line(error);
        checked.error = to_string(error.kind);
        checked.advice = member_advice(member, request.seeds);
    } else if (!member.healthy) {
        checked.message = described(member) + ": " + reasons_text(cluster, member);
        checked.error = member.reasons.front();
        checked.advice = reason_advice(checked.error, cluster, member);
    } else {
        checked.ok = true;
        checked.message = described(member);
    }
    return checked;
}

/// Tests credentials with an empty `PATCH /config`. Since 1.0 Patroni checks them first, then
/// responds with 400 and changes nothing. `place` is where they are configured.
void check_credentials(const MemberOptions& options, const std::string& place,
                       std::chrono::milliseconds timeout, DoctorReport::Member& member) {
    try {
        const auto reply =
            Member(member.api_url, options)
                .call(RawRequest{.method = "PATCH", .target = "/config", .body = "{}"},
                      {.timeout = timeout});
        if (reply.status == 401 || reply.status == 403) {
            member.ok = false;
            member.message = "refuses changes: " + reply.body;
            member.error = to_string(ErrorKind::unauthorized);
            member.advice =
                reply.status == 401
                    ? "The user and password from " + place +
                          " do not match restapi.authentication of that member."
                    : "Add this host to restapi.allowlist of that member. If it requires a client "
                      "certificate, set ctl.certfile.";
        }
    } catch (const Failure& failure) {
        member.ok = false;
        member.message = to_line(failure.error());
        member.error = to_string(failure.error().kind);
    }
}

/// Checks the healthy members, if the configuration has credentials for them.
void check_credentials(const Request& request, std::vector<DoctorReport::Member>& members) {
    const auto* auth = request.configured && request.configured->members->auth
                           ? &*request.configured->members->auth
                           : nullptr;
    if (auth == nullptr ||
        request.seeds.kubernetes.through_api_server) {  // It removes credentials.
        return;
    }
    const MemberOptions options{.user = auth->user,
                                .password = auth->password,
                                .tls = request.options.client.member_tls,
                                .trace = request.options.client.trace};
    const auto end = std::chrono::steady_clock::now() + request.options.timeout;
    for (auto& member : members) {
        const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(
            end - std::chrono::steady_clock::now());
        if (member.ok && left.count() > 0) {
            check_credentials(options, auth->place, left, member);
        }
    }
}

/// If some servers are down and the others refuse reads, the DCS has no quorum.
void check_quorum(const Seeds& seeds, DoctorReport& report) {
    const auto& endpoints = report.endpoints;
    const auto unresponsive = std::ranges::count_if(
        endpoints, [](const DoctorReport::Endpoint& one) { return is_silent(one.diagnosis); });
    const auto others = std::ranges::count_if(
        endpoints, [](const DoctorReport::Endpoint& one) { return has_no_quorum(one.diagnosis); });
    if (unresponsive > 0 && others > 0 && unresponsive + others == std::ssize(endpoints)) {
        report.store_message = advice::store_name(to_string(seeds.kind)) +
                               " has lost its quorum: " + std::to_string(unresponsive) + " of " +
                               std::to_string(endpoints.size()) +
                               " endpoints do not respond, and no other one can serve a read";
    }
}

/// A client uses the first endpoint that responds, so each one is checked separately.
void check_endpoints(const Request& request, DoctorReport& report) {
    auto endpoints = diagnose_endpoints(
        request.seeds, {.timeout = request.options.timeout, .trace = request.options.client.trace});
    if (!endpoints) {
        report.store_message = to_line(endpoints.error());
        report.store_advice =
            request.seeds.srv_domain.empty()
                ? "Exhibitor must list the servers at /exhibitor/v1/cluster/list."
                : "Check the DNS records: dig SRV _etcd-client._tcp." + request.seeds.srv_domain;
        return;
    }
    std::set<std::string> stores;
    const std::string place = request.configured ? request.configured->store->place : "";
    for (auto& diagnosis : *endpoints) {
        if (!diagnosis.store_id.empty()) {
            stores.insert(diagnosis.store_id);
        }
        const auto advice =
            endpoint_advice(diagnosis, request.seeds, place,
                            request.configured ? request.configured->store->tls_advice : "");
        report.endpoints.push_back({std::move(diagnosis), advice});
    }
    // The data would depend on the endpoint that a client uses.
    if (stores.size() > 1) {
        report.store_message =
            "the endpoints belong to " + std::to_string(stores.size()) + " different etcd clusters";
        report.store_advice = "Configure only endpoints with the same cluster id.";
    }
    check_quorum(request.seeds, report);
}

void list_clusters(Seeds seeds, const Request& request, DoctorReport::Scope& scope) {
    seeds.scope.clear();
    try {
        Client client(std::move(seeds), request.options.client);
        for (const auto& [name, cluster] : client.discover(request.options.timeout).clusters) {
            scope.clusters.push_back(name);
        }
    } catch (const Failure&) {
        return;
    }
}

/// The v2 and v3 APIs of etcd have separate data.
bool is_in_other_api(const Request& request) {
    Seeds other = request.seeds;
    other.kind = other.kind == Seeds::Kind::etcd2 ? Seeds::Kind::etcd3 : Seeds::Kind::etcd2;
    try {
        Client client(std::move(other), request.options.client);
        return !client.discover(request.options.timeout).clusters.empty();
    } catch (const Failure&) {
        return false;
    }
}

/// Looks for the usual reasons: a wrong cluster name, a wrong namespace, the wrong API of etcd.
void explain_missing_scope(const Request& request, DoctorReport::Scope& scope) {
    scope.found = false;
    scope.message = scope.name.empty() ? "the namespace has no Patroni cluster"
                                       : "the namespace has no cluster with this name";
    if (!scope.name.empty()) {
        list_clusters(request.seeds, request, scope);
    }
    const auto kind = request.seeds.kind;
    const bool is_etcd = kind == Seeds::Kind::etcd2 || kind == Seeds::Kind::etcd3;
    if (!scope.clusters.empty()) {
        scope.advice = "Use one of these names, or set 'scope' to that of the members.";
    } else if (is_etcd && is_in_other_api(request)) {
        scope.advice = kind == Seeds::Kind::etcd3
                           ? "The keys are in etcd's v2 API: use the etcd section, or --etcd."
                           : "The keys are in etcd's v3 API: use the etcd3 section, or --etcd3.";
    } else if (kind == Seeds::Kind::kubernetes) {
        scope.advice = std::string(request.seeds.name_space == "*"
                                       ? ""
                                       : "patctl status --kubernetes '*' shows the clusters of all "
                                         "namespaces. ") +
                       "If you use your own labels, pass Patroni's configuration file: -c FILE";
    } else {
        scope.advice =
            "'namespace' must be that of the members (Patroni's default is service), and they must "
            "use this DCS. --namespace NAME tries another one.";
    }
}

/// Reports problems of a cluster whose members respond, with the messages of `patctl status`.
void check_clusters(const StatusReport& status, DoctorReport& report) {
    auto& scope = report.scope;
    std::vector<std::string> faults;
    for (const auto& problem : status.problems) {
        if (problem.kind == problem_kind::two_system_identifiers) {
            faults.push_back(problem.where + ": " + problem.message);
        }
    }
    for (const auto& cluster : status.clusters) {
        for (const auto& problem : cluster.problems) {
            const bool is_without_store = advice::is_dcs_loss(problem);
            if (is_without_store || problem.kind == problem_kind::bad_value ||
                problem.kind == problem_kind::shared_address ||
                problem.severity == Severity::critical) {
                faults.push_back((status.clusters.size() > 1 ? cluster.scope + ": " : "") +
                                 (problem.member.empty() ? "" : problem.member + " ") +
                                 problem.message);
            }
            if (is_without_store) {
                scope.advice =
                    "Check that the DCS is running and that the members reach it. With the DCS as "
                    "the source, doctor checks each of its endpoints.";
            }
        }
    }
    scope.message = joined(faults, "; ");
    if (!faults.empty() && scope.advice.empty() &&
        !std::ranges::all_of(report.members, &std::string::empty, &DoctorReport::Member::advice)) {
        scope.advice = "See the members that fail below.";
    }
}

/// Adds the addresses of `--api` that do not list the cluster.
void add_failed_addresses(const std::string& message, const std::string& error,
                          const std::string& advice, const Seeds& seeds, DoctorReport& report) {
    for (const Origin& address : seeds.endpoints) {
        if (std::ranges::count(report.members, address.text(), &DoctorReport::Member::api_url) ==
            0) {
            report.members.push_back({.scope = "",
                                      .name = address.address.text(),
                                      .api_url = address.text(),
                                      .message = message,
                                      .error = error,
                                      .advice = advice});
        }
    }
}

/// `problem`: the source did not respond, and members found earlier were queried instead.
void add_silent_source(const Problem& problem, const Seeds& seeds, DoctorReport& report) {
    if (seeds.kind != Seeds::Kind::api) {
        report.scope.message +=
            (report.scope.message.empty() ? "" : "; ") + problem.where + ": " + problem.message;
        return;
    }
    add_failed_addresses(problem.message, problem.kind,
                         "Check that Patroni is running there, and that this is the port of its "
                         "REST API (usually 8008).",
                         seeds, report);
}

constexpr std::chrono::milliseconds k_server_limit{2500};

/// The remedy of a finding replaces the advice for its member, which names only possible causes.
void combine_advice(DoctorReport& report) {
    for (DoctorReport::Member& member : report.members) {
        const auto finding = std::ranges::find_if(report.findings, [&](const auto& one) {
            return one.severity && one.member == member.name;
        });
        if (finding == report.findings.end()) {
            continue;
        }
        if (finding->remedy.empty()) {
            finding->remedy = escape_untrusted(member.advice);
        } else {
            member.advice.clear();
        }
    }
}

/// Only the member on this host needs it, for the place of its log.
Value dynamic_config(Client& client, const StatusReport& status, const Request& request) {
    const bool is_on_host = request.configured && request.configured->configuration.find(
                                                      "postgresql.data_dir") != nullptr;
    if (is_on_host && !status.is_remembered && status.clusters.size() == 1 &&
        !status.clusters.front().problems.empty()) {
        try {
            for (const auto& [name, cluster] : client.discover(request.options.timeout).clusters) {
                if (cluster.config.if_object() != nullptr) {
                    return cluster.config;
                }
            }
        } catch (const Failure&) {
            return Value::object();
        }
    }
    return Value::object();
}

/// The groups of a Citus cluster belong together.
void examine_servers(const StatusReport& status, const Value& dynamic, const Request& request,
                     std::chrono::milliseconds limit, DoctorReport& report) {
    for (const auto& problem : status.problems) {
        if (problem.kind == problem_kind::certificate_expires) {
            report.findings.push_back(
                {.kind = problem.kind, .cause = problem.where + ": " + problem.message});
        }
    }
    std::set<std::string> scopes;
    for (const auto& cluster : status.clusters) {
        scopes.insert(cluster.scope.substr(0, cluster.scope.find('/')));
    }
    if (scopes.size() > 1) {
        report.unexamined.push_back({.scope = {},
                                     .member = {},
                                     .reason = "PostgreSQL, because there are several clusters",
                                     .remedy = "Name one of them: patctl doctor CLUSTER"});
        return;
    }
    for (const auto& cluster : status.clusters) {
        examine_cluster(cluster, dynamic, request, limit, report);
    }
    combine_advice(report);
}

void check_members(const Request& request, DoctorReport& report) {
    auto& scope = report.scope;
    try {
        Client client(request.seeds, request.options.client);
        const auto status = client.status(request.options.timeout);
        for (const auto& cluster : status.clusters) {
            scope.clusters.push_back(cluster.scope);
            for (const auto& member : cluster.members) {
                report.members.push_back(check_member(cluster, member, request));
            }
        }
        examine_servers(status, dynamic_config(client, status, request), request,
                        std::min(request.options.timeout, k_server_limit), report);
        check_credentials(request, report.members);
        scope.found = !status.clusters.empty();
        check_clusters(status, report);
        if (status.is_remembered) {
            add_silent_source(status.problems.front(), request.seeds, report);
        }
        if (report.members.empty()) {
            scope.message = "there are no member keys";
            scope.advice = "No Patroni of this cluster is running, or none reaches the DCS.";
        }
    } catch (const Failure& failure) {
        if (failure.error().kind == ErrorKind::not_found && is_store(request.seeds.kind)) {
            return explain_missing_scope(request, scope);
        }
        Error error = failure.error();
        const std::string advice = source_advice(error, request.seeds);
        if (request.seeds.kind != Seeds::Kind::api) {
            scope.message = to_line(error);
            scope.advice = advice;
            return;
        }
        error.endpoint.clear();  // It is printed before the message.
        add_failed_addresses(to_line(error), std::string(to_string(error.kind)), advice,
                             request.seeds, report);
    }
}

}  // namespace

DoctorReport run(const Request& request) {
    DoctorReport report;
    report.source = to_string(request.seeds.kind);
    report.scope.name = request.seeds.scope;
    report.scope.name_space = request.seeds.name_space;
    if (const auto& configured = request.configured) {
        report.settings = used_settings(configured->configuration, configured->store->name);
    }
    if (const auto& how = request.seeds.kubernetes; !how.login.empty()) {
        report.settings.push_back({"kubernetes.login", how.login, how.login_place});
        report.settings.push_back({"kubernetes.server",
                                   joined(request.seeds.endpoints, ",", &Origin::text) + how.path,
                                   how.login_place});
    }
    const bool has_store =
        is_store(request.seeds.kind) || request.seeds.kind == Seeds::Kind::registrator;
    if (has_store) {
        check_endpoints(request, report);
        // On a database host, the member's own REST API shows the state without the DCS.
        const bool is_on_host = request.configured && request.configured->configuration.find(
                                                          "restapi.connect_address") != nullptr;
        if (!report.is_store_read() && !is_on_host) {
            return report;
        }
    }
    check_members(request, report);
    return report;
}

}  // namespace patroni::doctor

namespace patroni {

DoctorReport run_doctor(const Seeds& seeds, const DoctorOptions& options) {
    doctor::Request request{
        .seeds = seeds, .options = options, .environment = config::Environment::of_process()};
    if (options.config_file) {
        const auto file = options.config_file->empty() ? std::nullopt : options.config_file;
        request.configured =
            config::load({.path = file}, request.environment, config::Dialect::patctl).value();
        (void)request.configured->store.value();  // Each of them throws its error.
        (void)request.configured->members.value();
    }
    return doctor::run(request);
}

}  // namespace patroni
