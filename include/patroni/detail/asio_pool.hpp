#pragma once

// Implementation of patroni/asio_pool.hpp. Include patroni/asio.hpp instead.

#include <patroni/detail/asio_pool_link.hpp>
#include <patroni/detail/pool_workers.hpp>
#include <patroni/types/commit_position.hpp>

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/associated_allocator.hpp>
#include <boost/asio/associated_cancellation_slot.hpp>
#include <boost/asio/associated_executor.hpp>
#include <boost/asio/bind_allocator.hpp>
#include <boost/asio/cancellation_type.hpp>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>

#include <exception>
#include <memory>
#include <mutex>
#include <optional>
#include <type_traits>
#include <utility>

namespace [[gnu::visibility("default")]] patroni {

namespace asio_detail {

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

/// One call with its handler, in memory of the handler's allocator. It is destroyed on the
/// handler's executor, or by the shutdown of its context. So the work may own the pool.
template <class T, class Call, class Handler, class Executor>
class PoolJob final : public PoolWorkers::Job {
    using HandlerAllocator = boost::asio::associated_allocator_t<Handler>;
    using Traits =
        typename std::allocator_traits<HandlerAllocator>::template rebind_traits<PoolJob>;
    using Allocator = typename Traits::allocator_type;
    using PoolWork = boost::asio::executor_work_guard<boost::asio::any_io_executor>;

public:
    /// `of_pool` has outstanding work until the handler is posted. It can be nullptr.
    static PoolWorkers::OwnedJob create(Call call, Handler handler, const Executor& executor,
                                        const boost::asio::any_io_executor* of_pool) {
        Allocator allocator(boost::asio::get_associated_allocator(handler));
        PoolJob* memory = Traits::allocate(allocator, 1);
        try {
            return PoolWorkers::OwnedJob(
                ::new (memory) PoolJob(std::move(call), std::move(handler), executor, of_pool));
        } catch (...) {
            Traits::deallocate(allocator, memory, 1);
            throw;
        }
    }

    void run(const PoolCallOptions& options, PoolCore::Time wait_deadline) override {
        completion_.store([&] { return (*call_)(options, wait_deadline); });
    }
    void complete(PoolWorkers::OwnedJob self) override {
        // Another thread can destroy this object before `post` returns.
        const std::optional<PoolWork> pool_work = std::move(pool_work_);
        pool_work_.reset();
        const Executor executor = handler_work_.get_executor();
        auto deliver = [this, owner = std::move(self)]() mutable { finish(std::move(owner)); };
        boost::asio::post(executor, boost::asio::bind_allocator(allocator_, std::move(deliver)));
    }
    void destroy() noexcept override {
        Allocator allocator(allocator_);
        [[maybe_unused]] const std::optional<Handler> may_own_memory = std::move(handler_);
        this->~PoolJob();
        Traits::deallocate(allocator, this, 1);
    }

private:
    PoolJob(Call call, Handler handler, const Executor& executor,
            const boost::asio::any_io_executor* of_pool)
        : allocator_(boost::asio::get_associated_allocator(handler)),
          handler_(std::move(handler)),
          handler_work_(executor),
          call_(std::move(call)) {
        if (of_pool != nullptr) {
            pool_work_.emplace(*of_pool);
        }
    }
    ~PoolJob() = default;

    /// Frees this object before the call of the handler, which can then reuse the memory.
    void finish(PoolWorkers::OwnedJob self) {
        if (auto slot = boost::asio::get_associated_cancellation_slot(*handler_);
            slot.is_connected()) {
            slot.clear();
        }
        call_.reset();  // Its destructor may use the locals of the coroutine.
        Handler handler = *std::move(handler_);
        handler_.reset();
        PoolCompletion<T> completion = std::move(completion_);
        std::exception_ptr thrown = std::move(error);
        self.reset();
        completion.deliver(std::move(handler), std::move(thrown));
    }

    HandlerAllocator allocator_;
    std::optional<Handler> handler_;
    boost::asio::executor_work_guard<Executor> handler_work_;
    std::optional<PoolWork> pool_work_;
    std::optional<Call> call_;
    PoolCompletion<T> completion_;
};

/// The initiation of async_initiate: queues a call that returns T.
template <class T>
class PoolInitiation {
public:
    using executor_type = boost::asio::any_io_executor;

    explicit PoolInitiation(std::shared_ptr<PoolLink> link) : link_(std::move(link)) {}

    executor_type get_executor() const noexcept { return link_->get_executor(); }

    /// `call(options, wait_deadline)` runs on a thread of the workers. A handler whose context has
    /// ended is not called, as everywhere in Asio.
    template <class Handler, class Call>
    void operator()(Handler&& handler, Call call, const PoolCallOptions& options) const {
        // The handler may run on another thread, and destroy this object, before `start` returns.
        const std::shared_ptr<PoolLink> link = link_;
        const std::lock_guard lock(link->mutex);
        const auto executor = boost::asio::get_associated_executor(handler, link->executor);
        using Executor = std::decay_t<decltype(executor)>;
        if constexpr (std::is_same_v<Executor, executor_type>) {
            if (!executor) {
                return;
            }
        }
        const boost::asio::execution_context* context = context_of(executor);
        const bool has_other_context = !link->executor || context != link->context;
        if (has_other_context && !PoolService::attach(executor, link)) {
            return;
        }
        const PoolWorkers::Ticket ticket = link->workers.next_ticket();
        listen(boost::asio::get_associated_cancellation_slot(handler), link, ticket);
        const executor_type* of_pool =
            has_other_context && link->executor ? &link->executor : nullptr;
        link->workers.start(
            ticket, options, context,
            PoolJob<T, Call, std::decay_t<Handler>, Executor>::create(
                std::move(call), std::forward<Handler>(handler), executor, of_pool));
    }

private:
    static void listen(auto slot, const std::shared_ptr<PoolLink>& link,
                       PoolWorkers::Ticket ticket) {
        if (!slot.is_connected()) {
            return;
        }
        slot.assign([link, ticket](boost::asio::cancellation_type type) {
            using boost::asio::cancellation_type;
            const auto heeded = cancellation_type::terminal | cancellation_type::partial;
            if ((type & heeded) != cancellation_type::none) {
                // A copy, because the completion destroys this function.
                std::shared_ptr<PoolLink>(link)->workers.cancel(ticket);
            }
        });
    }

    std::shared_ptr<PoolLink> link_;
};

}  // namespace asio_detail

}  // namespace patroni
