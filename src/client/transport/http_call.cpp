#include "transport/http_call.hpp"

#include "base/clock.hpp"
#include "base/text.hpp"
#include "http_protocol/gunzip.hpp"
#include "http_protocol/request_text.hpp"
#include "transport/client_core.hpp"
#include "transport/spent_connection.hpp"
#include "transport/tls_error.hpp"

#include <boost/asio/post.hpp>

#include <algorithm>
#include <chrono>
#include <utility>

namespace patroni::transport {

using http_protocol::HttpExchange;

/// Every host accepts TCP segments of this size.
constexpr std::size_t k_smallest_segment = 536;

HttpCall::HttpCall(ClientCore& core, std::weak_ptr<void> core_alive, Call call,
                   HttpExchange exchange, Callback<void(Result<http_protocol::Response>)> done,
                   std::uint64_t number)
    : core_(core),
      core_alive_(std::move(core_alive)),
      call_(std::move(call)),
      exchange_(std::move(exchange)),
      done_(std::move(done)),
      number_(number) {
    const SteadyTime total = call_.budget
                                 ? std::min(call_.deadlines.total, call_.budget->deadline())
                                 : call_.deadlines.total;
    deadline_.emplace(core.context(), total, [this] { on_deadline(); });
}

void HttpCall::limit_time_in_queue() {
    if (phase_ == Phase::queued) {
        deadline_->begin_phase();
    }
}

void HttpCall::run(std::unique_ptr<Stream> stream) {
    if (call_.occupies_server && await_earlier_request()) {
        return;
    }
    if (stream) {
        trace("reuse the open connection");
        on_kept_stream_ = true;
        use(std::move(stream));
    } else {
        connect();
    }
}

bool HttpCall::await_earlier_request() {
    key_.emplace(call_.host(), std::hash<std::string_view>()(exchange_.unsent()));
    auto stream = core_.unanswered().take(*key_, call_, steady_now());
    if (!stream) {
        return false;
    }
    trace("wait for the response to the same earlier request");
    awaits_earlier_ = true;
    exchange_.resume(http_protocol::ExchangeEvent::sent(exchange_.unsent().size()));
    on_kept_stream_ = true;
    use(std::move(stream));
    return true;
}

void HttpCall::remember_if_unanswered(const Result<http_protocol::Response>& result) {
    if (result || result.error().kind != ErrorKind::timeout || exchange_.received_bytes() > 0) {
        return core_.unanswered().forget(*key_);
    }
    if (runner_ && exchange_.action() == HttpExchange::Action::read) {
        auto stream = runner_->take_stream();
        stream->cancel_waits();
        core_.unanswered().put(*key_, call_, std::move(stream), steady_now());
    }
}

void HttpCall::connect() {
    phase_ = Phase::connecting;
    on_kept_stream_ = false;
    const auto connector =
        core_.connector_to(call_.origin, call_.tls, *deadline_, call_.deadlines.connect,
                           [this](std::string_view text) { trace(text); });
    if (!connector) {
        return finish(connector.error());
    }
    connector_ = *connector;
    connector_->on_reached = call_.on_reached;
    connector_->tcp_limit = call_.deadlines.tcp;
    connector_->name_limit = call_.deadlines.name;
    connector_->sends_one_segment = !call_.keep_alive && !call_.origin.tls && !call_.origin.way &&
                                    exchange_.unsent().size() <= k_smallest_segment;
    connector_->start([self = shared_from_this()](Result<std::unique_ptr<Stream>> stream) {
        if (stream && self->call_.may_send && !self->call_.may_send()) {
            self->cancel();
        } else if (stream) {
            self->use(*std::move(stream));
        } else {
            self->finish(std::move(stream).error());
        }
    });
}

void HttpCall::use(std::unique_ptr<Stream> stream) {
    phase_ = Phase::exchanging;
    if (call_.budget && !awaits_earlier_) {
        call_.budget->add_request(call_.host());
    }
    ExchangeRunner::Environment environment{
        core_.context(), *deadline_, call_.deadlines.first_byte, core_.read_buffer(),
        nullptr,         nullptr,    call_.deadlines.next_byte};
    if (core_.is_tracing()) {
        environment.trace = [this](std::string_view text) { trace(text); };
    }
    if (call_.sink) {
        stream->enable_keepalive();
    }
    if (call_.sink || call_.budget) {
        environment.received = [this] { on_received(); };
    }
    const auto runner =
        std::make_shared<ExchangeRunner>(std::move(environment), exchange_, std::move(stream));
    runner_ = runner;
    runner->start([self = shared_from_this()](std::error_code tls_code) {
        if (tls_code) {
            self->on_tls_failure(tls_code);
        } else if (self->exchange_.action() == HttpExchange::Action::done) {
            self->finish(self->take_response());
        } else {
            self->on_exchange_failed();
        }
    });
}

Result<http_protocol::Response> HttpCall::take_response() {
    http_protocol::Response response = exchange_.take_response();
    // The response to HEAD has no body.
    if (!response.body.empty() &&
        equals_ignoring_case(response.header("Content-Encoding").value_or(""), "gzip")) {
        auto plain = http_protocol::gunzip(response.body, call_.limits.body_bytes);
        if (!plain) {
            return exchange_.failure(plain.error().kind, plain.error().message);
        }
        response.body = *std::move(plain);
    }
    response.secrets = http_protocol::secrets_of(call_.request);
    // Otherwise it is the certificate of a proxy.
    if (call_.origin.tls) {
        response.certificate = runner_->certificate();
    }
    return response;
}

/// Other calls may use the same budget.
void HttpCall::on_received() {
    if (call_.budget) {
        const std::size_t received = exchange_.received_bytes();
        const std::size_t more = received - std::exchange(counted_bytes_, received);
        if (!call_.budget->add_bytes(more)) {
            const auto refusal = call_.budget->refusal(steady_now());
            return finish(exchange_.failure(refusal->kind, refusal->message));
        }
    }
    if (call_.sink) {
        forward_to_sink();
    }
}

/// The sink may cancel this call or destroy the client.
void HttpCall::forward_to_sink() {
    const auto self = shared_from_this();
    const http_protocol::Response* head = exchange_.head();
    if (head == nullptr || head->status != 200) {
        return;
    }
    const auto sink = call_.sink;
    if (!head_forwarded_) {
        head_forwarded_ = true;
        sink->head(*head);
    }
    if (phase_ == Phase::ended) {
        return;
    }
    if (const std::string piece = exchange_.take_body(); !piece.empty()) {
        sink->body(piece);
    }
}

/// With TLS 1.3 a server reports a missing client certificate only after the handshake. It has not
/// read the request then.
void HttpCall::on_tls_failure(std::error_code code) {
    const Error cause = runner_->tls_failure();
    Error error = exchange_.failure(cause.kind, cause.message);
    error.tls_cause = cause.tls_cause;
    error.code = code;
    if (is_certificate_required(code)) {
        error.delivery = Delivery::not_sent;
    }
    finish(std::move(error));
}

/// Patroni closes the connection without a response when its request handler fails.
void HttpCall::on_exchange_failed() {
    Error error = exchange_.take_error();
    const bool no_answer = error.kind == ErrorKind::reset && exchange_.received_bytes() == 0;
    if (no_answer && retry(error.delivery)) {
        return;
    }
    if (no_answer) {
        error.message += call_.origin.tls
                             ? " after the TLS handshake (it may require a client certificate)"
                             : " (the port may require https, or the request made the server fail)";
    }
    finish(std::move(error));
}

/// A server may close a kept connection just when the request is sent. It may have read the
/// request, so only a request that can be repeated is sent again.
bool HttpCall::retry(Delivery delivery) {
    const std::string& method = call_.request.method;
    const bool is_safe =
        call_.idempotent || method == "GET" || method == "HEAD" || delivery == Delivery::not_sent;
    if (!on_kept_stream_ || !is_safe) {
        return false;
    }
    auto again =
        HttpExchange::create(call_.request, http_protocol::host_header(call_.origin.address),
                             call_.keep_alive, call_.limits);
    if (!again) {
        return false;
    }
    trace("the reused connection was closed; try again");
    std::exchange(runner_, nullptr)->close();
    exchange_ = *std::move(again);
    awaits_earlier_ = false;
    connect();
    return true;
}

void HttpCall::on_deadline() {
    const auto self = shared_from_this();
    if (phase_ == Phase::queued) {
        finish(exchange_.failure(ErrorKind::timeout,
                                 "not sent in " + std::to_string(deadline_->phase_limit().count()) +
                                     " ms: other requests to this host took all the time"));
    } else if (phase_ == Phase::connecting) {
        const auto connector = connector_;
        connector->on_deadline();
    } else if (phase_ == Phase::exchanging) {
        finish(runner_->timeout_failure());
    }
}

void HttpCall::cancel() {
    if (phase_ != Phase::ended) {
        finish(exchange_.failure(ErrorKind::cancelled, "cancelled"));
    }
}

void HttpCall::abandon() {
    done_ = {};
    release();
}

/// The callback is posted, so that it never runs within the function that started the call.
void HttpCall::finish(Result<http_protocol::Response> result) {
    if (phase_ == Phase::ended) {
        return;
    }
    const auto self = shared_from_this();
    if (result) {
        if (core_.is_tracing()) {
            trace("status " + std::to_string(result->status) + ", " +
                  std::to_string(exchange_.received_bytes()) + " bytes");
        }
    } else {
        Error& error = result.error();
        // A response that is not HTTP may echo the request.
        if (!error.server_text.empty()) {
            error.server_text = http_protocol::hide_secrets(
                error.server_text.raw(), http_protocol::secrets_of(call_.request));
        }
        if (error.endpoint.empty()) {
            error.endpoint = call_.origin.text();
        }
        trace(std::string(to_string(error.kind)).append(": ").append(error.message));
    }
    log_result(result);
    if (key_) {
        remember_if_unanswered(result);
    }
    std::unique_ptr<Stream> kept;
    if (result && exchange_.reusable()) {
        kept = runner_->take_stream();
    } else if (result && call_.spent && !call_.origin.way) {
        call_.spent->keep(runner_->take_stream()->release());
    }
    release();
    result_.emplace(std::move(result));
    boost::asio::post(core_.context(), [self] {
        const auto alive = self->core_alive_.lock();
        if (alive && self->done_) {
            auto done = std::move(self->done_);
            done(*std::move(self->result_));
        }
    });
    core_.on_call_ended(*this, std::move(kept));
}

void HttpCall::release() {
    phase_ = Phase::ended;
    deadline_->stop();
    if (connector_) {
        std::exchange(connector_, nullptr)->cancel();
    }
    if (runner_) {
        std::exchange(runner_, nullptr)->close();
    }
}

void HttpCall::trace(std::string_view text) {
    if (!core_.is_tracing()) {
        return;
    }
    core_.trace(call_.origin.text() + ' ' + call_.request.method + ' ' + path() + ": " +
                std::string(text));
}

void HttpCall::log_result(const Result<http_protocol::Response>& result) {
    if (!core_.log().is_enabled(LogLevel::warning)) {
        return;
    }
    RequestEvent event{.endpoint = call_.origin.text(),
                       .method = call_.request.method,
                       .path = path(),
                       .duration = std::chrono::duration_cast<std::chrono::microseconds>(
                           steady_now() - started_at_)};
    if (result) {
        event.http_status = result->status;
    } else {
        event.error = result.error();
    }
    core_.log_request(std::move(event));
}

std::string HttpCall::path() const {
    const std::string& target = call_.request.target;
    return target.substr(0, target.find('?'));
}

}  // namespace patroni::transport
