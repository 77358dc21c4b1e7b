#pragma once

/// @file
/// The part of Pool that does not depend on the driver. It is not for users, and can change in any
/// release.

#include <patroni/monitor.hpp>
#include <patroni/types/commit_position.hpp>
#include <patroni/types/pool_driver.hpp>
#include <patroni/types/pool_options.hpp>
#include <patroni/types/pool_statistics.hpp>
#include <patroni/types/url.hpp>

#include <chrono>
#include <exception>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace [[gnu::visibility("default")]] patroni {

class PoolCore {
public:
    /// A connection of the driver, which stays valid until `release`.
    struct Slot {
        std::shared_ptr<void> connection;
        int socket = -1;
        HostPort endpoint = {};
        std::function<void()> cancel = {};  ///< See PoolDriverWithCancel. It can be empty.
    };
    using Time = std::chrono::steady_clock::time_point;
    using Connect = std::function<Slot(const HostPort&)>;
    using ReadSqlstate = std::function<std::optional<std::string>(const std::exception&)>;
    /// How far an attempt has got.
    enum class Stage {
        working,            ///< No COMMIT was sent.
        committed_by_work,  ///< The user's function may have committed.
        committing,         ///< The pool may have sent COMMIT.
    };
    /// It runs the user's function, calls `prepare_commit`, and commits.
    using Attempt = std::function<void(const Slot&, Stage&)>;
    /// Further functions of the driver. Each can be empty.
    struct SessionFunctions {
        std::function<int(const Slot&)> socket = {};
        std::function<void(const Slot&)> begin_and_roll_back = {};
        std::function<PoolSessionState(const Slot&)> state = {};
        std::function<std::string(const Slot&, const char*)> query_value = {};
        std::function<void(const Slot&)> on_connect = {};
    };

    PoolCore(Monitor& monitor, PoolOptions options, Connect connect, ReadSqlstate sqlstate,
             SessionFunctions session);
    ~PoolCore();
    PoolCore(const PoolCore&) = delete;
    PoolCore& operator=(const PoolCore&) = delete;

    const Slot& acquire(const PoolCallOptions& options = {});
    void report_error(const Slot& slot, std::string_view sqlstate);
    void release(const Slot& slot, bool is_reusable) noexcept;
    /// Stores the position of the commit unless `position` is nullptr.
    ///
    /// A call from PoolWorkers has waited already, so it brings the end of its first wait. If it
    /// has a timeout, that is also the end of the whole call.
    void run_transaction(const Attempt& attempt, const PoolCallOptions& options,
                         CommitPosition* position, std::optional<Time> wait_deadline);
    /// Throws if the transaction must not be committed.
    void prepare_commit(const Slot& slot, CommitPosition* position);
    PoolStatistics statistics() const;
    void close();

    /// The options, with the defaults filled in.
    const PoolOptions& options() const noexcept;
    /// The statistics count a call as waiting until `end_queued_wait` gets the returned time.
    Time begin_queued_wait() noexcept;
    void end_queued_wait(Time since) noexcept;
    /// The error of a call whose time has ended in the queue.
    Error queue_timeout() const;

private:
    class Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace patroni
