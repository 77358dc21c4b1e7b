#include "transport/host_lookup.hpp"

#include "base/start_thread.hpp"
#include "transport/loop_timer.hpp"
#include "transport/no_fork.hpp"

#include <boost/asio/io_context.hpp>

#include <cstring>
#include <memory>
#include <mutex>
#include <netdb.h>
#include <new>
#include <utility>

namespace patroni::transport {
namespace {

/// Lets a thread post to a loop that it may outlive.
class Mailbox {
public:
    explicit Mailbox(boost::asio::io_context& context) : context_(&context) {}

    void post(Callback<void()> work) {
        const std::lock_guard lock(mutex_);
        if (context_ != nullptr) {
            transport::post(*context_, std::move(work));
        }
    }

    void close() {
        const std::lock_guard lock(mutex_);
        context_ = nullptr;
    }

private:
    std::mutex mutex_;
    boost::asio::io_context* context_;
};

/// Closes the mailbox before the loop destroys its queue.
class MailboxService final : public boost::asio::io_context::service {
public:
    // NOLINTNEXTLINE(bugprone-throwing-static-initialization)
    static inline boost::asio::execution_context::id id;

    explicit MailboxService(boost::asio::io_context& context)
        : boost::asio::io_context::service(context), mailbox(std::make_shared<Mailbox>(context)) {}

    std::shared_ptr<Mailbox> mailbox;

private:
    void shutdown() override { mailbox->close(); }
};

}  // namespace

bool HostAnswer::is_denial() const noexcept {
    return status == EAI_NONAME || status == EAI_NODATA;
}

Error HostAnswer::error(const std::string& host) const {
    Error failure{.kind = ErrorKind::resolve};
    if (status == EAI_NONAME) {
        failure.message = "the host name " + host + " does not exist";
    } else if (status == EAI_AGAIN) {
        failure.message = "no name server responded for the host name " + host;
    } else {
        failure.message = "the host name " + host + " cannot be resolved";
    }
    failure.message += std::string(" (") + ::gai_strerror(status) + ")";
    return failure;
}

HostAnswer look_up_host(const std::string& host) {
    const ForkDelay fork_delay;
    addrinfo hints{};
    hints.ai_family = AF_UNSPEC;
    hints.ai_socktype = SOCK_STREAM;
    addrinfo* first = nullptr;
    if (const int status = ::getaddrinfo(host.c_str(), nullptr, &hints, &first); status != 0) {
        return {.status = status};
    }
    const std::unique_ptr<addrinfo, void (*)(addrinfo*)> owner(first, &::freeaddrinfo);
    HostAnswer answer;
    for (const addrinfo* each = first; each != nullptr; each = each->ai_next) {
        if (each->ai_family == AF_INET || each->ai_family == AF_INET6) {
            std::memcpy(answer.endpoints.emplace_back().data(), each->ai_addr, each->ai_addrlen);
        }
    }
    return answer;
}

void start_host_lookup(boost::asio::io_context& context, HostLookup lookup, std::string host,
                       Callback<void(const HostAnswer&)> done) {
    auto work = [mailbox = boost::asio::use_service<MailboxService>(context).mailbox,
                 lookup = std::move(lookup), host = std::move(host),
                 done = std::move(done)]() mutable {
        try {
            mailbox->post(
                [answer = lookup(host), done = std::move(done)]() mutable { done(answer); });
        } catch (const std::bad_alloc&) {
            return;  // The callers have deadlines.
        }
    };
    start_thread(std::move(work)).detach();
}

}  // namespace patroni::transport
