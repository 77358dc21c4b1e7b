#pragma once

#include "change/cluster_io.hpp"
#include "client/call_loop.hpp"
#include "rest/member_access.hpp"

#include <patroni/operations.hpp>
#include <patroni/store.hpp>

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace patroni {

/// The requests of a change, without its checks. Operations and Maintenance add those. Callbacks
/// are never called from within a function.
class ChangeClient {
public:
    /// `runtime` is nullptr for an own loop.
    ChangeClient(Runtime* runtime, Seeds seeds, OperationsOptions options);

    CallLoop& loop() noexcept { return loop_; }
    const change::ClusterIo& io() const noexcept { return io_; }
    const OwningProcess& owner() const noexcept { return loop_.owner(); }

    Operation read_plan(std::string scope, Action action, std::optional<int> group,
                        Callback<void(Result<OperationPlan>)> done);
    Operation send(OperationPlan plan, Callback<void(Result<OperationResult>)> done);
    Operation verify(OperationPlan plan, OperationResult result, std::chrono::milliseconds timeout,
                     Callback<void(Result<Outcome>)> done);
    Operation watch(const OperationPlan& plan,
                    Callback<void(std::shared_ptr<const Cluster>)> on_change);
    /// The member gets three quarters of the time. The rest is for the DCS, which is needed if the
    /// member does not respond.
    Operation change_leader(LeaderRequest request, std::chrono::milliseconds timeout,
                            Callback<void(Result<LeaderResult>)> done);
    /// Returns Patroni's response unchanged, for programs such as the drop-in for patronictl.
    Operation ask(Origin member, const RawRequest& request, std::chrono::milliseconds timeout,
                  Callback<void(Result<Reply<RawRequest::Data>>)> done);

    /// `CallLoop::block`; `reset` must replace what the caller has on the loop.
    template <class T, class Start>
    T block(Start start_operation, const std::function<void()>& reset) {
        leader_change_deadline_ = std::chrono::steady_clock::time_point::max();
        return loop_.block<T>(std::move(start_operation), [&] {
            if (store_) {
                make_store();
            }
            reset();
        });
    }

private:
    /// A watch of the caller, which a verification uses as well.
    struct SharedWatch {
        std::shared_ptr<const Cluster> now;  ///< nullptr before the first state, and at the end.
        change::ClusterIo::OnClusterChanged on_verify;
    };

    void use_scope_of_seeds(std::string& scope) const;
    /// Order of precedence: `timeout`, the options, the default of the request.
    transport::SteadyTime deadline_of(std::string_view method, std::string_view target,
                                      std::chrono::milliseconds timeout) const;
    /// At least 1 ms, so that the error is that of the DCS.
    std::chrono::milliseconds store_timeout() const;
    void make_store();
    void make_io();
    /// Uses the watch of the caller if there is one for this cluster.
    Operation verification_watch(const std::string& scope, std::optional<int> group,
                                 change::ClusterIo::OnClusterChanged changed);
    Operation watch_store(const std::string& scope, std::optional<int> group,
                          Callback<void(std::shared_ptr<const Cluster>)> changed);

    /// Calls `done` after this function has returned.
    template <class T>
    Operation fail(Error error, Callback<void(Result<T>)> done) {
        return loop_.http().wait(std::chrono::milliseconds(0),
                                 [error = std::move(error), done = std::move(done)]() mutable {
                                     done(std::move(error));
                                 });
    }

    CallLoop loop_;
    Seeds seeds_;
    OperationsOptions options_;
    rest::MemberAccess access_;
    /// The deadline of a leader change, including the writes to the DCS.
    std::chrono::steady_clock::time_point leader_change_deadline_ =
        std::chrono::steady_clock::time_point::max();
    change::ClusterIo io_;
    std::shared_ptr<SharedWatch> watch_;  ///< nullptr if there is none.
    std::optional<Store> store_;          ///< nullopt if the seeds name members.
};

}  // namespace patroni
