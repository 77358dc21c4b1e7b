#include "entry_points/sql_check.hpp"

#include "base/cluster_name.hpp"
#include "base/deadline_after.hpp"
#include "base/operation_of.hpp"
#include "base/start_thread.hpp"
#include "observe/member_notes.hpp"

#include <exception>
#include <optional>
#include <vector>

namespace patroni {

/// Only the thread of the loop uses it.
struct SqlWorker::Job {
    sql_check::PrimarySession::Time deadline;
    std::optional<sql_check::Evidence> result;
    std::vector<Operation> timers;  ///< Of the callers. They keep the loop running.

    void finish(sql_check::Evidence evidence) {
        result = std::move(evidence);
        for (Operation& timer : std::exchange(timers, {})) {
            timer.cancel();
        }
    }
};

SqlWorker::~SqlWorker() {
    session_.stop();
    if (thread_.joinable()) {
        thread_.join();
    }
}

bool SqlWorker::is_busy() const {
    return job_ && !job_->result;
}

Operation SqlWorker::start(sql_check::Target target,
                           Callback<void(const sql_check::Evidence&)> done) {
    const bool is_first = !is_busy();
    if (is_first) {
        job_ = std::make_shared<Job>();
        job_->deadline =
            deadline_after(timeout_ - timeout_ / 50);  // Its own error has more detail.
    }
    Operation timer = loop_.http().wait(
        timeout_, [job = job_, member = target.member, done = std::move(done)]() mutable {
            if (job->result && job->result->member == member) {
                return done(*job->result);
            }
            done(sql_check::Evidence{.member = member, .error = "no response in time"});
        });
    job_->timers.push_back(timer);
    if (is_first) {
        resolve(std::move(target));
    }
    return timer;
}

void SqlWorker::resolve(sql_check::Target target) {
    if (!target.address) {
        return job_->finish(
            {.member = target.member,
             .error = "no address of its PostgreSQL is known that this host can reach"});
    }
    if (!target.ips.empty()) {
        return run(std::move(target));
    }
    const std::string host = target.address->host;
    loop_.http().find_addresses(host, [weak = weak_from_this(), target = std::move(target)](
                                          Result<std::vector<std::string>> ips) mutable {
        const auto self = weak.lock();
        if (self && ips) {
            target.ips = *std::move(ips);
            self->run(std::move(target));
        } else if (self) {
            self->job_->finish({.member = target.member, .error = to_line(ips.error())});
        }
    });
}

void SqlWorker::run(sql_check::Target target) {
    if (thread_.joinable()) {
        thread_.join();  // It has posted its result.
    }
    const std::string member = target.member;
    auto work = [this, job = std::weak_ptr(job_), deadline = job_->deadline,
                 target = std::move(target)] {
        sql_check::Evidence evidence;
        try {
            evidence = session_.examine(target, deadline);
        } catch (const std::exception& error) {
            evidence = {.member = target.member, .error = error.what()};
        }
        loop_.runtime().post([job, evidence = std::move(evidence)]() mutable {
            if (const auto waiting = job.lock()) {
                waiting->finish(std::move(evidence));
            }
        });
    };
    try {
        thread_ = start_thread(std::move(work));
    } catch (const Failure& failure) {
        job_->finish({.member = member, .error = failure.error().message});
    }
}

namespace {

struct PendingLogins {
    StatusReport report;
    Callback<void(Result<StatusReport>)> done;
    std::vector<Operation> operations;
    std::size_t pending = 1;
    bool is_cancelled = false;

    void cancel() {
        is_cancelled = true;
        for (Operation& operation : operations) {
            operation.cancel();
        }
    }

    void end_one() {
        if (--pending > 0) {
            return;
        }
        if (is_cancelled) {
            return done(Error{.kind = ErrorKind::cancelled, .message = "status was cancelled"});
        }
        done(std::move(report));
    }
};

}  // namespace

Operation SqlCheck::start(StatusReport report, Callback<void(Result<StatusReport>)> done) {
    if (!options_.is_enabled()) {
        done(std::move(report));
        return {};
    }
    const auto logins = std::make_shared<PendingLogins>();
    logins->report = std::move(report);
    logins->done = std::move(done);
    for (ClusterStatus& cluster : logins->report.clusters) {
        if (!selects_cluster(scope_, cluster.scope) || !cluster.primary ||
            observe::notes_of(*cluster.leader()).is_postgres_hung) {
            continue;
        }
        auto& worker = workers_[cluster.scope + "/" + cluster.system_identifier.value_or("")];
        if (!worker) {
            worker = std::make_shared<SqlWorker>(loop_, options_, std::chrono::seconds(0));
        }
        ++logins->pending;
        logins->operations.push_back(
            worker->start(sql_check::target_of(*cluster.leader(), cluster),
                          [logins, &cluster](const sql_check::Evidence& evidence) {
                              sql_check::add_evidence(evidence, cluster);
                              logins->end_one();
                          }));
    }
    // Their clusters are gone, or have no primary.
    std::erase_if(workers_, [](const auto& worker) { return !worker.second->is_busy(); });
    logins->end_one();
    return operation_of(logins);
}

}  // namespace patroni
