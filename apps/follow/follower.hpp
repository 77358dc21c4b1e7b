#pragma once

#include "follow/client_request.hpp"
#include "follow/followed.hpp"
#include "follow/reusable_answers.hpp"
#include "monitor/store_warning.hpp"
#include "patctl/commands/background_command.hpp"
#include "transport/loop_timer.hpp"

#include <patroni/pool_guard.hpp>
#include <patroni/types/operation.hpp>

#include <chrono>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

namespace follow {

/// Prints the events for one client and answers its requests, on the thread of the runtime.
class Follower {
public:
    /// `followed` must outlive this object. `print` must not destroy it.
    Follower(Followed& followed, std::function<void(const std::string&)> print);
    /// Stops the changes, and waits for their ends.
    ~Follower();
    Follower(const Follower&) = delete;
    Follower& operator=(const Follower&) = delete;

    void on_line(std::string_view line);
    /// `on_idle` is called when all requests are answered, but never if there was none: such a
    /// client only wants the events.
    void on_input_end(std::function<void()> on_idle);

private:
    using Pool = std::tuple<std::string, std::optional<int>, bool>;
    struct RunningChange {
        patroni::Value id;
        std::optional<patctl::BackgroundCommand> thread = std::nullopt;
    };

    void print(const patroni::Value& line) const;
    void observe_replicas(bool is_observing);
    void send_heartbeat();
    /// The shortest one of the clusters to which this client writes; nullopt: there is none.
    std::optional<std::chrono::milliseconds> write_permission() const;
    void on_event(const patroni::TopologyEvent& event);
    void withdraw_answers();
    patroni::Value answer_to(const Select& select, const patroni::Selection& selection);
    void answer(const patroni::Value& id, patroni::Result<patroni::Value> answer);
    void finish_request();
    void handle(const patroni::Value& id, const Select& select);
    void handle(const patroni::Value& id, const Report& report);
    void handle(const patroni::Value& id, CheckIdentity check);
    void handle(const patroni::Value& id, const Cancel& cancel);
    void handle(const patroni::Value& id, const Observe& observe);
    void handle(const patroni::Value& id, const Status& status);
    void handle(const patroni::Value& id, const Known& known);
    void handle(const patroni::Value& id, const ForgetMember& forget);
    void handle(const patroni::Value& id, const ForgetCluster& forget);
    void handle(const patroni::Value& id, Discover discover);
    void handle(const patroni::Value& id, Get get);
    void handle(const patroni::Value& id, Wait wait);
    void handle(const patroni::Value& id, Record record);
    void handle(const patroni::Value& id, const Change& change);
    void fail_select(const patroni::Value& id, const patroni::Error& error,
                     std::chrono::steady_clock::time_point deadline);
    template <class Read>
    void start_command(const patroni::Value& id, const Read& read);
    /// Returns false, and answers with an error, if `operations_` cannot take this id.
    bool can_begin_operation(const patroni::Value& id);
    void end_operation(const patroni::Value& id, patroni::Result<patroni::Value> result);
    /// Returns false, and answers with an error, if too many queries are open.
    bool begin_query(const patroni::Value& id);
    /// The default is the scope of this process. Without one, the library chooses the cluster.
    std::string scope_of(const std::string& requested) const;
    /// The default is the coordinator's group of a Citus cluster.
    std::optional<int> group_of(const std::string& scope, std::optional<int> requested) const;
    patroni::Result<patctl::CommandTask> task_for(const Change& change) const;
    /// Requests with and without a scope share the guard of a cluster.
    patroni::PoolGuard& pool_guard(const patroni::Topology& cluster,
                                   patroni::Selector::Target target);

    /// The shared Monitor can call back after this object was destroyed.
    template <class Work>
    auto while_alive(Work work) {
        return [alive = std::weak_ptr(alive_), work = std::move(work)](const auto& argument) {
            if (!alive.expired()) {
                work(argument);
            }
        };
    }

    Followed& followed_;
    std::function<void(const std::string&)> print_;
    patroni::transport::LoopTimer heartbeat_timer_;
    bool is_permission_suspended_ = false;  ///< By the last heartbeat.
    ReusableAnswers reusable_answers_;
    std::shared_ptr<patroni::monitor::StoreWarning::Listener> on_store_warning_;
    patroni::Operation events_;
    patroni::Operation observer_;
    std::map<Pool, std::unique_ptr<patroni::PoolGuard>> guards_;
    std::shared_ptr<const patroni::Topology> printed_;
    std::map<std::string, patroni::Operation> operations_;  ///< By the id as JSON.
    std::list<RunningChange> changes_;
    std::size_t open_queries_ = 0;
    std::size_t open_requests_ = 0;
    bool has_requests_ = false;
    std::function<void()> on_idle_;
    std::shared_ptr<const bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace follow
