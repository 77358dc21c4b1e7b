#include "transport/exchange_runner.hpp"

#include "base/clock.hpp"
#include "transport/tls_error.hpp"

#include <boost/asio/post.hpp>

#include <utility>

namespace patroni::transport {
namespace {

using http_protocol::ExchangeEvent;
using http_protocol::HttpExchange;
using http_protocol::StreamEnd;

/// After this many steps or bytes, other connections have their turn. Otherwise fast peers would
/// delay the deadlines.
constexpr int k_steps_per_turn = 32;
constexpr std::size_t k_bytes_per_turn = 256 * 1024;
/// See Deadlines::next_byte.
constexpr std::size_t k_min_progress = 4 * 1024;

}  // namespace

ExchangeRunner::ExchangeRunner(Environment environment, HttpExchange& exchange,
                               std::unique_ptr<Stream> stream)
    : environment_(std::move(environment)), exchange_(exchange), stream_(std::move(stream)) {}

void ExchangeRunner::start(Callback<void(std::error_code)> done) {
    done_ = std::move(done);
    if (exchange_.action() == HttpExchange::Action::read) {  // An earlier call has sent it.
        phase_ = Phase::waiting;
        environment_.deadline.begin_phase(environment_.first_byte_limit);
    } else {
        environment_.deadline.begin_phase();
    }
    advance();
}

void ExchangeRunner::advance() {
    const auto self = shared_from_this();
    const std::size_t received_before = exchange_.received_bytes();
    for (int step = 0; step < k_steps_per_turn; ++step) {
        if (exchange_.received_bytes() - received_before >= k_bytes_per_turn) {
            break;
        }
        switch (exchange_.action()) {
            case HttpExchange::Action::write:
                if (!(write_failed_ ? read_some() : write_some())) {
                    return;
                }
                break;
            case HttpExchange::Action::read:
                if (!read_some()) {
                    return;
                }
                break;
            case HttpExchange::Action::done:
            case HttpExchange::Action::failed:
                finish();
                return;
        }
    }
    yield();
}

/// Returns false if it waits for the socket.
bool ExchangeRunner::write_some() {
    const IoResult result = stream_->write_some(exchange_.unsent());
    if (result.state == Io::want_read || result.state == Io::want_write) {
        wait(result.state);
        return false;
    }
    if (result.state != Io::done) {
        // A server may reject a request and close before it has read everything, so read its
        // response first.
        write_failed_ = true;
        write_code_ = result.code;
        return true;
    }
    if (exchange_.resume(ExchangeEvent::sent(result.bytes)) == HttpExchange::Action::read) {
        if (environment_.trace) {
            environment_.trace("request sent");
        }
        phase_ = Phase::waiting;
        environment_.deadline.begin_phase(environment_.first_byte_limit);
        // The response cannot be here yet: save a system call.
        if (!stream_->may_hold_bytes()) {
            wait(Io::want_read);
            return false;
        }
    }
    return true;
}

/// Returns false if it waits for the socket, or if the exchange has ended.
bool ExchangeRunner::read_some() {
    const std::span<char> buffer = environment_.read_buffer;
    const IoResult result = stream_->read_some(buffer.data(), buffer.size());
    switch (result.state) {
        case Io::done:
            on_progress(result.bytes);
            exchange_.resume(ExchangeEvent::received({buffer.data(), result.bytes}));
            if (environment_.received) {
                environment_.received();
            }
            return phase_ != Phase::ended;
        case Io::want_read:
        case Io::want_write:
            // Neither can the request be sent, nor is there a response.
            if (write_failed_) {
                exchange_.resume(ExchangeEvent::ended(StreamEnd::reset, write_code_));
                return true;
            }
            wait(result.state);
            return false;
        case Io::eof:
            exchange_.resume(ExchangeEvent::ended(StreamEnd::eof));
            return true;
        case Io::truncated:
            exchange_.resume(ExchangeEvent::ended(StreamEnd::tls_truncated));
            return true;
        case Io::failed:
            if (result.code.category() == tls_category()) {
                finish(result.code);
                return false;
            }
            exchange_.resume(ExchangeEvent::ended(StreamEnd::reset, result.code));
            return true;
    }
    return false;
}

/// Without a limit between parts, the whole body is one phase.
void ExchangeRunner::on_progress(std::size_t bytes) {
    phase_bytes_ += bytes;
    const bool is_first = phase_ != Phase::reading;
    if (is_first) {
        phase_ = Phase::reading;
        reading_since_ = steady_now();
    }
    const bool is_limited = environment_.next_byte_limit.count() > 0;
    if (is_first || (is_limited && phase_bytes_ >= k_min_progress)) {
        phase_bytes_ = 0;
        environment_.deadline.begin_phase(environment_.next_byte_limit);
    }
}

void ExchangeRunner::wait(Io direction) {
    stream_->wait(direction, [self = shared_from_this()] {
        if (self->phase_ != Phase::ended) {
            self->advance();
        }
    });
}

void ExchangeRunner::yield() {
    boost::asio::post(environment_.context, [self = shared_from_this()] {
        if (self->phase_ != Phase::ended) {
            self->advance();
        }
    });
}

Error ExchangeRunner::timeout_failure() const {
    Error error = exchange_.failure(ErrorKind::timeout, timeout_message());
    if (phase_ == Phase::waiting) {
        error.step = ErrorStep::response;
    }
    return error;
}

std::string ExchangeRunner::timeout_message() const {
    using std::chrono::milliseconds;
    const milliseconds limit = environment_.deadline.phase_limit();
    const std::string time = std::to_string(limit.count()) + " ms";
    const std::string bytes = std::to_string(exchange_.received_bytes()) + " bytes";
    switch (phase_) {
        case Phase::writing:
            return "the server did not accept the request in " + time;
        case Phase::waiting:
            return "no response in " + time + " after the request was sent";
        default:
            if (environment_.next_byte_limit.count() == 0) {
                return "the response was not complete " + time + " after its first byte (" + bytes +
                       " received)";
            }
            if (phase_bytes_ == 0 && limit >= environment_.next_byte_limit) {
                return "the response stopped for " + time + " before it was complete (" + bytes +
                       " received)";
            }
            const auto elapsed = std::chrono::round<milliseconds>(steady_now() - reading_since_);
            return "the response is too slow: " + bytes + " in " + std::to_string(elapsed.count()) +
                   " ms";
    }
}

void ExchangeRunner::finish(std::error_code tls_code) {
    phase_ = Phase::ended;
    auto done = std::move(done_);
    done(tls_code);
}

void ExchangeRunner::close() {
    phase_ = Phase::ended;
    done_ = {};
    if (stream_) {
        // Since 2.1.5 a worker of Patroni is blocked until a TLS client sends close_notify.
        stream_->send_close_notify();
        stream_.reset();
    }
}

}  // namespace patroni::transport
