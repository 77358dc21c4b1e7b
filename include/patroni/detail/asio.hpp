#pragma once

// Implementation of patroni/asio.hpp. Include that header instead.

#include <patroni/error.hpp>
#include <patroni/monitor.hpp>
#include <patroni/outcome.hpp>
#include <patroni/runtime.hpp>
#include <patroni/types/callback.hpp>
#include <patroni/types/member_queries.hpp>
#include <patroni/types/operation.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/topology.hpp>

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/associated_cancellation_slot.hpp>
#include <boost/asio/associated_executor.hpp>
#include <boost/asio/async_result.hpp>
#include <boost/asio/cancellation_type.hpp>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>

#include <csignal>
#include <cstddef>
#include <deque>
#include <exception>
#include <future>
#include <memory>
#include <thread>
#include <type_traits>
#include <utility>

namespace [[gnu::visibility("default")]] patroni {

namespace asio_detail {

/// A Runtime and its thread, shared by an AsioLoop and the objects that use it.
class Thread {
public:
    /// The thread blocks signals from its start, so that they reach the program's own threads.
    Thread() {
        struct Mask {
            sigset_t before = {};
            ~Mask() { pthread_sigmask(SIG_SETMASK, &before, nullptr); }
        } mask;
        sigset_t blocked;
        sigfillset(&blocked);
        for (const int fault : {SIGSEGV, SIGBUS, SIGFPE, SIGILL}) {
            sigdelset(&blocked, fault);
        }
        pthread_sigmask(SIG_BLOCK, &blocked, &mask.before);
        thread_ = std::thread([this] { run(); });
    }
    Thread(const Thread&) = delete;
    Thread& operator=(const Thread&) = delete;
    ~Thread() {
        runtime_.post([this] {
            stopping_ = true;
            runtime_.stop();
        });
        thread_.join();
    }

    /// A child process never destroys the object, because it does not have the thread.
    static std::shared_ptr<Thread> create() {
        return {new Thread(), [](Thread* thread) {
                    if (!thread->runtime_.is_inherited()) {
                        delete thread;
                    }
                }};
    }

    Runtime& runtime() noexcept { return runtime_; }

    /// Runs `work` on the thread and waits for it. Rethrows its exceptions.
    template <class Work>
    void call(Work work) {
        if (runtime_.running_in_this_thread()) {
            return work();
        }
        std::promise<void> done;
        runtime_.post([&work, &done] {
            try {
                work();
                done.set_value();
            } catch (...) {
                done.set_exception(std::current_exception());
            }
        });
        done.get_future().get();
    }

private:
    void run() {
        while (!stopping_) {
            try {
                runtime_.run_until_stopped();
            } catch (...) {
                // A function of the user has thrown, which has no effect. Or memory has run out:
                // the affected operation was dropped, and its handler was notified.
                continue;
            }
        }
    }

    Runtime runtime_;
    bool stopping_ = false;  ///< Used only on the thread.
    std::thread thread_;
};

inline Error error_of(ErrorKind kind, const char* message) {
    Error error;
    error.kind = kind;
    error.message = message;
    return error;
}

/// One pending operation with its handler. `start`, `cancel`, `drop` and `complete` run on the
/// loop's thread, `finish` on the handler's executor.
template <class T, class Handler, class Executor>
class Pending : public std::enable_shared_from_this<Pending<T, Handler, Executor>> {
public:
    Pending(Handler handler, const Executor& executor)
        : handler_(std::move(handler)), work_(executor) {}

