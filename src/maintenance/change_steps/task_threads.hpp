#pragma once

#include "base/owning_process.hpp"
#include "entry_points/inherited.hpp"
#include "entry_points/user_callback.hpp"
#include "transport/loop_timer.hpp"

#include <patroni/member.hpp>
#include <patroni/runtime.hpp>
#include <patroni/types/callback.hpp>
#include <patroni/types/operation.hpp>
#include <patroni/types/result.hpp>

#include <functional>
#include <memory>
#include <set>
#include <stop_token>
#include <thread>
#include <utility>

namespace patroni::change_steps {

/// The thread of one task. Only the Runtime's thread uses this object.
class TaskThread : public std::enable_shared_from_this<TaskThread> {
public:
    /// `stop` cancels the task too.
    TaskThread(Runtime& runtime, const std::stop_token& stop);
    /// Cancels the task, and waits for its end.
    ~TaskThread();
    TaskThread(const TaskThread&) = delete;
    TaskThread& operator=(const TaskThread&) = delete;

    std::stop_token stop_token() const { return stop_.get_token(); }
    void cancel() { stop_.request_stop(); }

    /// Returns a function for the task's thread. It posts a call with a copy of its argument, which
    /// is dropped if this object is destroyed first.
    template <class Copy, class Argument>
    std::function<void(Argument)> on_runtime(std::function<void(Argument)> function) {
        if (!function) {
            return nullptr;
        }
        const auto shared = std::make_shared<std::function<void(Argument)>>(
            user_callback(runtime_, std::move(function)));
        return [&runtime = runtime_, task = weak_from_this(), shared](Argument argument) {
            runtime.post([task, shared, copy = Copy(argument)] {
                if (!task.expired()) {
                    (*shared)(copy);
                }
            });
        };
    }
    /// The same for the log and the trace.
    MemberOptions on_runtime(MemberOptions options);

    /// Calls `work` on the thread, and then `done` on the Runtime's. Throws Failure (limit).
    void start(Callback<void()> work, Callback<void()> done);

private:
    Runtime& runtime_;
    transport::LoopTimer pending_;  ///< So that `Runtime::run` does not return.
    std::stop_source stop_;
    std::stop_callback<std::function<void()>> on_stop_;
    Callback<void()> done_;
    std::thread thread_;
};

/// Makes blocking tasks asynchronous. Its destructor cancels them, and drops their callbacks.
class TaskThreads {
public:
    /// `work` may throw Failure.
    template <class T>
    Operation start(const std::shared_ptr<TaskThread>& thread, Callback<T()> work,
                    Callback<void(Result<T>)> done) {
        const auto result = std::make_shared<Result<T>>();
        const std::weak_ptr<TaskThread> weak = thread;
        thread->start([result, work = std::move(work)]() mutable { *result = result_of(work); },
                      [this, weak, result, done = std::move(done)]() mutable {
                          threads_.erase(weak.lock());
                          done(std::move(*result));
                      });
        threads_.insert(thread);
        return only_for(owner_, Operation([weak] {
                            if (const auto running = weak.lock()) {
                                running->cancel();
                            }
                        }));
    }

private:
    /// No exception may leave a thread.
    template <class T>
    static Result<T> result_of(Callback<T()>& work) {
        try {
            return work();
        } catch (const Failure& failure) {
            return failure.error();
        } catch (...) {
            return Error{.kind = ErrorKind::internal,
                         .message = "the task has ended with an exception. Check the cluster",
                         .delivery = Delivery::may_have_been_sent};
        }
    }

    OwningProcess owner_;
    std::set<std::shared_ptr<TaskThread>> threads_;
};

}  // namespace patroni::change_steps
