#include "doctor/doctor.hpp"

#include "advice/cluster_state.hpp"
#include "advice/words.hpp"
#include "base/cluster_name.hpp"
#include "base/deadline_after.hpp"
#include "base/start_task.hpp"
#include "base/text.hpp"
#include "client_config/load.hpp"
#include "codec/pod_text.hpp"
#include "doctor/api_check.hpp"
#include "doctor/cluster_reader.hpp"
#include "doctor/connection_advice.hpp"
#include "doctor/findings.hpp"
#include "doctor/parallel_parts.hpp"
#include "doctor/status_reader.hpp"
#include "doctor/store_check.hpp"
#include "observe/cluster_choice.hpp"
#include "observe/member_health.hpp"
#include "report/container_problems.hpp"

#include <patroni/client.hpp>

#include <algorithm>
#include <future>
#include <iterator>
#include <memory>
#include <mutex>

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
    if (member.role == Role::gone && request.seeds.kind == Seeds::Kind::kubernetes) {
        checked.message = "has no pod";
        checked.error = "not_found";
        checked.advice =
            "If it should have one, kubectl describe statefulset shows why it has none.";
    } else if (observe::is_missing_container(member) || advice::is_only_remembered(member)) {
        checked.message =
            "was seen earlier, but is no longer listed. " + advice::forget_advice(member);
        checked.error = "not_found";
        checked.advice =
            "If it is still a member, check that its host and its Patroni are running.";
    } else if (member.role == Role::gone) {
        checked.message = "has no member key, but " + member.named_by + " still lists it";
        checked.error = "not_found";
        checked.advice =
            "Check that its Patroni is running and reaches the DCS. The member key of a stopped "
            "Patroni expires after ttl.";
    } else if (member.error && codec::is_down(member.pod)) {
        checked.message = codec::pod_cause(*member.pod);
        checked.error = to_string(member.error->kind);
        checked.advice = codec::pod_remedy(*member.pod) + ".";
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

/// Reports problems of a cluster whose members respond, with the messages of `patctl status`.
void check_clusters(const StatusReport& status, const Request& request, DoctorReport& report) {
    auto& scope = report.scope;
    std::vector<std::string> faults;
    for (const auto& problem : status.problems) {
        const bool is_of_checked_cluster =
            std::ranges::count(status.clusters, problem.where, &ClusterStatus::scope) > 0;
        if ((problem.kind == problem_kind::two_system_identifiers && is_of_checked_cluster) ||
            problem.kind == "addresses_unreachable" || report::hides_container(problem)) {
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
                scope.advice = "Check that the DCS is running and that the members reach it.";
                scope.advice +=
                    has_store(request)
                        ? ""
                        : " With the DCS as the source, doctor checks each of its endpoints.";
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

/// The remedy of a finding replaces the advice for its member, which names only possible causes.
void combine_advice(DoctorReport& report) {
    for (DoctorReport::Member& member : report.members) {
        const auto finding = std::ranges::find_if(report.findings, [&](const auto& one) {
            return one.severity && one.member == member.name;
        });
        if (finding == report.findings.end()) {
            continue;
        }
        // The advice for these refers to the log, whose lines the finding already has.
        const bool is_circular =
            !finding->evidence.empty() && (member.error == problem_kind::not_running ||
                                           member.error == problem_kind::not_streaming ||
                                           member.error == problem_kind::other_timeline ||
                                           member.error == problem_kind::uninitialized);
        if (finding->remedy.empty() && !is_circular) {
            finding->remedy = escape_untrusted(member.advice);
        } else {
            member.advice.clear();
        }
    }
}

/// The status has neither the dynamic configuration nor the operator.
Read<Discovery> discover(Client& client, const StatusReport& status, const Request& request) {
    if (!is_store(request.seeds.kind) || status.is_remembered) {
        return {};
    }
    try {
        return client.discover(request.options.timeout / 2);
    } catch (const Failure& failure) {
        return Gap{escape_untrusted(to_line(failure.error()), 300), "Repeat the command"};
    }
}

Read<Cluster> published_cluster(const Read<Discovery>& discovery, const std::string& scope) {
    if (discovery.gap()) {
        return discovery.failure();
    }
    if (discovery.whole() == nullptr || !discovery.whole()->clusters.contains(scope)) {
        return {};
    }
    return discovery.whole()->clusters.at(scope);
}

template <class Item>
void append(std::vector<Item> items, std::vector<Item>& all) {
    std::ranges::move(items, std::back_inserter(all));
}

void add_result(ClusterResult result, DoctorReport& report) {
    append(std::move(result.findings), report.findings);
    append(std::move(result.unexamined), report.unexamined);
}

void check_servers(Client& client, const StatusReport& status, const Request& request, Deadline end,
                   DoctorReport& report) {
    if (has_several_clusters(status)) {
        report.unexamined.push_back({.scope = {},
                                     .member = {},
                                     .reason = "PostgreSQL, because there are several clusters",
                                     .remedy = "Name one of them: patctl doctor CLUSTER"});
        return;
    }
    const Read<Discovery> discovery = discover(client, status, request);
    std::vector<ClusterResult> results(status.clusters.size());
    run_in_parallel({.count = results.size(), .end = end}, [&](std::size_t index) {
        const ClusterStatus& group = status.clusters[index];
        results[index] =
            read_cluster(group, published_cluster(discovery, group.scope), request, end);
    });
    for (ClusterResult& result : results) {
        add_result(std::move(result), report);
    }
}

/// The result of `check_store`, which runs at the same time as the other checks.
using StoreCheck = std::shared_future<DoctorReport>;

/// A status gives the DCS less time than `check_store` does. A DCS that has responded there is only
/// slow, so the status is repeated. That postpones `end`.
StatusReport read_status_patiently(Client& client, const Request& request, const StoreCheck& store,
                                   Deadline& end) {
    const auto started_at = std::chrono::steady_clock::now();
    try {
        StatusReport status = read_status(client, request.options.timeout);
        if (!status.is_remembered || !store.get().is_store_read()) {
            return status;
        }
    } catch (const Failure& failure) {
        if (failure.error().kind != ErrorKind::timeout || !store.get().is_store_read()) {
            throw;
        }
    }
    StatusReport status = read_status(client, 2 * request.options.timeout);
    end += std::chrono::steady_clock::now() - started_at;
    return status;
}

void check_members(const Request& request, const StoreCheck& store, Deadline end,
                   DoctorReport& report) {
    auto& scope = report.scope;
    try {
        ClientOptions options = request.options.client;
        options.sql = {};  // One check follows all rounds.
        Seeds seeds = request.seeds;
        if (seeds.kind == Seeds::Kind::api || seeds.kind == Seeds::Kind::members) {
            seeds.scope.clear();  // A given member is checked even if it has another cluster.
        }
        Client client(std::move(seeds), std::move(options));
        auto status = read_status_patiently(client, request, store, end);
        if (request.seeds.kind == Seeds::Kind::registrator && request.save_containers) {
            request.save_containers(client.known());
        }
        if (request.seeds.kind == Seeds::Kind::registrator && !request.seeds.scope.empty()) {
            status.clusters = {
                observe::select_cluster(status.clusters, request.seeds.scope).value()};
        }
        // A login that hangs must not take the time of the hosts, which show why.
        const auto time_left = end - std::chrono::steady_clock::now();
        status = with_sql_check(std::move(status), request);
        end = std::chrono::steady_clock::now() + time_left;
        if (std::ranges::any_of(status.clusters, has_replica_in_doubt)) {
            report.unexamined.push_back(
                {.scope = {},
                 .member = {},
                 .reason = "whether the replicas that are behind make progress",
                 .remedy = "Repeat the command with --timeout 10"});
        }
        for (const auto& cluster : status.clusters) {
            scope.clusters.push_back(cluster.scope);
            for (const auto& member : cluster.members) {
                report.members.push_back(check_member(cluster, member, request));
            }
        }
        for (const auto& problem : status.problems) {
            if (problem.kind == problem_kind::certificate_expires ||
                problem.kind == "unlisted_container") {
                report.findings.push_back(
                    {.kind = problem.kind, .cause = problem.where + ": " + problem.message});
            } else if (problem.kind == "not_queried") {
                report.unexamined.push_back(
                    {.scope = {},
                     .member = {},
                     .reason = "the members themselves: only what their pods publish was read",
                     .remedy = "Ask for the permission to create pods/exec"});
            }
        }
        auto risks = start_task([&] {
            return is_direct(status) ? check_api(request, status, report.members)
                                     : std::vector<DoctorFinding>();
        });
        check_servers(client, status, request, end, report);
        append(risks.get(), report.findings);
        excuse_copied_members(report);
        combine_advice(report);
        scope.found = !status.clusters.empty();
        check_clusters(status, request, report);
        if (status.is_remembered) {
            add_silent_source(status.problems.front(), request.seeds, report);
        }
        if (report.members.empty()) {
            scope.message = "there are no member keys";
            scope.advice = "No Patroni of this cluster is running, or none reaches the DCS.";
        }
        agree_with_status(status, report);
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

/// An endpoint that hangs can take the time that the client needs for the others.
void retry_without_failed_endpoints(Request request, const StoreCheck& store, Deadline end,
                                    DoctorReport& report) {
    const auto removed = std::erase_if(request.seeds.endpoints, [&](const Origin& origin) {
        return std::ranges::any_of(store.get().endpoints, [&](const DoctorReport::Endpoint& one) {
            return one.diagnosis.error && one.diagnosis.endpoint == origin;
        });
    });
    if (removed > 0 && !request.seeds.endpoints.empty()) {
        request.options.timeout /= 2;
        report.scope.message.clear();
        report.scope.advice.clear();
        check_members(request, store, end, report);
    }
}

/// The host of a member shows its trouble even if no source knows its cluster.
void check_own_host(const Request& request, Deadline end, DoctorReport& report) {
    const auto scope = own_scope(request);
    const bool is_asked_for = scope && ClusterName::parse(*scope).scope == request.seeds.scope;
    if (is_asked_for &&
        std::ranges::count(report.members, *scope, &DoctorReport::Member::scope) == 0 &&
        report.scope.found != true) {
        ClusterStatus unknown;
        unknown.scope = *scope;
        const Read<Cluster> published =
            report.scope.found.has_value() ? Read<Cluster>() : Gap{"the source was not read"};
        add_result(read_cluster(unknown, published, request,
                                std::max(end, std::chrono::steady_clock::now() +
                                                  request.options.timeout / 2)),
                   report);
    }
}

DoctorReport empty_report(const Request& request) {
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
    return report;
}

/// The parts run at the same time, but a user's function may not expect that.
Request with_locked_log(Request request) {
    if (auto& write = request.options.client.log.write) {
        write = [unlocked = write, mutex = std::make_shared<std::mutex>()](const LogEvent& event) {
            const std::scoped_lock lock(*mutex);
            unlocked(event);
        };
    }
    return request;
}

DoctorReport examine(const Request& request) {
    const auto timeout = request.options.timeout;
    const Deadline end = std::chrono::steady_clock::now() + timeout * 7 / 4;
    const StoreCheck store = start_task(&check_store, std::cref(request));
    // Hosts show the state without the DCS.
    const bool needs_store =
        has_store(request) && !own_scope(request) && !request.options.uses_ssh &&
        (!request.configured ||
         request.configured->configuration.find("restapi.connect_address") == nullptr);
    const auto is_stuck = [&] { return needs_store && !store.get().is_store_read(); };

    DoctorReport report = empty_report(request);
    // An endpoint that does not respond takes the whole timeout.
    if (store.wait_for(timeout / 10) != std::future_status::ready || !is_stuck()) {
        check_members(request, store, end, report);
        if (!report.scope.found.has_value() && store.get().is_store_read()) {
            retry_without_failed_endpoints(request, store, end, report);
        }
        check_own_host(request, end, report);
    }
    if (is_stuck()) {
        report = empty_report(request);
    }
    if (request.options.uses_ssh && report.members.empty() && !report.scope.found.has_value()) {
        report.unexamined.push_back(
            {.scope = {},
             .member = {},
             .reason = "the hosts, because no source has listed the members",
             .remedy = "Name one member with --api HOST"});
    }
    report.endpoints = store.get().endpoints;
    report.store_message = store.get().store_message;
    report.store_advice = store.get().store_advice;
    if (report.scope.found == true || has_lost_quorum(store.get())) {
        append(store.get().findings, report.findings);
    }
    order_findings(report);
    return report;
}

}  // namespace

Request request_for(const Seeds& seeds, const DoctorOptions& options) {
    Request request{.seeds = seeds,
                    .options = options,
                    .environment = client_config::Environment::of_process()};
    request.options.timeout = std::min<std::chrono::milliseconds>(
        or_default(options.timeout, DoctorOptions().timeout), std::chrono::hours(1));
    if (options.config_file) {
        const auto file = options.config_file->empty() ? std::nullopt : options.config_file;
        request.configured =
            client_config::load({.path = file}, request.environment, client_config::Dialect::patctl)
                .value();
        (void)request.configured->store.value();  // Each of them throws its error.
        (void)request.configured->members.value();
    }
    return request;
}

DoctorReport run(const Request& request) {
    return with_sudo(with_locked_log(request), &examine);
}

}  // namespace patroni::doctor

namespace patroni {

DoctorReport run_doctor(const Seeds& seeds, const DoctorOptions& options) {
    return doctor::run(doctor::request_for(seeds, options));
}

}  // namespace patroni
