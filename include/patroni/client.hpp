#pragma once

#include <patroni/log.hpp>
#include <patroni/runtime.hpp>
#include <patroni/seeds.hpp>
#include <patroni/status.hpp>
#include <patroni/types/callback.hpp>
#include <patroni/types/discovery.hpp>
#include <patroni/types/operation.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/sql_options.hpp>
#include <patroni/types/tls_settings.hpp>

#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

/// Contains all of libpatroni. Start with Client, Monitor or Maintenance.
namespace [[gnu::visibility("default")]] patroni {

/// How `Client::status` finds the other site of a cluster. It always compares the clusters of one
/// report, and remembers their partnerships.
struct PartnerOptions {
    /// If true, it also queries partners that the report lacks, within the same timeout. For a
    /// standby cluster without a known partner, it searches the DCS once.
    bool are_read = false;
    /// The source of a partner that cannot be recognized.
    std::optional<Seeds> named = {};
    /// From earlier runs. Without them, a promoted standby cluster looks like a restored copy.
    std::vector<Partnership> known = {};
};

/// Options of a Client. Clusters without TLS need none.
struct ClientOptions {
    /// For members that use HTTPS.
    TlsSettings member_tls = {};
    /// The limit for all members together. Each member gets at most one connection at a time.
    std::size_t max_connections = 256;
    /// Called once if a response takes longer than `waiting_after`. The argument has the names of
    /// the members that have not responded, or the endpoint of the source.
    std::function<void(const std::vector<std::string>&)> on_waiting = {};
    std::chrono::milliseconds waiting_after{300};  ///< The delay of `on_waiting`.
    /// The result of `Client::known` in the last run of the program. `status` queries these members
    /// if the source does not respond, and reports those that it no longer lists.
    Known known = {};
    /// If true, `status` names members from registrator as Patroni and Maintenance do. Otherwise
    /// they have the names of their containers.
    bool uses_member_names = false;
    /// Receives events with a level, including one for each request.
    Log log = {};
    /// In Kubernetes: if this user may not reach the pods, `status` judges a cluster by what its
    /// pods publish, and adds the problem "not_queried" to the report. Otherwise it is `unknown`.
    bool accepts_published = false;
    PartnerOptions partners = {};  ///< For standby clusters and their upstream clusters.
    SqlOptions sql = {};           ///< Whether `status` logs in to the primary.
};

/// Finds the members of Patroni clusters and reports their status. To find out where to connect,
/// use a Monitor.
///
///     patroni::Client client{"http://10.0.0.1:8008"};
///     patroni::StatusReport report = client.status(std::chrono::seconds(2));
///
/// Keep one client and reuse it: it remembers which requests an unhealthy cluster must not get. New
/// members are included. The address of one running member, or of the DCS, is enough.
///
/// Blocking functions run the client's own event loop on the calling thread. Several threads may
/// use such a client; their calls wait for each other, within their timeouts. The `start_`
/// functions need a client on a Runtime, which may be used only on the Runtime's thread.
///
/// If the process runs out of file descriptors, a call throws Failure (limit), or the affected
/// members have an error of that kind. If it runs out of memory, blocking functions throw
/// std::bad_alloc. They can be called again.
///
/// Runtime describes exceptions from callbacks, and `fork`: a child process needs its own object.
class Client {
public:
    /// Calls use this if their timeout is omitted or zero.
    static constexpr std::chrono::milliseconds default_timeout{2500};

    /// `source` is the REST URL of one member ("http://10.0.0.1:8008") or the URL of the DCS
    /// ("etcd3://10.0.0.1"); see `Seeds::from_url`. Throws Failure (config) if it is invalid.
    explicit Client(std::string_view source, ClientOptions options = {});
    /// Uses any source. Nothing is sent before the first call.
    explicit Client(Seeds seeds, ClientOptions options = {});
    /// Uses the caller's event loop, which must outlive the client.
    Client(Runtime& runtime, Seeds seeds, ClientOptions options = {});
    ~Client();
    Client(Client&&) noexcept;
    Client& operator=(Client&&) noexcept;

    /// Lists the members' REST APIs without querying them. The list comes from the DCS, or from
    /// `GET /cluster` of one member. Throws Failure if the source cannot be read. Its kind is
    /// resolve, connect_refused, unreachable, timeout, reset, tls, protocol, decode, unauthorized,
    /// not_found, unsupported, limit or config. Registrator has no scopes, so its list is complete
    /// even with `Seeds::scope`.
    Discovery discover(std::chrono::milliseconds timeout = default_timeout);

    /// Finds the members, queries all of them in parallel, and rates each cluster. Each member gets
    /// `GET /patroni`. A member that does not respond has a row with its error. If the source does
    /// not respond, the members known from before are queried, and the first problem of the report
    /// describes it. Throws like `discover`. Takes at most `timeout`, plus `SqlOptions::timeout`
    /// with a login.
    ///
    /// With `Seeds::scope`, it reports only that cluster, and throws Failure (not_found) without
    /// it. Containers that are known to be in other clusters then get no request, unless this
    /// cluster lacks its leader or a member.
    ///
    /// Without a DCS, one member also gets `GET /cluster`, unless the members have lost their DCS.
    /// Later calls reuse that response until a member reports a change, for less than a minute. So
    /// a new setting or a scheduled switchover can appear that much later.
    StatusReport status(std::chrono::milliseconds timeout = default_timeout);

    /// Returns how long a program that repeats `status` should wait before the next call, so that
    /// its requests do not harm the cluster (docs/operations/load.md). It is thread-safe.
    std::chrono::milliseconds status_delay() const;

    /// Returns what `status` has learned about the members. Save it with `known_to_json`. This and
    /// the next three functions send nothing, and are thread-safe.
    Known known() const;
    /// Adds what another Client or a Monitor of the same source knows. The newer facts are kept.
    void remember(const Known& known);
    /// Stops reporting a member that was removed for good, until it responds again. `member` is any
    /// of its names, or `host:port` of its REST API. An empty `scope` means any cluster. Returns
    /// false unless the last `status` had such a member without a response. Throws Failure (config)
    /// if it had several.
    bool forget_member(std::string_view member, std::string_view scope = {});
    /// Stops reporting a cluster that was removed as a whole, until one of its members responds
    /// again. Returns false if the cluster is unknown, or if the last `status` still found it: one
    /// of its containers responded, or the DCS listed a member.
    bool forget_cluster(std::string_view scope);

    /// Asynchronous versions. The callback is called once on the Runtime's thread, never from
    /// within these functions. It is dropped if the client is destroyed first. They throw Failure
    /// (config) without a Runtime.
    Operation start_discover(std::chrono::milliseconds timeout,
                             Callback<void(Result<Discovery>)> done);
    /// Asynchronous version of `status`; see `start_discover`.
    Operation start_status(std::chrono::milliseconds timeout,
                           Callback<void(Result<StatusReport>)> done);
    /// Like `start_status`, for one cluster that was just read from the DCS, such as
    /// `OperationPlan::seen`. Queries only its members.
    Operation start_status(const Cluster& published, std::chrono::milliseconds timeout,
                           Callback<void(Result<StatusReport>)> done);

private:
    class Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace patroni
