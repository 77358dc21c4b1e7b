#pragma once

#include <patroni/member.hpp>
#include <patroni/operation_plan.hpp>
#include <patroni/runtime.hpp>
#include <patroni/seeds.hpp>
#include <patroni/types/callback.hpp>
#include <patroni/types/operation.hpp>
#include <patroni/types/result.hpp>

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// @cond
#ifdef LIBPATRONI_EXTRA_WARNINGS
#define LIBPATRONI_SUPERSEDED(advice) deprecated(advice)
#else
#define LIBPATRONI_SUPERSEDED(advice)
#endif
/// @endcond

namespace [[gnu::visibility("default")]] patroni {

/// The credentials and limits of an Operations object.
/// @ingroup deprecated_parts
struct OperationsOptions {
    /// Credentials and TLS of the REST API. `trace` and `log` also cover the DCS.
    MemberOptions member = {};
    std::chrono::milliseconds store_timeout{10000};  ///< For each read or write.
    /// The limit for each request to a member. 0: `Capability::timeout`, and for a restart its own
    /// timeout in addition.
    std::chrono::milliseconds member_timeout{0};
    /// The limit for each step before a request is sent: name lookup, connection and TLS handshake.
    std::chrono::milliseconds connect_timeout{1000};
    /// Internal, for the `patronictl` drop-in: the number of retries if no connection can be
    /// opened. GET and DELETE are also retried if the connection is lost later.
    int more_attempts = 0;
    /// Internal, for the `patronictl` drop-in. Each redirect counts as one of `more_attempts`.
    bool follow_redirects = false;
    std::string user_agent = {};  ///< Empty: "libpatroni/VERSION".
};

/// The steps of a change, one by one. New programs use Maintenance, which runs the same steps in
/// one call, reports lost WAL afterwards, and has changes with several steps. Only `plan` is not
/// deprecated.
///
/// - `prepare` reads the cluster, plans the action, and checks it against the members' reports;
/// - `execute` sends the requests to the members, or writes to the DCS if no member responds;
/// - `verify` waits until the cluster has the expected state.
///
/// A request that may have been carried out is never repeated. A switchover or failover without a
/// response is written to the DCS only if nothing has changed since, with compare-and-set. If the
/// leader does not respond before the request, that needs `SwitchLeader::accept_data_loss`.
///
/// Blocking functions run their own event loop on the calling thread. The `start_` functions need
/// an object on a Runtime, and must be called on its thread. Their steps run on
/// a thread of their own, for which the destructor waits. Not thread-safe.
///
/// Runtime describes exceptions from callbacks, and `fork`: a child process needs its own object.
/// @ingroup deprecated_parts
class Operations {
public:
    /// `seeds` of a DCS support all actions. Seeds of members (`api`, `members`, `registrator`) use
    /// the members' own reports. They cannot remove a cluster, or change the leader if no member
    /// responds. Throws Failure (config).
    explicit Operations(Seeds seeds, OperationsOptions options = {});
    /// Uses the caller's event loop, which must outlive this object.
    Operations(Runtime& runtime, Seeds seeds, OperationsOptions options = {});
    ~Operations();
    Operations(Operations&&) noexcept;
    Operations& operator=(Operations&&) noexcept;

    /// Reads the cluster and plans the action. If the action is not possible, the plan has a
    /// `refusal`. Changes nothing. An empty scope means `Seeds::scope`. If that is empty as well,
    /// it means the only cluster of the members, and throws Failure (config) if the source is a
    /// DCS. Throws Failure like `Store::clusters` if the DCS cannot be read.
    ///
    /// The checks are those of Maintenance, and their results are in `OperationPlan::findings`. For
    /// a leader change they wait up to 15 s for a streaming candidate, and 10 s until it has caught
    /// up.
    [[LIBPATRONI_SUPERSEDED("use Maintenance::run")]]
    OperationPlan prepare(std::string_view scope, Action action,
                          std::optional<int> group = std::nullopt);

