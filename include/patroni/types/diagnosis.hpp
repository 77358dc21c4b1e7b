#pragma once

#include <patroni/error.hpp>
#include <patroni/log.hpp>
#include <patroni/seeds.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/url.hpp>

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace [[gnu::visibility("default")]] patroni {

/// One step of a connection to a DCS. The first failed step shows where the fault is.
struct DiagnosisStep {
    enum class State {
        ok,
        failed,
        skipped,  ///< An earlier step failed, or the step does not apply.
    };
    /// One of these, in this order:
    /// - "name": the host name resolves;
    /// - "tcp": the port accepts connections;
    /// - "tls": both sides accept the certificates;
    /// - "answer": the endpoint speaks the protocol of the DCS;
    /// - "auth": the user and password, or the token, are accepted;
    /// - "read": Patroni's keys can be read, in a state confirmed by a quorum;
    /// - "write": the DCS accepts writes. Only for etcd, otherwise `skipped`.
    std::string name;
    State state = State::skipped;
};

/// "ok", "failed", "skipped".
std::string_view to_string(DiagnosisStep::State state) noexcept;

/// The diagnosis of one endpoint of a DCS.
struct EndpointDiagnosis {
    Origin endpoint;
    std::vector<DiagnosisStep> steps;  ///< All steps, in their order.
    /// The error of the failed step; nullopt if no step failed.
    std::optional<Error> error;
    std::string product;  ///< "etcd", "Consul", "Kubernetes"; empty if unknown.
    std::string version;  ///< Untrusted; empty if unknown.
    /// The cluster ID of etcd, untrusted; empty if unknown. Endpoints with different IDs have
    /// different data.
    std::string store_id;
    std::size_t keys = 0;  ///< How many keys were read.
};

/// Options of `diagnose_endpoints` and `forecast_quorum`.
struct DiagnosisOptions {
    std::chrono::milliseconds timeout{2500};  ///< For all endpoints together.
    /// Receives events with a level, including one for each request.
    Log log = {};
};

/// True if the endpoints are those of Consul, with Patroni's own keys or with registrator's
/// entries.
bool is_consul(const Seeds& seeds) noexcept;

/// Finds out why a DCS cannot be read, like `patctl doctor`. It checks all endpoints in parallel
/// and reads the keys of the scope. Without a scope it reads an empty part of the namespace, which
/// is enough to check the permission.
///
/// Endpoints from DNS or Exhibitor are looked up first. If that fails, the function returns an
/// Error. It returns an Error of kind `config` if the seeds are not a DCS. Blocks for at most the
/// timeout.
Result<std::vector<EndpointDiagnosis>> diagnose_endpoints(const Seeds& seeds,
                                                          DiagnosisOptions options = {});

/// What happens to the quorum of the DCS while one host is down.
struct QuorumForecast {
    enum class State {
        unaffected,  ///< No node of the DCS is on the host.
        kept,        ///< A majority of the nodes is healthy and on other hosts.
        lost,        ///< The healthy nodes on other hosts are no majority.
        unknown,     ///< The nodes, their hosts or their health could not be determined.
    };
    State state = State::unknown;
    /// The observations for people, escaped. It is empty if the DCS is unaffected.
    std::string message = {};
};

std::string_view to_string(QuorumForecast::State state) noexcept;

/// Finds out whether the DCS keeps its quorum while a host is down, like `patctl drain`.
/// `host_names` are the names and IP addresses of that one host.
///
/// For etcd, the function reads the list of nodes, resolves their names and requests `/health` from
/// each voting node. A node that does not respond to this host is not counted as healthy. The
/// function logs in only if etcd refuses the list without a login, and then only once. For any
/// other source the result is `unknown`, and nothing is sent. Blocks for at most the timeout.
QuorumForecast forecast_quorum(const Seeds& seeds, const std::vector<std::string>& host_names,
                               DiagnosisOptions options = {});

}  // namespace patroni
