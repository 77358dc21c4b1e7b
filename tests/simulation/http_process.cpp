#include "simulation/http_process.hpp"

#include "simulation/timeline.hpp"

#include <algorithm>
#include <utility>

namespace patroni::many_clients {

std::string Load::take_text() {
    std::string text;
    for (const auto& [path, count] : requests) {
        text += " " + path + "=" + std::to_string(count);
    }
    if (worst_wait >= 50ms) {
        text += " wait " + seconds_text(worst_wait);
    }
    *this = {};
    return text;
}

/// Its socket owns it.
class HttpProcess::Connection final : public simulation::ResponseSink,
                                      public std::enable_shared_from_this<Connection> {
public:
    Connection(HttpProcess& process, std::shared_ptr<testing::VirtualSocket> socket)
        : process_(process), socket_(std::move(socket)), waits_since_(process.world_.now()) {}

    void start() {
        socket_->on_change = as_step(&Connection::advance);
        socket_->enable_keepalive();
        state_ = has_tls() ? State::awaiting_hello : State::awaiting_request;
        process_.world_.after(0s, socket_->on_change);
    }

    bool answers(std::uint64_t number) const override {
        return is_handling(number) && !has_client_left();
    }
    void when_gone(std::function<void()> gone) override { gone_ = std::move(gone); }
    void reset() override { close(); }
    Duration waits_since() const { return waits_since_; }

    void answer(std::uint64_t number, std::vector<std::string> segments,
                simulation::SendPlan::End end) override {
        process_.unless_hung(
            [self = shared_from_this(), number, segments = std::move(segments), end] {
                if (self->is_handling(number)) {
                    self->send(segments, end);
                }
            });
    }

private:
    enum class State { awaiting_hello, awaiting_request, busy, handling };

    bool has_tls() const { return process_.limits_.handshake_cost > 0s; }
    bool has_client_left() const { return socket_->has_ended || socket_->error; }
    bool is_handling(std::uint64_t number) const {
        return state_ == State::handling && number == number_ && !socket_->is_closed();
    }

    /// A step waits while the process is hung, and is dropped if the process was killed.
    std::function<void()> as_step(void (Connection::*step)()) {
        return [self = shared_from_this(), step] {
            if (self->process_.is_hung_) {
                self->process_.after_hang_.push_back(self->as_step(step));
            } else if (!self->socket_->is_closed()) {
                (*self.*step)();
            }
        };
    }

    void advance() {
        if (state_ == State::busy) {
            return;
        }
        if (state_ == State::handling) {
            if (gone_ && has_client_left()) {
                close();
            }
            return;
        }
        if (state_ == State::awaiting_hello && socket_->has_hello) {
            state_ = State::busy;
            return process_.compute(process_.limits_.handshake_cost,
                                    as_step(&Connection::end_handshake));
        }
        if (auto request = simulation::take_request(socket_->received)) {
            request_ = *std::move(request);
            state_ = State::busy;
            if (number_ > 0) {
                waits_since_ = process_.world_.now();
            }
            return process_.compute(process_.limits_.request_cost, as_step(&Connection::handle));
        }
        if (has_client_left()) {
            if (number_ == 0) {
                count("abandoned");
            }
            close();
        }
    }

    void end_handshake() {
        socket_->send_hello();
        state_ = State::awaiting_request;
        advance();
    }

    void handle() {
        count(request_.target.substr(0, request_.target.find('?')));
        state_ = State::handling;
        process_.handler_(request_,
                          simulation::HttpResponder(weak_from_this(), ++number_, nullptr));
    }

    void send(const std::vector<std::string>& segments, simulation::SendPlan::End end) {
        using End = simulation::SendPlan::End;
        for (const std::string& segment : segments) {
            socket_->send(segment);
        }
        if (end == End::more) {
            return;
        }
        gone_ = nullptr;
        if (end == End::keep) {
            state_ = State::awaiting_request;
            return advance();
        }
        // With TLS, Patroni's thread waits for the client's close_notify.
        state_ = State::busy;
        socket_->send_end();
        process_.world_.after(has_tls() ? 2 * process_.port.latency : 0s,
                              as_step(&Connection::close));
    }

    void count(const std::string& path) {
        Load& counted = process_.load;
        ++counted.requests[path];
        counted.worst_wait = std::max(counted.worst_wait, process_.world_.now() - waits_since_);
    }

    void close() {
        if (gone_) {
            process_.world_.after(0s, std::exchange(gone_, nullptr));
        }
        socket_->close();
        --process_.busy_threads_;
        process_.assign_threads();
    }

    HttpProcess& process_;
    std::shared_ptr<testing::VirtualSocket> socket_;
    Duration waits_since_;
    State state_ = State::busy;
    simulation::HttpRequest request_;
    std::uint64_t number_ = 0;  ///< Of the last request.
    std::function<void()> gone_;
};

HttpProcess::HttpProcess(testing::VirtualPort& own_port, Limits limits,
                         simulation::HttpServer::DeferredHandler handler)
    : port(own_port), world_(port.world()), limits_(limits), handler_(std::move(handler)) {
    set_killed(false);
}

void HttpProcess::set_killed(bool is_killed) {
    impaired_until_ = world_.now();
    if (is_killed) {
        port.close();
        without_thread_.clear();
        busy_threads_ = 0;
        jobs_.resize(std::min<std::size_t>(jobs_.size(), 1));
        return;
    }
    port.listen([this](const auto& socket) {
        without_thread_.push_back(std::make_shared<Connection>(*this, socket));
        assign_threads();
    });
}

void HttpProcess::set_hung(bool is_hung) {
    impaired_until_ = world_.now();
    is_hung_ = is_hung;
    for (auto& work : std::exchange(after_hang_, {})) {
        unless_hung(std::move(work));
    }
    port.set_accepting(!is_hung);
}

void HttpProcess::slow_down_to(Duration cost) {
    if (slow_cost_ >= k_peer_timeout) {
        impaired_until_ = world_.now() + slow_cost_;  // The running job is still slow.
    }
    slow_cost_ = cost;
}

bool HttpProcess::was_able_to_respond(Duration since) const {
    return port.is_listening() && !is_hung_ && slow_cost_ < k_peer_timeout &&
           impaired_until_ <= since;
}

bool HttpProcess::would_respond_within(Duration limit) const {
    if (!port.is_listening() || is_hung_) {
        return false;
    }
    // The threads can be blocked without using the processor.
    if (!without_thread_.empty() && without_thread_.front()->waits_since() + limit < world_.now()) {
        return false;
    }
    const Duration cost = std::max(limits_.handshake_cost + limits_.request_cost, slow_cost_);
    return cost * (std::ssize(jobs_) + std::ssize(without_thread_) + 1) <= limit;
}

void HttpProcess::assign_threads() {
    while (!without_thread_.empty() && (limits_.threads == 0 || busy_threads_ < limits_.threads)) {
        ++busy_threads_;
        without_thread_.front()->start();
        without_thread_.pop_front();
    }
}

void HttpProcess::compute(Duration cost, std::function<void()> then) {
    jobs_.push_back({cost, std::move(then)});
    if (jobs_.size() == 1) {
        compute_next();
    }
}

void HttpProcess::compute_next() {
    const Duration usual = limits_.handshake_cost + limits_.request_cost;
    const Duration cost = jobs_.front().cost * std::max(usual, slow_cost_).count() / usual.count();
    world_.after(cost, [this] {
        unless_hung([this] {
            const Job done = std::move(jobs_.front());
            jobs_.pop_front();
            if (!jobs_.empty()) {
                compute_next();
            }
            done.then();
        });
    });
}

void HttpProcess::unless_hung(std::function<void()> work) {
    if (is_hung_) {
        after_hang_.push_back(std::move(work));
    } else {
        work();
    }
}

}  // namespace patroni::many_clients
