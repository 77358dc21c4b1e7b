#pragma once

#include "entry_points/status_reader.hpp"
#include "transport/loop_timer.hpp"

#include <list>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace patroni::monitor {

/// Answers a Monitor's `status` and `discover` with its roster and its Dispatcher.
///
/// No caller gets a report that was begun before its call. Callers that come while one is running
/// share the next one, so a crowd causes little more load than one caller. Used on the loop.
class StatusCalls : public std::enable_shared_from_this<StatusCalls> {
public:
    /// The references and `store` must outlive this object.
    StatusCalls(CallLoop& loop, requests::Dispatcher& dispatcher, dcs::Backend* store, Seeds seeds,
                const TlsSettings& member_tls, std::shared_ptr<roster::Roster> roster);

    /// Call it before the first status.
    void set_options(ClientOptions options) { options_ = std::move(options); }

    Operation discover(requests::Duration timeout, Callback<void(Result<Discovery>)> done);
    /// An empty `scope` means that of the seeds, or else all clusters.
    Operation status(std::string scope, requests::Duration timeout,
                     Callback<void(Result<StatusReport>)> done);
    /// The running reports begin again, because they would bring the cluster back to the roster.
    void on_cluster_forgotten(const std::string& scope);

private:
    /// Its callback is empty once it has been answered.
    using Caller = std::shared_ptr<Callback<void(Result<StatusReport>)>>;

    /// One report, and the callers that wait for it.
    struct SharedStatus {
        enum class State { gathering, running, outdated };

        SharedStatus(std::string of_scope, requests::Duration with_timeout,
                     boost::asio::io_context& context);

        std::string scope;
        requests::Duration timeout;
        requests::Time deadline;   ///< That of its first caller.
        bool is_extended = false;  ///< After it was outdated. That happens at most once.
        State state = State::gathering;
        std::vector<Caller> callers;
        transport::LoopTimer start;
        std::shared_ptr<StatusReader> reader;
        Operation operation;
    };
    using Entry = std::list<SharedStatus>::iterator;

    Entry find(const std::string& scope, requests::Duration timeout, SharedStatus::State state);
    std::shared_ptr<StatusReader> reader_of(const std::string& scope);
    void run(Entry shared);
    void run_again(Entry shared);
    void answer(Entry shared, const Result<StatusReport>& report);
    void on_report(Entry shared, const Result<StatusReport>& report);

    CallLoop& loop_;
    requests::Dispatcher& dispatcher_;
    dcs::Backend* store_;
    ClientOptions options_;
    std::shared_ptr<roster::Roster> roster_;
    StatusReader discoverer_;
    std::map<std::string, std::shared_ptr<StatusReader>> readers_;  ///< By scope.
    std::list<SharedStatus> statuses_;
};

}  // namespace patroni::monitor
