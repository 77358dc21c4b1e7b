#pragma once

#include "base/owning_process.hpp"

#include <patroni/runtime.hpp>
#include <patroni/types/callback.hpp>

#include <boost/asio/io_context.hpp>

#include <exception>
#include <list>
#include <memory>
#include <mutex>
#include <vector>

namespace patroni {

struct SharedStore;

/// Keeps Asio out of the public header.
class [[gnu::visibility("hidden")]] Runtime::Impl {
public:
    const OwningProcess& owner() const noexcept { return owner_; }

    /// The request ends the present run of the loop, or else the next one.
    void stop();
    bool restart_unless_stopped();
    void forget_stop() noexcept;

    /// Keeps the exception for `rethrow_exception`, and stops the loop after the current step.
    void on_callback_exception(std::exception_ptr exception);
    /// Throws the oldest exception that is kept, if there is one.
    void rethrow_exception();
    void forget_exceptions() noexcept { exceptions_.clear(); }

    /// Destroys an object of this loop on its thread, or else with the loop. Thread-safe.
    void destroy_later(std::shared_ptr<void> object);
    void destroy_remaining();

    boost::asio::io_context context{1};
    /// See `open_store`.
    std::vector<std::weak_ptr<SharedStore>> stores;
    /// If true, `open_store` blocks during a login. Never for the loop of a user of the library.
    bool awaits_logins = false;
    /// For a loop without a caller that could catch exceptions of callbacks. If set, it is called
    /// instead of keeping one, and the loop continues.
    Callback<void()> on_discarded_exception;

private:
    OwningProcess owner_;
    std::list<std::exception_ptr> exceptions_;
    std::mutex stop_mutex_;
    bool is_stopped_ = false;
    std::mutex remaining_mutex_;
    std::vector<std::shared_ptr<void>> remaining_;
};

}  // namespace patroni