    /// Like `prepare`, for a cluster that was already read. Sends no requests, so it has no
    /// findings.
    static OperationPlan plan(const Cluster& seen, Action action);

    /// Reads the cluster again, and executes the plan if the cluster still matches it. Otherwise
    /// the outcome is `rejected`: with another leader, after a pause or resume, or if the action
    /// would affect other members or settings. Throws Failure only if nothing was sent, for example
    /// if the cluster cannot be read. A leader change first waits again until the candidate has
    /// caught up.
    [[LIBPATRONI_SUPERSEDED("use Maintenance::run")]]
    OperationResult execute(const OperationPlan& plan);

    /// Reads the cluster, at most once per second, until the plan has succeeded or become
    /// impossible, or the timeout has passed. `unknown` becomes `done` if the effect is visible.
    /// `done` becomes `unknown` (Reason::no_answer) if it is not visible in time, or if the cluster
    /// cannot be read.
    [[LIBPATRONI_SUPERSEDED("use Maintenance::run")]]
    Outcome verify(const OperationPlan& plan, const OperationResult& result,
                   std::chrono::milliseconds timeout);

    /// Unchecked: prefer the action SwitchLeader or FailOver, which Maintenance checks first.
    ///
    /// Sends one switchover or failover without a plan. `timeout` is the limit for the whole call:
    /// three quarters for the member, the rest for the DCS. 0: the limits in the options apply to
    /// each part.
    [[deprecated("Maintenance::run checks a leader change first")]]
    LeaderResult change_leader(LeaderRequest request,
                               std::chrono::milliseconds timeout = std::chrono::milliseconds(0));

    /// Sends one request to one member. An HTTP error status is not an Error. Throws Failure; its
    /// `delivery` shows if the request may have arrived. `timeout` 0: the limit in the options.
    [[deprecated("use Member::call")]]
    Reply<RawRequest::Data> ask(const Origin& member, const RawRequest& request,
                                std::chrono::milliseconds timeout = std::chrono::milliseconds(0));

    /// Asynchronous versions. The callback is called once on the Runtime's thread, never from
    /// within these functions. It is dropped if the object is destroyed first. Cancelling an
    /// operation after something was sent gives an `unknown` outcome. They throw Failure (config)
    /// without a Runtime.
    [[LIBPATRONI_SUPERSEDED("use Maintenance::start")]]
    Operation start_prepare(std::string_view scope, Action action, std::optional<int> group,
                            Callback<void(Result<OperationPlan>)> done);
    /// Asynchronous version of `execute`; see `start_prepare`.
    [[LIBPATRONI_SUPERSEDED("use Maintenance::start")]]
    Operation start_execute(const OperationPlan& plan,
                            Callback<void(Result<OperationResult>)> done);
    /// Asynchronous version of `verify`; see `start_prepare`.
    [[LIBPATRONI_SUPERSEDED("use Maintenance::start")]]
    Operation start_verify(const OperationPlan& plan, const OperationResult& result,
                           std::chrono::milliseconds timeout, Callback<void(Result<Outcome>)> done);
    /// Calls `on_change` with the plan's cluster in the DCS, and with each later state, until the
    /// watch is cancelled. No effect if the source is not a DCS.
    [[LIBPATRONI_SUPERSEDED("use Maintenance::start")]]
    Operation start_watch(const OperationPlan& plan,
                          Callback<void(std::shared_ptr<const Cluster>)> on_change);
    /// Asynchronous version of `change_leader`.
    [[deprecated("Maintenance::start checks a leader change first")]]
    Operation start_change_leader(LeaderRequest request, Callback<void(Result<LeaderResult>)> done);
    /// Asynchronous version of `ask`.
    [[deprecated("use Member::start")]]
    Operation start_ask(const Origin& member, const RawRequest& request,
                        Callback<void(Result<Reply<RawRequest::Data>>)> done);

private:
    class Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace patroni

#undef LIBPATRONI_SUPERSEDED
