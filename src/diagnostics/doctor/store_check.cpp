#include "doctor/store_check.hpp"

#include "advice/words.hpp"
#include "base/certificate_expiry.hpp"
#include "base/named_file.hpp"
#include "base/pem.hpp"
#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "dcs_checks/quorum_forecast.hpp"
#include "doctor/connection_advice.hpp"
#include "doctor/findings.hpp"
#include "transport/certificate.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace patroni::doctor {
namespace {

/// If most servers are down and the others refuse reads, the DCS has no quorum. With fewer, the
/// others may be slow, or electing a leader.
void check_quorum(const Seeds& seeds, DoctorReport& report) {
    const auto& endpoints = report.endpoints;
    const auto unresponsive = std::ranges::count_if(
        endpoints, [](const DoctorReport::Endpoint& one) { return is_silent(one.diagnosis); });
    const auto others = std::ranges::count_if(
        endpoints, [](const DoctorReport::Endpoint& one) { return has_no_quorum(one.diagnosis); });
    if (unresponsive > others && others > 0 && unresponsive + others == std::ssize(endpoints)) {
        report.store_message = advice::store_name(to_string(seeds.kind)) +
                               " has lost its quorum: " + std::to_string(unresponsive) + " of " +
                               std::to_string(endpoints.size()) +
                               " endpoints do not respond, and no other one can serve a read";
        report.findings.push_back(
            {.kind = std::string(k_quorum_lost),
             .cause = report.store_message,
             .severity = Severity::critical,
             .effect = "There is no failover. Without failsafe_mode, the primary demotes itself",
             .remedy = "Start the servers of the DCS that do not respond. Patroni then recovers by "
                       "itself"});
    }
}

/// A server ends the handshake without a reason that the client could tell apart.
std::string expired_client_certificate(const Seeds& seeds) {
    const std::string& file = seeds.tls.certificate_file;
    const Result<std::string> pem = file.empty() || is_pem(file) ? file : read_named_file(file);
    const auto periods = transport::validities_in(pem ? *pem : "");
    if (periods.empty() || periods.front().ends > wall_now()) {
        return {};
    }
    return "The client certificate " + (is_pem(file) ? "" : escape_untrusted(file) + " ") +
           expiry_warning(periods.front(), wall_now()) + ". Replace it by a new one.";
}

/// A client uses the first endpoint that responds, so each one is checked separately.
void check_endpoints(const Request& request, DoctorReport& report) {
    auto endpoints = diagnose_endpoints(
        request.seeds, {.timeout = request.options.timeout, .log = request.options.client.log});
    if (!endpoints) {
        report.store_message = to_line(endpoints.error());
        report.store_advice = request.seeds.etcd_options.srv_domain.empty()
                                  ? "Exhibitor must list the servers at /exhibitor/v1/cluster/list."
                                  : "Check the DNS records: dig SRV _etcd-client._tcp." +
                                        request.seeds.etcd_options.srv_domain;
        return;
    }
    std::set<std::string> stores;
    const std::string expired = expired_client_certificate(request.seeds);
    const std::string place = request.configured ? request.configured->store->place : "";
    for (auto& diagnosis : *endpoints) {
        if (!diagnosis.store_id.empty()) {
            stores.insert(diagnosis.store_id);
        }
        const bool has_reached_tls =
            diagnosis.error && diagnosis.endpoint.tls && !is_silent(diagnosis);
        const auto advice =
            has_reached_tls && !expired.empty()
                ? expired
                : endpoint_advice(diagnosis, request.seeds, place,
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
        for (const auto& [name, cluster] : client.discover(request.options.timeout / 2).clusters) {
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
        return !client.discover(request.options.timeout / 2).clusters.empty();
    } catch (const Failure&) {
        return false;
    }
}

void add_node_count(std::size_t count, const std::string& evidence,
                    std::vector<DoctorFinding>& findings) {
    if (count == 1 || count == 2) {
        findings.push_back(
            {.kind = "few_dcs_nodes",
             .cause = count == 1 ? "The DCS has one node"
                                 : "The DCS has two nodes, and needs both for a quorum",
             .severity = std::nullopt,
             .evidence = evidence,
             .effect =
                 "If a node fails, there is no failover. Without failsafe_mode, writes stop too",
             .remedy = "Run three nodes on separate hosts",
             .is_risk = count == 2});
    }
}

/// `partner_addrs` can include the own address.
void add_raft_risks(const client_config::Configuration& configuration, DoctorReport& report) {
    const Value* partners = configuration.find("raft.partner_addrs");
    const Value* own = configuration.find("raft.self_addr");
    if (own != nullptr && partners != nullptr && partners->if_array() != nullptr) {
        const auto& others = *partners->if_array();
        add_node_count(others.size() + (std::ranges::count(others, *own) == 0 ? 1 : 0),
                       "raft.self_addr and raft.partner_addrs", report.findings);
    }
}

/// A configuration need not list every node of etcd. A failed endpoint is already a failure.
void add_store_risks(const Request& request, DoctorReport& report) {
    const Seeds::Kind kind = request.seeds.kind;
    const auto has_failed = [](const DoctorReport::Endpoint& one) {
        return one.diagnosis.error.has_value();
    };
    if (report.endpoints.empty() || std::ranges::any_of(report.endpoints, has_failed)) {
        return;
    }
    if (kind == Seeds::Kind::zookeeper && report.endpoints.size() == 2) {
        add_node_count(2, "two servers are configured", report.findings);
    }
    if (kind != Seeds::Kind::etcd2 && kind != Seeds::Kind::etcd3) {
        return;
    }
    const auto nodes = read_etcd_nodes(
        request.seeds, {.timeout = request.options.timeout, .log = request.options.client.log});
    add_node_count(nodes.size(), "", report.findings);
    for (const EtcdNode& node : nodes) {
        // During an election, every node calls itself unhealthy.
        const bool has_served = std::ranges::any_of(report.endpoints, [&](const auto& endpoint) {
            return std::ranges::count(node.client_urls, endpoint.diagnosis.endpoint) > 0;
        });
        if (node.is_healthy == false && !has_served) {
            report.findings.push_back(as_risk(
                {.kind = "dcs_node_down",
                 .cause = "The node " + shown_word(node.name) +
                          " of etcd is unhealthy, or does not respond to this host",
                 .evidence = "etcd has " + std::to_string(nodes.size()) + " voting nodes",
                 .effect =
                     "If it is down, the next failure can end the quorum, and with it all writes",
                 .remedy = "If a second run reports it too, check etcd on that host"}));
        }
    }
}

}  // namespace

bool has_store(const Request& request) {
    return is_store(request.seeds.kind) || request.seeds.kind == Seeds::Kind::registrator;
}

DoctorReport check_store(const Request& request) {
    DoctorReport report;
    if (has_store(request)) {
        check_endpoints(request, report);
        add_store_risks(request, report);
    } else if (request.configured) {
        add_raft_risks(request.configured->configuration, report);
    }
    return report;
}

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

}  // namespace patroni::doctor
