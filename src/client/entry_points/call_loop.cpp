#include "entry_points/call_loop.hpp"

#include "base/deadline_after.hpp"
#include "entry_points/runtime_impl.hpp"
#include "requests/dispatcher.hpp"
#include "transport/loop_timer.hpp"

#include <boost/system/system_error.hpp>

namespace patroni {
namespace {

constexpr std::chrono::milliseconds k_max_reserve{1000};

Error no_loop(const boost::system::system_error& reason) {
    return Error{.kind = ErrorKind::limit,
                 .code = reason.code(),
                 .message =
                     "cannot create an event loop, because this process or system has "
                     "reached a limit: " +
                     reason.code().message()};
}

}  // namespace

CallLoop::CallLoop(Runtime* runtime, transport::HttpClient::Options options) try
    : own_(runtime == nullptr ? std::make_unique<Runtime>() : nullptr),
      runtime_(runtime == nullptr ? *own_ : *runtime),
      options_(std::move(options)) {
    refuse_if_inherited(impl_of(runtime_).owner());
    if (own_) {
        impl_of(*own_).awaits_logins = true;
    }
    options_.log.write = user_callback(runtime_, std::move(options_.log.write));
    // Asio opens its file descriptors with the first timer. Fail here, not within a call.
    const transport::LoopTimer first(context());
    http_.emplace(context(), options_);
} catch (const boost::system::system_error& reason) {
    throw Failure(no_loop(reason));
}

requests::Dispatcher& CallLoop::dispatcher() {
    if (!dispatcher_) {
        dispatcher_ = std::make_shared<requests::Dispatcher>(*http_);
    }
    return *dispatcher_;
}

/// A call keeps a part of its time. With only a few milliseconds, healthy members would look dead.
CallLoop::Turn::Turn(CallLoop& loop, std::chrono::milliseconds timeout)
    : loop_(loop), time_left_(timeout) {
    using std::chrono::milliseconds;
    std::unique_lock lock(loop_.mutex_);
    loop_.turns_.push_back(this);
    const auto is_first = [this] { return loop_.turns_.front() == this; };
    if (is_first()) {
        return;
    }
    const auto begun = steady_now();
    timeout = std::clamp(timeout, milliseconds(1), k_longest_timeout);
    const milliseconds reserve = std::clamp(timeout / 4, milliseconds(1), k_max_reserve);
    if (!loop_.turn_ended_.wait_for(lock, timeout - reserve, is_first)) {
        std::erase(loop_.turns_, this);
        throw Failure(Error{.kind = ErrorKind::timeout,
                            .message =
                                "other threads have used this object for most of the timeout. "
                                "Give each thread its own object, or a longer timeout"});
    }
    time_left_ =
        std::max(reserve, timeout - std::chrono::floor<milliseconds>(steady_now() - begun));
}

CallLoop::Turn::~Turn() {
    const std::lock_guard lock(loop_.mutex_);
    std::erase(loop_.turns_, this);
    loop_.turn_ended_.notify_all();
}

boost::asio::io_context& CallLoop::context() const {
    return impl_of(runtime_).context;
}

void CallLoop::require_runtime() const {
    refuse_if_inherited(owner_);
    if (is_own()) {
        refuse("functions with a callback need an object that was created on a Runtime");
    }
}

void CallLoop::check_blocking() const {
    refuse_if_inherited(owner_);
    if (!is_own()) {
        refuse("this object was created on a Runtime: use the functions with a callback");
    }
}

void CallLoop::refuse(const char* message) {
    throw Failure(Error{.kind = ErrorKind::config, .message = message});
}

}  // namespace patroni
