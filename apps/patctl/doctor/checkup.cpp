#include "patctl/doctor/checkup.hpp"

#include "advice/cluster_state.hpp"
#include "base/text.hpp"
#include "patctl/doctor/checkup_advice.hpp"
#include "patctl/doctor/examination.hpp"
#include "patctl/render/change.hpp"
#include "patctl/render/words.hpp"

#include <patroni/client.hpp>
#include <patroni/member.hpp>

#include <algorithm>
#include <array>
#include <set>

namespace patctl {

namespace problem_kind = patroni::problem_kind;

namespace {

using patroni::Error;
using patroni::ErrorKind;
using patroni::Seeds;

std::string described(const patroni::MemberHealth& member) {
    std::string text = render::role_text(member);
    if (!member.state.empty()) {
        text += ", " + member.state;
    }
    if (!member.patroni_version.empty()) {
        text += ", Patroni " + member.patroni_version;
    }
    return text;
}

std::string reasons_text(const patroni::ClusterStatus& cluster,
                         const patroni::MemberHealth& member) {
    std::vector<std::string> messages;
    for (const auto& problem : cluster.problems) {
        if (problem.member == member.name && member.has_reason(problem.kind)) {
            messages.push_back(problem.message);
        }
    }
    return patroni::joined(messages, "; ");
}

/// Without an address, the advice is about the configuration and not about the network.
Checkup::Member check_member(const patroni::ClusterStatus& cluster,
                             const patroni::MemberHealth& member, const ResolvedSource& source) {
    Checkup::Member checked;
    checked.scope = cluster.scope;
    checked.name = member.name;
    const auto& api = member.discovered.api;
    checked.api_url = api ? api->text() : std::string();
    if (member.role == patroni::Role::gone) {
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
        checked.advice = member_advice(member, source.seeds);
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
void check_credentials(const patroni::MemberOptions& options, const std::string& place,
                       std::chrono::milliseconds timeout, Checkup::Member& member) {
    try {
        const auto reply =
            patroni::Member(member.api_url, options)
                .call(patroni::RawRequest{.method = "PATCH", .target = "/config", .body = "{}"},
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
    } catch (const patroni::Failure& failure) {
        member.ok = false;
        member.message = to_line(failure.error());
        member.error = to_string(failure.error().kind);
    }
}

/// Checks the healthy members, if the configuration has credentials for them.
void check_credentials(const ResolvedSource& source, std::chrono::milliseconds timeout,
                       std::vector<Checkup::Member>& members) {
    const auto* auth = source.member_auth();
    if (auth == nullptr || source.seeds.kubernetes.through_api_server) {  // It removes credentials.
        return;
    }
    const patroni::MemberOptions options{.user = auth->user,
                                         .password = auth->password,
                                         .tls = source.client.member_tls,
                                         .trace = source.client.trace};
    const auto end = std::chrono::steady_clock::now() + timeout;
    for (auto& member : members) {
        const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(
            end - std::chrono::steady_clock::now());
        if (member.ok && left.count() > 0) {
            check_credentials(options, auth->place, left, member);
        }
    }
}

/// If some servers are down and the others refuse reads, the DCS has no quorum.
void check_quorum(const Seeds& seeds, Checkup& checkup) {
    const auto& endpoints = checkup.endpoints;
    const auto unresponsive = std::ranges::count_if(
        endpoints, [](const Checkup::Endpoint& one) { return is_silent(one.diagnosis); });
    const auto others = std::ranges::count_if(
        endpoints, [](const Checkup::Endpoint& one) { return has_no_quorum(one.diagnosis); });
    if (unresponsive > 0 && others > 0 && unresponsive + others == std::ssize(endpoints)) {
        checkup.store_message = render::store_name(to_string(seeds.kind)) +
                                " has lost its quorum: " + std::to_string(unresponsive) + " of " +
                                std::to_string(endpoints.size()) +
                                " endpoints do not respond, and no other one can serve a read";
    }
}

/// A client uses the first endpoint that responds, so each one is checked separately.
void check_endpoints(const ResolvedSource& source, std::chrono::milliseconds timeout,
                     Checkup& checkup) {
    auto endpoints =
        diagnose_endpoints(source.seeds, {.timeout = timeout, .trace = source.client.trace});
    if (!endpoints) {
        checkup.store_message = to_line(endpoints.error());
        checkup.store_advice =
            source.seeds.srv_domain.empty()
                ? "Exhibitor must list the servers at /exhibitor/v1/cluster/list."
                : "Check the DNS records: dig SRV _etcd-client._tcp." + source.seeds.srv_domain;
        return;
    }
    std::set<std::string> stores;
    const std::string place = source.configured ? source.configured->store->place : "";
    for (auto& diagnosis : *endpoints) {
        if (!diagnosis.store_id.empty()) {
            stores.insert(diagnosis.store_id);
        }
        const auto advice = endpoint_advice(diagnosis, source.seeds, place, source.tls_advice());
        checkup.endpoints.push_back({std::move(diagnosis), advice});
    }
    // The data would depend on the endpoint that a client uses.
    if (stores.size() > 1) {
        checkup.store_message =
            "the endpoints belong to " + std::to_string(stores.size()) + " different etcd clusters";
        checkup.store_advice = "Configure only endpoints with the same cluster id.";
    }
    check_quorum(source.seeds, checkup);
}

void list_clusters(Seeds seeds, const ResolvedSource& source, std::chrono::milliseconds timeout,
                   Checkup::Scope& scope) {
    seeds.scope.clear();
    try {
        patroni::Client client(std::move(seeds), source.client);
        for (const auto& [name, cluster] : client.discover(timeout).clusters) {
            scope.clusters.push_back(name);
        }
    } catch (const patroni::Failure&) {
        return;
    }
}

/// The v2 and v3 APIs of etcd have separate data.
bool is_in_other_api(const ResolvedSource& source, std::chrono::milliseconds timeout) {
    Seeds other = source.seeds;
    other.kind = other.kind == Seeds::Kind::etcd2 ? Seeds::Kind::etcd3 : Seeds::Kind::etcd2;
    try {
        patroni::Client client(std::move(other), source.client);
        return !client.discover(timeout).clusters.empty();
    } catch (const patroni::Failure&) {
        return false;
    }
}

/// Looks for the usual reasons: a wrong cluster name, a wrong namespace, the wrong API of etcd.
void explain_missing_scope(const ResolvedSource& source, std::chrono::milliseconds timeout,
                           Checkup::Scope& scope) {
    scope.found = false;
    scope.message = scope.name.empty() ? "the namespace has no Patroni cluster"
                                       : "the namespace has no cluster with this name";
    if (!scope.name.empty()) {
        list_clusters(source.seeds, source, timeout, scope);
    }
    const auto kind = source.seeds.kind;
    const bool is_etcd = kind == Seeds::Kind::etcd2 || kind == Seeds::Kind::etcd3;
    if (!scope.clusters.empty()) {
        scope.advice = "Use one of these names, or set 'scope' to that of the members.";
    } else if (is_etcd && is_in_other_api(source, timeout)) {
        scope.advice = kind == Seeds::Kind::etcd3
                           ? "The keys are in etcd's v2 API: use the etcd section, or --etcd."
                           : "The keys are in etcd's v3 API: use the etcd3 section, or --etcd3.";
    } else if (kind == Seeds::Kind::kubernetes) {
        scope.advice = std::string(source.seeds.name_space == "*"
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
void check_clusters(const patroni::StatusReport& report, Checkup& checkup) {
    auto& scope = checkup.scope;
    std::vector<std::string> faults;
    for (const auto& problem : report.problems) {
        if (problem.kind == problem_kind::two_system_identifiers) {
            faults.push_back(problem.where + ": " + problem.message);
        }
    }
    for (const auto& cluster : report.clusters) {
        for (const auto& problem : cluster.problems) {
            const bool is_without_store = patroni::advice::is_dcs_loss(problem);
            if (is_without_store || problem.kind == problem_kind::bad_value ||
                problem.kind == problem_kind::shared_address ||
                problem.severity == patroni::Severity::critical) {
                faults.push_back((report.clusters.size() > 1 ? cluster.scope + ": " : "") +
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
    scope.message = patroni::joined(faults, "; ");
    if (!faults.empty() && scope.advice.empty() &&
        !std::ranges::all_of(checkup.members, &std::string::empty, &Checkup::Member::advice)) {
        scope.advice = "See the members that fail below.";
    }
}

/// Adds the addresses of `--api` that do not list the cluster.
void add_failed_addresses(const std::string& message, const std::string& error,
                          const std::string& advice, const Seeds& seeds, Checkup& checkup) {
    for (const patroni::Origin& address : seeds.endpoints) {
        if (std::ranges::count(checkup.members, address.text(), &Checkup::Member::api_url) == 0) {
            checkup.members.push_back({.scope = "",
                                       .name = address.address.text(),
                                       .api_url = address.text(),
                                       .message = message,
                                       .error = error,
                                       .advice = advice});
        }
    }
}

/// `problem`: the source did not respond, and members found earlier were queried instead.
void add_silent_source(const patroni::Problem& problem, const Seeds& seeds, Checkup& checkup) {
    if (seeds.kind != Seeds::Kind::api) {
        checkup.scope.message +=
            (checkup.scope.message.empty() ? "" : "; ") + problem.where + ": " + problem.message;
        return;
    }
    add_failed_addresses(problem.message, problem.kind,
                         "Check that Patroni is running there, and that this is the port of its "
                         "REST API (usually 8008).",
                         seeds, checkup);
}

constexpr std::chrono::milliseconds k_server_limit{2500};

/// The remedy of a finding replaces the advice for its member, which names only possible causes.
void combine_advice(Checkup& checkup) {
    for (Checkup::Member& member : checkup.members) {
        const auto finding = std::ranges::find_if(checkup.findings, [&](const auto& one) {
            return one.severity && one.member == member.name;
        });
        if (finding == checkup.findings.end()) {
            continue;
        }
        if (finding->remedy.empty()) {
            finding->remedy = render::safe(member.advice);
        } else {
            member.advice.clear();
        }
    }
}

/// Only the member on this host needs it, for the place of its log.
patroni::Value dynamic_config(patroni::Client& client, const patroni::StatusReport& report,
                              const ResolvedSource& source, std::chrono::milliseconds timeout) {
    const bool is_on_host = source.configured &&
                            source.configured->configuration.find("postgresql.data_dir") != nullptr;
    if (is_on_host && !report.is_remembered && report.clusters.size() == 1 &&
        !report.clusters.front().problems.empty()) {
        try {
            for (const auto& [name, cluster] : client.discover(timeout).clusters) {
                if (cluster.config.if_object() != nullptr) {
                    return cluster.config;
                }
            }
        } catch (const patroni::Failure&) {
            return patroni::Value::object();
        }
    }
    return patroni::Value::object();
}

/// The groups of a Citus cluster belong together.
void examine_servers(const patroni::StatusReport& report, const patroni::Value& dynamic,
                     const ResolvedSource& source, const patroni::config::Environment& environment,
                     std::chrono::milliseconds limit, Checkup& checkup) {
    for (const auto& problem : report.problems) {
        if (problem.kind == problem_kind::certificate_expires) {
            checkup.findings.push_back(
                {.kind = problem.kind, .cause = problem.where + ": " + problem.message});
        }
    }
    std::set<std::string> scopes;
    for (const auto& cluster : report.clusters) {
        scopes.insert(cluster.scope.substr(0, cluster.scope.find('/')));
    }
    if (scopes.size() > 1) {
        checkup.unexamined.push_back({.scope = {},
                                      .member = {},
                                      .reason = "PostgreSQL, because there are several clusters",
                                      .remedy = "Name one of them: patctl doctor CLUSTER"});
        return;
    }
    for (const auto& cluster : report.clusters) {
        doctor::examine_cluster(cluster, dynamic, source, environment, limit, checkup);
    }
    combine_advice(checkup);
}

void check_members(const ResolvedSource& source, std::chrono::milliseconds timeout,
                   const patroni::config::Environment& environment, Checkup& checkup) {
    auto& scope = checkup.scope;
    try {
        patroni::Client client(source.seeds, source.client);
        const auto report = client.status(timeout);
        for (const auto& cluster : report.clusters) {
            scope.clusters.push_back(cluster.scope);
            for (const auto& member : cluster.members) {
                checkup.members.push_back(check_member(cluster, member, source));
            }
        }
        examine_servers(report, dynamic_config(client, report, source, timeout), source,
                        environment, std::min(timeout, k_server_limit), checkup);
        check_credentials(source, timeout, checkup.members);
        scope.found = !report.clusters.empty();
        check_clusters(report, checkup);
        if (report.is_remembered) {
            add_silent_source(report.problems.front(), source.seeds, checkup);
        }
        if (checkup.members.empty()) {
            scope.message = "there are no member keys";
            scope.advice = "No Patroni of this cluster is running, or none reaches the DCS.";
        }
    } catch (const patroni::Failure& failure) {
        if (failure.error().kind == ErrorKind::not_found && is_store(source.seeds.kind)) {
            return explain_missing_scope(source, timeout, scope);
        }
        Error error = failure.error();
        const std::string advice = source_advice(error, source.seeds);
        if (source.seeds.kind != Seeds::Kind::api) {
            scope.message = to_line(error);
            scope.advice = advice;
            return;
        }
        error.endpoint.clear();  // It is printed before the message.
        add_failed_addresses(to_line(error), std::string(to_string(error.kind)), advice,
                             source.seeds, checkup);
    }
}

}  // namespace

Checkup examine(const ResolvedSource& source, std::chrono::milliseconds timeout,
                const patroni::config::Environment& environment) {
    Checkup checkup;
    checkup.source = to_string(source.seeds.kind);
    checkup.scope.name = source.seeds.scope;
    checkup.scope.name_space = source.seeds.name_space;
    if (const auto& configured = source.configured) {
        checkup.settings = used_settings(configured->configuration, configured->store->name);
    }
    if (const auto& how = source.seeds.kubernetes; !how.login.empty()) {
        checkup.settings.push_back({"kubernetes.login", how.login, how.login_place});
        checkup.settings.push_back(
            {"kubernetes.server",
             joined(source.seeds.endpoints, ",", &patroni::Origin::text) + how.path,
             how.login_place});
    }
    const bool has_store =
        is_store(source.seeds.kind) || source.seeds.kind == Seeds::Kind::registrator;
    if (has_store) {
        check_endpoints(source, timeout, checkup);
        // On a database host, the member's own REST API shows the state without the DCS.
        const bool is_on_host = source.configured && source.configured->configuration.find(
                                                         "restapi.connect_address") != nullptr;
        if (!checkup.is_store_read() && !is_on_host) {
            return checkup;
        }
    }
    check_members(source, timeout, environment, checkup);
    return checkup;
}

}  // namespace patctl
