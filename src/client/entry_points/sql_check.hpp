#pragma once

#include "entry_points/call_loop.hpp"
#include "sql_check/primary_session.hpp"

#include <chrono>
#include <map>
#include <memory>
#include <string>
#include <thread>
#include <utility>

namespace patroni {

/// Runs the PrimarySession of one cluster beside an event loop. It must be in a shared_ptr.
class SqlWorker : public std::enable_shared_from_this<SqlWorker> {
public:
    /// `loop` must outlive this object.
    SqlWorker(CallLoop& loop, const SqlOptions& options, std::chrono::seconds session_lifetime)
        : loop_(loop), timeout_(options.timeout), session_(options, session_lifetime) {}
    /// Cancels a test write, and waits for the session, at most until its timeout.
    ~SqlWorker();
    SqlWorker(const SqlWorker&) = delete;
    SqlWorker& operator=(const SqlWorker&) = delete;

    /// Calls `done` within the timeout, never from within this function. Calls that overlap share
    /// one result, so that only one test write can wait.
    Operation start(sql_check::Target target, Callback<void(const sql_check::Evidence&)> done);
    bool is_busy() const;

private:
    struct Job;

    void resolve(sql_check::Target target);
    void run(sql_check::Target target);

    CallLoop& loop_;
    std::chrono::milliseconds timeout_;
    sql_check::PrimarySession session_;  ///< While a job runs, it belongs to `thread_`.
    std::shared_ptr<Job> job_;
    std::thread thread_;
};

/// Completes the reports of one Client with what a login to each primary shows.
class SqlCheck {
public:
    /// `scope`: the only cluster to log in to, although the source lists others. Empty: all.
    SqlCheck(CallLoop& loop, SqlOptions options, std::string scope)
        : loop_(loop), options_(std::move(options)), scope_(std::move(scope)) {}

    /// `done` is called before this function returns if there is nothing to check.
    Operation start(StatusReport report, Callback<void(Result<StatusReport>)> done);
    void disconnect() { workers_.clear(); }

private:
    CallLoop& loop_;
    SqlOptions options_;
    std::string scope_;
    std::map<std::string, std::shared_ptr<SqlWorker>>
        workers_;  ///< By scope and system identifier.
};

}  // namespace patroni
