#include "transport/cares_resolver.hpp"

#include "transport/cares_channel.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>

#include <mutex>
#include <utility>

namespace patroni::transport {

CaresResolver::CaresResolver(boost::asio::io_context& context, std::string servers)
    : context_(context), servers_(std::move(servers)) {}

CaresResolver::~CaresResolver() {
    if (channel_) {
        channel_->close();
    }
}

std::optional<Error> CaresResolver::prepare() {
    static std::once_flag once;
    std::call_once(once, [] { ares_library_init(ARES_LIB_INIT_ALL); });
    if (!channel_ || channel_->is_closed()) {
        channel_ = std::make_shared<CaresChannel>(context_, servers_);
    }
    if (channel_->status() == ARES_SUCCESS) {
        return std::nullopt;
    }
    Error error{.kind = ErrorKind::resolve};
    error.message =
        "name resolution cannot be set up (" + std::string(ares_strerror(channel_->status())) + ")";
    channel_->close();
    return error;
}

Operation CaresResolver::find_services(std::string name,
                                       Callback<void(Result<ServiceRecords>)> done) {
    if (auto error = prepare()) {
        boost::asio::post(context_, [error = std::move(*error), done = std::move(done)]() mutable {
            done(std::move(error));
        });
        return {};
    }
    // Created before the query starts: if this failed afterwards, the query could not be cancelled.
    Operation operation([weak = std::weak_ptr(channel_), id = channel_->next_id()] {
        if (const auto channel = weak.lock()) {
            channel->cancel(id);
        }
    });
    channel_->find_services(std::move(name), std::move(done));
    return operation;
}

}  // namespace patroni::transport