    /// `told` is the callback. A Failure thrown by `start` becomes the result.
    template <class Start, class Told>
    void start(Start& start, Told told) {
        starting_ = true;
        try {
            operation_ = start(Callback<void(Result<T>)>(std::move(told)));
        } catch (const Failure& failure) {
            return complete(failure.error());
        } catch (const std::exception&) {
            return complete(error_of(ErrorKind::limit, "no memory to start it"));
        }
        starting_ = false;
        if (dropped_) {
            drop();
        }
    }
    void cancel() {
        Operation operation = operation_;  // A copy, because completion resets `operation_`.
        operation.cancel();
    }
    /// Called when the callback is destroyed without a call.
    void drop() {
        dropped_ = true;
        if (!starting_) {
            auto error = error_of(ErrorKind::cancelled, "what it was started on went away");
            error.delivery = Delivery::may_have_been_sent;
            complete(std::move(error));
        }
    }
    void complete(Result<T> result) {
        operation_ = Operation();
        boost::asio::post(work_.get_executor(),
                          [self = this->shared_from_this(), result = std::move(result)]() mutable {
                              self->finish(std::move(result));
                          });
    }

private:
    void finish(Result<T> result) {
        if (auto slot = boost::asio::get_associated_cancellation_slot(handler_);
            slot.is_connected()) {
            slot.clear();
        }
        Handler handler(std::move(handler_));
        work_.reset();
        std::move(handler)(std::move(result));
    }

    Handler handler_;
    boost::asio::executor_work_guard<Executor> work_;
    Operation operation_;
    bool starting_ = false;
    bool dropped_ = false;
};

/// The callback passed to the library. The library drops callbacks when their object is destroyed,
/// but a completion handler must always be called. So the destructor completes the operation.
template <class T, class State>
class Told {
public:
    explicit Told(std::shared_ptr<State> state) : state_(std::move(state)) {}
    Told(Told&&) noexcept = default;
    Told& operator=(Told&&) = delete;
    ~Told() {
        if (state_ != nullptr) {
            state_->drop();
        }
    }

    void operator()(Result<T> result) {
        std::exchange(state_, nullptr)->complete(std::move(result));
    }

private:
    std::shared_ptr<State> state_;
};

/// The initiation of async_initiate: starts the operation on the loop's thread.
template <class T>
class Initiation {
public:
    using executor_type = boost::asio::any_io_executor;

    Initiation(std::shared_ptr<Thread> thread, executor_type executor, bool may_change)
        : thread_(std::move(thread)), executor_(std::move(executor)), may_change_(may_change) {}

    executor_type get_executor() const noexcept { return executor_; }

    /// `start(callback) -> Operation` runs on the loop's thread.
    template <class Handler, class Start>
    void operator()(Handler&& handler, Start start) const {
        using Kept = std::decay_t<Handler>;
        const auto executor = boost::asio::get_associated_executor(handler, executor_);
        using State = Pending<T, Kept, std::decay_t<decltype(executor)>>;
        auto slot = boost::asio::get_associated_cancellation_slot(handler);
        const auto state = std::make_shared<State>(std::forward<Handler>(handler), executor);
        if (thread_->runtime().is_inherited()) {
            return state->complete(error_of(
                ErrorKind::config,
                "this AsioLoop belongs to the parent process. Create a new one after fork()"));
        }
        if (slot.is_connected()) {
            listen(slot, state);
        }
        thread_->runtime().post(
            [state, start = std::move(start), told = Told<T, State>(state)]() mutable {
                state->start(start, std::move(told));
            });
    }

private:
    template <class Slot, class State>
    void listen(Slot& slot, const std::shared_ptr<State>& state) const {
        slot.assign([thread = std::weak_ptr(thread_), may_change = may_change_,
                     weak = std::weak_ptr(state)](boost::asio::cancellation_type type) {
            using boost::asio::cancellation_type;
            auto heeded = cancellation_type::terminal | cancellation_type::partial;
            if (!may_change) {
                heeded = heeded | cancellation_type::total;
            }
            const auto alive = thread.lock();
            if (alive == nullptr || alive->runtime().is_inherited() ||
                (type & heeded) == cancellation_type::none) {
                return;
            }
            alive->runtime().post([weak] {
                if (const auto pending = weak.lock()) {
                    pending->cancel();
                }
            });
        });
    }

    std::shared_ptr<Thread> thread_;
    executor_type executor_;
    bool may_change_;
};

/// A Member, Client, Monitor or Store on the thread of an AsioLoop. It is created, used and
/// destroyed only there, because these classes are not thread-safe.
template <class Object>
class Hosted {
public:
    using executor_type = boost::asio::any_io_executor;

