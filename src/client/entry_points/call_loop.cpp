#include "entry_points/call_loop.hpp"

#include "entry_points/runtime_impl.hpp"
#include "transport/loop_timer.hpp"

#include <boost/system/system_error.hpp>

namespace patroni {
namespace {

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
    refuse_if_inherited(runtime_.impl().owner());
    if (own_) {
        own_->impl().awaits_logins = true;
    }
    options_.log.write = user_callback(runtime_, std::move(options_.log.write));
    // Asio opens its file descriptors with the first timer. Fail here, not within a call.
    const transport::LoopTimer first(context());
    http_.emplace(context(), options_);
} catch (const boost::system::system_error& reason) {
    throw Failure(no_loop(reason));
}

boost::asio::io_context& CallLoop::context() const {
    return runtime_.impl().context;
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
