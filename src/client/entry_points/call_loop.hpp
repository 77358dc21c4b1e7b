#pragma once

#include "entry_points/inherited.hpp"
#include "entry_points/user_callback.hpp"
#include "transport/http_client.hpp"

#include <patroni/error.hpp>
#include <patroni/runtime.hpp>
#include <patroni/types/callback.hpp>
#include <patroni/types/operation.hpp>
#include <patroni/types/result.hpp>

#include <chrono>
#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <utility>
#include <vector>

namespace patroni {

namespace requests {
class Dispatcher;
}

inline Error cancelled_early() {
    return Error{.kind = ErrorKind::cancelled, .message = "cancelled before anything was sent"};
}

/// The event loop and the HttpClient of a public class (Client, Member, Store, ...). Without a
/// Runtime of the user, `block` runs an own loop on the calling thread, one thread at a time. With
/// one, only the functions with a callback (`begin`) are available.
///
/// Both refuse to work in a child process. Exceptions of the log and of the callback of `begin`
/// do not unwind through the library; see `user_callback`.
///
/// The destructor drops pending operations without calling their callbacks.
class CallLoop {
public:
    /// `runtime` is nullptr for an own loop; otherwise it must outlive this object. Throws Failure
    /// (limit) if the process has too many open files, or (config) if `runtime` is inherited.
    CallLoop(Runtime* runtime, transport::HttpClient::Options options);

    Runtime& runtime() noexcept { return runtime_; }
    const OwningProcess& owner() const noexcept { return owner_; }
    bool is_own() const noexcept { return own_ != nullptr; }
    const Log& log() const noexcept { return options_.log; }
    transport::HttpClient& http() noexcept { return *http_; }
    /// Polls members with `http`, and is replaced together with it.
    requests::Dispatcher& dispatcher();

    /// For `start_` functions. Throws Failure (config) if the callback is empty, in a child
    /// process, or without a Runtime of the user, because no thread would run the loop.
    template <class Signature>
    void check_start(const Callback<Signature>& callback) const {
        require_runtime();
        refuse_if_empty(callback);
    }

    /// For blocking functions. Throws Failure (config) in a child process, or on a Runtime of the
    /// user.
    void check_blocking() const;

    /// Expires when the pending operations are dropped.
    std::weak_ptr<const void> alive() const { return alive_; }

    /// Runs the own loop until the operation has ended. Returns its result or throws its Error as
    /// Failure. The wait for other threads is part of `timeout`, and `start(left, done)` gets the
    /// rest.
    ///
    /// After an exception such as std::bad_alloc the state of pending operations is unknown, so the
    /// next call drops them and replaces the HttpClient. `reset` must then replace whatever else
    /// the public class has on the loop; it may throw.
    template <class T, class Start>
    T block(std::chrono::milliseconds timeout, Start start,
            const std::function<void()>& reset = nullptr);

    /// Calls `start(done)`, which returns an Operation, on the loop. So `done` is never called
    /// before this function returns.
    template <class T, class Start>
    Operation begin(Callback<void(Result<T>)> done, Start start);

private:
    /// The right of one thread to run the own loop. Threads get it in the order of their calls.
    class Turn {
    public:
        /// Throws Failure (timeout).
        Turn(CallLoop& loop, std::chrono::milliseconds timeout);
        ~Turn();
        Turn(const Turn&) = delete;
        Turn& operator=(const Turn&) = delete;

        std::chrono::milliseconds time_left() const noexcept { return time_left_; }

    private:
        CallLoop& loop_;
        std::chrono::milliseconds time_left_;
    };

    void require_runtime() const;
    boost::asio::io_context& context() const;
    [[noreturn]] static void refuse(const char* message);

    OwningProcess owner_;
    std::unique_ptr<Runtime> own_;
    Runtime& runtime_;
    transport::HttpClient::Options options_;
    std::optional<transport::HttpClient> http_;         ///< Always set.
    std::shared_ptr<requests::Dispatcher> dispatcher_;  ///< nullptr until it is used.
    bool interrupted_ = false;                          ///< The last call ended with an exception.
    std::shared_ptr<char> alive_ = std::make_shared<char>();
    std::mutex mutex_;
    std::condition_variable turn_ended_;
    std::vector<const Turn*> turns_;  ///< The first one runs the loop.
};

template <class T, class Start>
T CallLoop::block(std::chrono::milliseconds timeout, Start start,
                  const std::function<void()>& reset) {
    check_blocking();
    const Turn turn(*this, timeout);
    if (interrupted_) {
        alive_ = std::make_shared<char>();
        dispatcher_.reset();
        http_.emplace(context(), options_);
        if (reset) {
            reset();
        }
        impl_of(runtime_).forget_exceptions();
    }
    interrupted_ = true;
    const auto answer = std::make_shared<std::optional<Result<T>>>();
    start(turn.time_left(),
          Callback<void(Result<T>)>([this, waiting = std::weak_ptr(answer)](Result<T> result) {
              if (const auto slot = waiting.lock()) {
                  *slot = std::move(result);
                  runtime_.stop();  // Idle connections would keep the loop running for seconds.
              }
          }));
    runtime_.run();
    interrupted_ = false;
    return *answer ? std::move(**answer).value() : Result<T>().value();
}

template <class T, class Start>
Operation CallLoop::begin(Callback<void(Result<T>)> done, Start start) {
    struct State {
        Operation operation;
        bool cancelled = false;
    };
    auto state = std::make_shared<State>();
    done = user_callback(runtime_, std::move(done));
    runtime_.post(
        [alive = alive(), state, done = std::move(done), start = std::move(start)]() mutable {
            if (alive.expired()) {
                return;
            }
            if (state->cancelled) {
                return done(cancelled_early());
            }
            state->operation = start(std::move(done));
        });
    const auto cancel = [state] {
        state->cancelled = true;
        state->operation.cancel();
    };
    return only_for(owner_, Operation(cancel));
}

}  // namespace patroni