    template <class... Arguments>
    Hosted(executor_type executor, std::shared_ptr<Thread> thread, Arguments&&... arguments)
        : thread_(std::move(thread)), executor_(std::move(executor)) {
        thread_->call([&] {
            object_ =
                std::make_unique<Object>(thread_->runtime(), std::forward<Arguments>(arguments)...);
        });
    }
    /// For an object that uses the Runtime of a Monitor.
    template <class Source, class Options>
    Hosted(executor_type executor, const Hosted<Source>& source, Options options)
        : thread_(source.thread()), executor_(std::move(executor)) {
        thread_->call([&] {
            object_ = std::make_unique<Object>(source.shared().monitor, std::move(options));
        });
    }
    Hosted(const Hosted&) = delete;
    Hosted& operator=(const Hosted&) = delete;
    ~Hosted() {
        if (thread_->runtime().is_inherited()) {
            [[maybe_unused]] const Object* abandoned = object_.release();
            return;
        }
        thread_->call([this] { object_.reset(); });
    }

    executor_type get_executor() const noexcept { return executor_; }

    /// `start(object, callback) -> Operation`.
    template <class T, class Start, class Token>
    auto launch(bool may_change, Start start, Token&& token) {
        return boost::asio::async_initiate<Token, void(Result<T>)>(
            Initiation<T>(thread_, executor_, may_change), token,
            [object = object_.get(),
             start = std::move(start)](Callback<void(Result<T>)> done) mutable {
                return start(*object, std::move(done));
            });
    }

    /// Returns `work(object)`, and waits for the loop's thread.
    template <class Work>
    auto call(Work work) const {
        std::invoke_result_t<Work&, Object&> result{};
        thread_->call([&] { result = work(*object_); });
        return result;
    }

    /// Only for thread-safe objects.
    Object& shared() const noexcept { return *object_; }
    const std::shared_ptr<Thread>& thread() const noexcept { return thread_; }

private:
    std::shared_ptr<Thread> thread_;
    executor_type executor_;
    std::unique_ptr<Object> object_;
};

/// A Monitor with a queue of events. Only `monitor` is thread-safe.
class EventfulMonitor {
public:
    template <class... Arguments>
    explicit EventfulMonitor(Arguments&&... arguments)
        : monitor(std::forward<Arguments>(arguments)...) {}
    ~EventfulMonitor() { listening_.cancel(); }
    EventfulMonitor(const EventfulMonitor&) = delete;
    EventfulMonitor& operator=(const EventfulMonitor&) = delete;

    Operation next(Callback<void(Result<TopologyEvent>)> done) {
        if (wanted_) {
            done(error_of(ErrorKind::config, "another call is already waiting for the next event"));
            return {};
        }
        if (!is_listening_) {
            is_listening_ = true;
            listening_ = monitor.start_events([this](const TopologyEvent& event) { take(event); });
        }
        wanted_ = std::move(done);
        give();
        return !wanted_ ? Operation() : Operation([this] {
            std::exchange(wanted_, nullptr)(error_of(ErrorKind::cancelled, "it was cancelled"));
        });
    }

    Monitor monitor;

private:
    static constexpr std::size_t k_most_events = 10'000;

    void take(const TopologyEvent& event) {
        if (!is_listening_) {
            return;
        }
        events_.emplace_back(event);
        // After `ended`, the next call subscribes again and gets the same event.
        is_listening_ = event.kind != TopologyEvent::Kind::ended;
        if (events_.size() > k_most_events) {
            events_.clear();
            events_.emplace_back(error_of(ErrorKind::limit, "too many events were not asked for"));
            is_listening_ = false;
            listening_.cancel();
        }
        give();
    }
    void give() {
        if (wanted_ && !events_.empty()) {
            Result<TopologyEvent> event = std::move(events_.front());
            events_.pop_front();
            std::exchange(wanted_, nullptr)(std::move(event));
        }
    }

    std::deque<Result<TopologyEvent>> events_;
    Callback<void(Result<TopologyEvent>)> wanted_;
    Operation listening_;
    bool is_listening_ = false;
};

/// True for writes, which end differently when they are cancelled.
template <class Request>
bool may_change(const Request&) {
    return std::is_same_v<typename Request::Data, Outcome>;
}
inline bool may_change(const RawRequest& request) {
    return !request.is_read();
}

}  // namespace asio_detail

}  // namespace patroni
