#include "transport/client_core.hpp"

#include "base/clock.hpp"
#include "base/deadline_after.hpp"
#include "base/operation_of.hpp"
#include "http_protocol/header_table.hpp"
#include "http_protocol/request_text.hpp"
#include "transport/no_fork.hpp"
#include "transport/virtual_io.hpp"

#include <boost/asio/post.hpp>

#include <algorithm>
#include <chrono>
#include <utility>

namespace patroni::transport {

ClientCore::ClientCore(boost::asio::io_context& context, HttpClient::Options options)
    : context_(context),
      options_(std::move(options)),
      shared_(SharedParts::of(context)),
      kept_(context, options_.idle_limit) {
    options_.max_connections = std::max<std::size_t>(1, options_.max_connections);
    const NoFork no_fork;
    http_protocol::prepare_header_table();
    shared_->kept().push_back(&kept_);
}

/// The client that has just read the DCS has connections to the API server of Kubernetes. A new
/// one would cost two more round trips.
std::unique_ptr<Stream> ClientCore::take_idle_connection(const Call& call) {
    auto stream = kept_.take(call);
    if (call.behind && call.keep_alive) {
        for (KeptStreams* other : shared_->kept()) {
            stream = stream ? std::move(stream) : other->take(call);
        }
    }
    return stream;
}

Operation ClientCore::start(Call call, Callback<void(Result<http_protocol::Response>)> done) {
    if (call.budget) {
        if (auto refusal = call.budget->refusal(steady_now())) {
            refuse(*std::move(refusal), call.origin, std::move(done));
            return {};
        }
    }
    auto exchange = http_protocol::HttpExchange::create(
        call.request, http_protocol::host_header(call.origin.address), call.keep_alive,
        call.limits);
    if (!exchange) {
        refuse(std::move(exchange).error(), call.origin, std::move(done));
        return {};
    }
    const HostPort address = call.queue();
    const auto started =
        std::make_shared<HttpCall>(*this, weak_from_this(), std::move(call), *std::move(exchange),
                                   std::move(done), ++last_number_);
    Host& host = hosts_[address];
    host.waiting.emplace(started->number(), started);
    make_ready(address, host);
    start_ready_calls();
    started->limit_time_in_queue();
    return operation_of(started);
}

Operation ClientCore::wait(std::chrono::milliseconds time, Callback<void()> done) {
    // The work of its timer owns it.
    struct Pause final : HttpClient::Companion {
        Pause(boost::asio::io_context& context, Callback<void()> done_in)
            : timer(context), done(std::move(done_in)) {}
        void cancel() { timer.ring_early(); }
        void on_client_end() override {
            const auto dropped = std::exchange(done, nullptr);
            timer.stop();
        }
        LoopTimer timer;
        Callback<void()> done;
    };
    const auto pause = std::make_shared<Pause>(context_, std::move(done));
    add(pause);
    const auto end = [pause] {
        if (auto over = std::exchange(pause->done, nullptr)) {
            over();
        }
    };
    if (time.count() > 0) {
        pause->timer.start(deadline_after(time), end);
    } else {  // Even a timer that is due would put the thread to sleep.
        boost::asio::post(context_, end);
    }
    return operation_of(pause);
}

void ClientCore::refuse(Error error, const Origin& origin,
                        Callback<void(Result<http_protocol::Response>)> done) {
    error.endpoint = origin.text();
    boost::asio::post(context_, [weak = weak_from_this(), error = std::move(error),
                                 done = std::move(done)]() mutable {
        const auto self = weak.lock();
        if (self && !self->is_closed_) {
            done(std::move(error));
        }
    });
}

void ClientCore::make_ready(const HostPort& address, Host& host) {
    if (!host.active && !host.is_ready && !host.waits_for_other && !host.waiting.empty()) {
        host.is_ready = true;
        ready_.push_back(address);
    }
}

/// A restart or switchover can take minutes. Other clients must not wait for it, or the member
/// would seem unresponsive.
bool ClientCore::acquire(const HostPort& address, Host& host) {
    if (!options_.shares_hosts || host.waiting.begin()->second->call().takes_long) {
        return true;
    }
    host.is_acquired = shared_->acquire(address, weak_from_this());
    host.waits_for_other = !host.is_acquired;
    return host.is_acquired;
}

void ClientCore::on_host_free(const HostPort& address) {
    if (const auto found = hosts_.find(address); found != hosts_.end()) {
        found->second.waits_for_other = false;
        make_ready(address, found->second);
        start_ready_calls();
    }
}

/// A call that fails immediately returns here through on_call_ended. Only the outermost call loops,
/// so the stack does not grow.
void ClientCore::start_ready_calls() {
    if (is_starting_) {
        return;
    }
    is_starting_ = true;
    while (!ready_.empty() && active_ < options_.max_connections) {
        const HostPort address = std::move(ready_.front());
        ready_.pop_front();
        const auto found = hosts_.find(address);
        Host& host = found->second;
        host.is_ready = false;
        if (host.waiting.empty()) {
            hosts_.erase(found);
            continue;
        }
        if (!acquire(address, host)) {
            continue;
        }
        host.active = std::move(host.waiting.extract(host.waiting.begin()).mapped());
        ++active_;
        const std::shared_ptr<HttpCall> call = host.active;
        auto stream = take_idle_connection(call->call());
        // Idle connections count as well.
        kept_.shrink_to(options_.max_connections - active_);
        call->run(std::move(stream));
    }
    is_starting_ = false;
}

void ClientCore::on_call_ended(HttpCall& call, std::unique_ptr<Stream> reusable) {
    const HostPort address = call.call().queue();
    const auto found = hosts_.find(address);
    if (found == hosts_.end()) {
        return;
    }
    Host& host = found->second;
    if (host.active.get() == &call) {
        host.active.reset();
        --active_;
        if (reusable) {
            kept_.put(call.call(), std::move(reusable));
        }
        if (std::exchange(host.is_acquired, false)) {
            shared_->release(address);
        }
    } else {
        host.waiting.erase(call.number());
    }
    // release() may have started calls of this client that ended and removed the host.
    if (const auto left = hosts_.find(address); left != hosts_.end()) {
        make_ready(address, left->second);
        if (!left->second.active && !left->second.is_ready && left->second.waiting.empty()) {
            hosts_.erase(left);
        }
    }
    start_ready_calls();
}

void ClientCore::add(std::weak_ptr<HttpClient::Companion> companion) {
    // Only before the list would grow: a status adds one for each member.
    if (companions_.size() == companions_.capacity()) {
        std::erase_if(companions_, [](const auto& other) { return other.expired(); });
    }
    companions_.push_back(std::move(companion));
}

void ClientCore::close() {
    is_closed_ = true;
    for (const auto& companion : std::exchange(companions_, {})) {
        if (const auto alive = companion.lock()) {
            alive->on_client_end();
        }
    }
    for (auto& [address, host] : std::exchange(hosts_, {})) {
        if (host.active) {
            host.active->abandon();
        }
        if (host.is_acquired) {
            shared_->release(address);
        }
        for (const auto& [number, call] : host.waiting) {
            call->abandon();
        }
    }
    ready_.clear();
    kept_.clear();
    std::erase(shared_->kept(), &kept_);
    options_.resolver.reset();
}

Result<std::shared_ptr<Connector>> ClientCore::connector_to(
    const Origin& origin, const std::shared_ptr<const TlsSettings>& settings, Deadline& deadline,
    std::chrono::milliseconds step_limit, std::function<void(std::string_view)> trace) {
    std::shared_ptr<TlsContext> tls;
    const bool uses_tls = origin.tls || (origin.way && origin.way->scheme == "https");
    if (uses_tls && VirtualIo::current() == nullptr) {
        auto loaded = shared_->tls_contexts().get(settings, [this](const Error& error) {
            write_log(log(), LogLevel::warning,
                      "the changed TLS files are invalid, so the previous ones stay in use: " +
                          error.endpoint.escaped() + ": " + error.message);
        });
        if (!loaded) {
            return std::move(loaded).error();
        }
        tls = *std::move(loaded);
    }
    Connector::Environment environment{context(), resolver(), deadline, step_limit, nullptr};
    if (is_tracing()) {
        environment.trace = std::move(trace);
    }
    return std::make_shared<Connector>(std::move(environment), origin, std::move(tls));
}

std::shared_ptr<Resolver> ClientCore::resolver() {
    return options_.resolver ? options_.resolver : shared_->resolver();
}

}  // namespace patroni::transport
