#pragma once

// Implementation of patroni/asio_pool.hpp. Include patroni/asio.hpp instead.

#include <patroni/commit_position.hpp>
#include <patroni/pool_workers.hpp>

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/associated_cancellation_slot.hpp>
#include <boost/asio/associated_executor.hpp>
#include <boost/asio/cancellation_type.hpp>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>

#include <exception>
#include <memory>
#include <optional>
#include <type_traits>
#include <utility>

namespace [[gnu::visibility("default")]] patroni {

namespace asio_detail {

/// True if this compiler may destroy the members of such an argument twice in a `co_await`
/// expression. A lambda with captures is recognized by its missing assignment.
template <class Argument>
constexpr bool is_unsafe_temporary() {
#if defined(__GNUC__) && !defined(__clang__) && __GNUC__ < 13
    return std::is_class_v<Argument> && !std::is_trivially_destructible_v<Argument> &&
           (std::is_aggregate_v<Argument> || !std::is_move_assignable_v<Argument>);
#else
    return false;
#endif
}

/// What a handler gets beside an exception. Its type also carries the result after a success.
template <class T>
auto no_result(std::type_identity<T>) {
    if constexpr (std::is_default_constructible_v<T>) {
        return T();
    } else {
        return std::optional<T>();
    }
}
/// For `Libpq::Rows`, which has no default constructor.
template <class T>
auto no_result(std::type_identity<std::unique_ptr<T, void (*)(T*)>>) {
    return std::unique_ptr<T, void (*)(T*)>(nullptr, nullptr);
}
template <class T>
auto no_result(std::type_identity<std::pair<T, CommitPosition>>) {
    return std::pair(asio_detail::no_result(std::type_identity<T>()), CommitPosition());
}

/// The completion of a call of the pool that returns T.
template <class T>
struct PoolCompletion {
    using Value = decltype(asio_detail::no_result(std::type_identity<T>()));
    using Signature = void(std::exception_ptr, Value);

    template <class Call>
    void store(const Call& call) {
        value.emplace(call());
    }
    template <class Handler>
    void deliver(Handler handler, std::exception_ptr error) {
        std::move(handler)(std::move(error), value
                                                 ? std::move(*value)
                                                 : asio_detail::no_result(std::type_identity<T>()));
    }

    std::optional<Value> value;
};
template <>
struct PoolCompletion<void> {
    using Signature = void(std::exception_ptr);

    template <class Call>
    void store(const Call& call) {
        call();
    }
    template <class Handler>
    void deliver(Handler handler, std::exception_ptr error) {
        std::move(handler)(std::move(error));
    }
};

/// One call with its handler. It is destroyed on the handler's executor, so the work may own the
/// pool.
template <class T, class Call, class Handler, class Executor>
class PoolJob final : public PoolWorkers::Job {
public:
    PoolJob(Call call, Handler handler, const Executor& executor)
        : handler_(std::move(handler)), outstanding_(executor), call_(std::move(call)) {}

    void run(const PoolCallOptions& options, PoolCore::Time wait_deadline) override {
        completion_.store([&] { return (*call_)(options, wait_deadline); });
    }
    void complete(std::unique_ptr<Job> self) override {
        boost::asio::post(outstanding_.get_executor(),
                          [this, owner = std::move(self)] { finish(); });
    }

private:
    void finish() {
        if (auto slot = boost::asio::get_associated_cancellation_slot(handler_);
            slot.is_connected()) {
            slot.clear();
        }
        call_.reset();  // Its destructor may use the locals of the coroutine.
        outstanding_.reset();
        completion_.deliver(std::move(handler_), std::move(error));
    }

    Handler handler_;
    boost::asio::executor_work_guard<Executor> outstanding_;
    std::optional<Call> call_;
    PoolCompletion<T> completion_;
};

/// The initiation of async_initiate: queues a call that returns T.
template <class T>
class PoolInitiation {
public:
    using executor_type = boost::asio::any_io_executor;

    PoolInitiation(std::shared_ptr<PoolWorkers> workers, executor_type executor)
        : workers_(std::move(workers)), executor_(std::move(executor)) {}

    executor_type get_executor() const noexcept { return executor_; }

    /// `call(options, wait_deadline)` runs on a thread of the workers.
    template <class Handler, class Call>
    void operator()(Handler&& handler, Call call, const PoolCallOptions& options) const {
        const auto executor = boost::asio::get_associated_executor(handler, executor_);
        using Job = PoolJob<T, Call, std::decay_t<Handler>, std::decay_t<decltype(executor)>>;
        // The handler may run on another thread, and destroy this object, before `start` returns.
        const std::shared_ptr<PoolWorkers> workers = workers_;
        const PoolWorkers::Ticket ticket = workers->next_ticket();
        if (auto slot = boost::asio::get_associated_cancellation_slot(handler);
            slot.is_connected()) {
            slot.assign([workers, ticket](boost::asio::cancellation_type type) {
                using boost::asio::cancellation_type;
                const auto heeded = cancellation_type::terminal | cancellation_type::partial;
                if ((type & heeded) != cancellation_type::none) {
                    workers->cancel(ticket);
                }
            });
        }
        workers->start(
            ticket, options,
            std::make_unique<Job>(std::move(call), std::forward<Handler>(handler), executor));
    }

private:
    std::shared_ptr<PoolWorkers> workers_;
    executor_type executor_;
};

}  // namespace asio_detail

}  // namespace patroni
