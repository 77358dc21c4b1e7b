#pragma once

// Implementation of patroni/asio_pool.hpp. Include patroni/asio.hpp instead.

#include <patroni/detail/pool_workers.hpp>

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/execution/context.hpp>
#include <boost/asio/execution_context.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/query.hpp>
#include <boost/asio/strand.hpp>

#include <algorithm>
#include <concepts>
#include <memory>
#include <mutex>
#include <type_traits>
#include <utility>
#include <vector>

namespace [[gnu::visibility("default")]] patroni {

namespace asio_detail {

/// nullptr if the executor has none, as that of `use_future`.
template <class Executor>
boost::asio::execution_context* context_of(const Executor& executor) {
    if constexpr (boost::asio::can_query_v<const Executor&, boost::asio::execution::context_t>) {
        return &boost::asio::query(executor, boost::asio::execution::context);
    } else if constexpr (requires {
                             { executor.context() } -> std::same_as<boost::asio::io_context&>;
                         }) {
        return &executor.context();
    } else {
        return nullptr;
    }
}

/// Links the workers of an AsioPool to execution contexts, which can end before them. A deferred
/// operation or a cancellation slot can outlive the pool, so they share this.
struct PoolLink {
    PoolLink(PoolCore& core, boost::asio::any_io_executor own)
        : workers(core),
          executor(std::move(own)),
          context(executor ? context_of(executor) : nullptr) {}

    boost::asio::any_io_executor get_executor() noexcept {
        const std::lock_guard lock(mutex);
        return executor;
    }

    /// Afterwards, no thread of the pool uses this context.
    void on_shutdown(const boost::asio::execution_context& ending) {
        if (&ending != context) {
            return workers.end_jobs_of(&ending);
        }
        {
            const std::lock_guard lock(mutex);
            executor = nullptr;  // Even the destructor of a strand uses its context.
        }
        workers.end_all_jobs();
    }

    PoolWorkers workers;
    std::mutex mutex;                       ///< For `executor`, and while a call is started.
    boost::asio::any_io_executor executor;  ///< It is empty after the shutdown of its context.
    const boost::asio::execution_context* const context;
};

/// Ends the calls that use a context, before that context destroys its handlers.
class PoolService final : public boost::asio::execution_context::service {
public:
    // NOLINTNEXTLINE(bugprone-throwing-static-initialization)
    static inline boost::asio::execution_context::id id;

    explicit PoolService(boost::asio::execution_context& owner) : service(owner) {}

    /// Returns false if the context of `executor` is shutting down.
    template <class Executor>
    static bool attach(const Executor& executor, const std::shared_ptr<PoolLink>& link) {
        boost::asio::execution_context* context = context_of(executor);
        if (context == nullptr) {
            return true;
        }
        if (!boost::asio::has_service<PoolService>(*context)) {
            // Later services shut down first. That of the strands must still accept our handlers.
            const boost::asio::strand<Executor> creates_its_service(executor);
        }
        return boost::asio::use_service<PoolService>(*context).add(link);
    }

private:
    bool add(const std::shared_ptr<PoolLink>& link) {
        const std::lock_guard lock(mutex_);
        const auto is_same = [&](const std::weak_ptr<PoolLink>& one) {
            return !one.owner_before(link) && !link.owner_before(one);
        };
        if (std::ranges::none_of(links_, is_same)) {
            std::erase_if(links_, [](const std::weak_ptr<PoolLink>& one) { return one.expired(); });
            links_.push_back(link);
        }
        return !is_shut_down_;
    }

    void shutdown() override {
        std::unique_lock lock(mutex_);
        is_shut_down_ = true;
        const auto links = std::exchange(links_, {});
        lock.unlock();
        for (const std::weak_ptr<PoolLink>& one : links) {
            if (const auto link = one.lock()) {
                link->on_shutdown(context());
            }
        }
    }

    std::mutex mutex_;
    std::vector<std::weak_ptr<PoolLink>> links_;
    bool is_shut_down_ = false;
};

}  // namespace asio_detail

}  // namespace patroni
