#include "base/deadline_after.hpp"
#include "entry_points/inherited.hpp"
#include "entry_points/runtime_impl.hpp"
#include "entry_points/user_callback.hpp"

#include <patroni/runtime.hpp>

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>

namespace patroni {

namespace asio = boost::asio;

namespace {

template <class Run>
void run_loop(Runtime::Impl& runtime, Run run) {
    refuse_if_inherited(runtime.owner());
    runtime.rethrow_exception();  // Several callbacks of one step may have thrown.
    struct Running {
        Runtime::Impl& runtime;
        ~Running() { runtime.forget_stop(); }
    } const running{runtime};
    if (runtime.restart_unless_stopped()) {
        run();
    }
    runtime.rethrow_exception();
}

/// `poll` would never return while callbacks keep posting work.
void run_ready(asio::io_context& context) {
    constexpr int k_max_steps = 10'000;
    for (int step = 0; step < k_max_steps; ++step) {
        if (context.poll_one() == 0) {
            return;
        }
    }
}

}  // namespace

void Runtime::Impl::stop() {
    const std::lock_guard lock(stop_mutex_);
    is_stopped_ = true;
    context.stop();
}

bool Runtime::Impl::restart_unless_stopped() {
    const std::lock_guard lock(stop_mutex_);
    context.restart();  // A stopped io_context does nothing.
    return !is_stopped_;
}

void Runtime::Impl::forget_stop() noexcept {
    const std::lock_guard lock(stop_mutex_);
    is_stopped_ = false;
}

void Runtime::Impl::on_callback_exception(std::exception_ptr exception) {
    if (on_discarded_exception) {
        return on_discarded_exception();
    }
    exceptions_.push_back(std::move(exception));
    context.stop();
}

void Runtime::Impl::rethrow_exception() {
    if (exceptions_.empty()) {
        return;
    }
    const std::exception_ptr oldest = exceptions_.front();
    exceptions_.pop_front();
    std::rethrow_exception(oldest);
}

void Runtime::Impl::destroy_later(std::shared_ptr<void> object) {
    const std::lock_guard lock(remaining_mutex_);
    remaining_.push_back(std::move(object));
    asio::post(context, [this] { destroy_remaining(); });
}

void Runtime::Impl::destroy_remaining() {
    std::vector<std::shared_ptr<void>> objects;  // They end after the lock.
    const std::lock_guard lock(remaining_mutex_);
    objects.swap(remaining_);
}

Runtime::Runtime() : impl_(std::make_unique<Impl>()) {}

Runtime::~Runtime() {
    abandon_if_inherited(impl_);
    if (impl_) {
        impl_->destroy_remaining();
    }
}

void Runtime::run() {
    run_loop(*impl_, [this] { impl_->context.run(); });
}

void Runtime::run_for(std::chrono::milliseconds limit) {
    run_loop(*impl_, [this, limit] {
        if (limit.count() > 0) {
            impl_->context.run_until(deadline_after(limit));
        } else {
            run_ready(impl_->context);
        }
    });
}

void Runtime::run_until_stopped() {
    run_loop(*impl_, [this] {
        const auto guard = asio::make_work_guard(impl_->context);
        impl_->context.run();
    });
}

void Runtime::stop() {
    if (!is_inherited()) {
        impl_->stop();
    }
}

void Runtime::post(Callback<void()> work) {
    refuse_if_inherited(impl_->owner());
    refuse_if_empty(work);
    asio::post(impl_->context, [work = std::move(work)]() mutable { work(); });
}

bool Runtime::running_in_this_thread() const noexcept {
    return impl_->context.get_executor().running_in_this_thread();
}

bool Runtime::is_inherited() const noexcept {
    return impl_->owner().is_inherited();
}

}  // namespace patroni
