#include "rest/member_caller.hpp"

#include "base/clock.hpp"
#include "base/operation_of.hpp"
#include "rest/command_outcome.hpp"
#include "rest/send.hpp"

#include <string>

namespace patroni::rest {
namespace {

using std::chrono::steady_clock;

constexpr std::size_t k_max_target = 200;  // In a message.
/// For a call that is not in the table of calls.
constexpr std::chrono::milliseconds k_unlisted_timeout{10'000};

/// True if the member may have been restarted with another version.
bool is_gone(const Error& error) {
    return error.kind == ErrorKind::connect_refused || error.kind == ErrorKind::unreachable ||
           error.kind == ErrorKind::reset;
}

/// An unknown call must not be repeated.
Capability unlisted() {
    Capability row;
    row.idempotent = false;
    return row;
}

}  // namespace

std::chrono::milliseconds AnyRequest::default_timeout() const {
    const auto encoded = encode(std::nullopt);
    if (!encoded || encoded->capability == nullptr) {
        return k_unlisted_timeout;
    }
    return encoded->capability->timeout + encoded->more_time;
}

/// Shared with running requests, which may outlive the caller.
struct MemberCaller::State {
    transport::HttpClient& http;
    MemberAccess access;
    KnownVersion version;
};

/// One request, after `GET /patroni` if the version is needed first.
class MemberCaller::Exchange : public std::enable_shared_from_this<Exchange> {
public:
    Exchange(std::shared_ptr<State> state, AnyRequest request, MemberAccess access,
             Callback<void(Result<AnyReply>)> done)
        : state_(std::move(state)),
          request_(std::move(request)),
          access_(std::move(access)),
          done_(std::move(done)) {}

    void start() {
        if (!request_.needs_version() || state_->version) {
            return send_request();
        }
        send(*encode(GetStatus{}, std::nullopt),
             [self = shared_from_this()](Result<http_protocol::Response> response) {
                 self->on_version(std::move(response));
             });
    }

    void cancel() {
        is_cancelled_ = true;
        step_.cancel();
    }

private:
    void send(Encoded encoded, Callback<void(Result<http_protocol::Response>)> done) {
        row_ = encoded.capability;
        method_ = encoded.request.method;
        call_ = method_ + ' ' + encoded.request.target.substr(0, k_max_target);
        begun_ = steady_now();
        step_ = rest::send(state_->http, access_, std::move(encoded.request), std::move(done));
    }

    /// Without the version, Patroni might do something else than requested.
    void on_version(Result<http_protocol::Response> response) {
        auto status = response ? decode(GetStatus{}, *response)
                               : Result<MemberStatus>(with_call(std::move(response).error()));
        if (status && !status->version) {
            status = with_call(
                {.kind = ErrorKind::decode, .message = "it does not report a valid version"});
        }
        if (!status) {
            Error error = with_duration(std::move(status).error());
            error.message = "the member's version is needed first: " + error.message;
            // The actual request was not sent.
            error.delivery = Delivery::not_sent;
            return done_(std::move(error));
        }
        state_->version = status->version;
        if (is_cancelled_) {
            return done_(located(Error{.kind = ErrorKind::cancelled, .message = "cancelled"}));
        }
        send_request();
    }

    void send_request() {
        auto encoded = request_.encode(state_->version);
        if (!encoded) {
            return done_(located(std::move(encoded).error()));
        }
        send(*std::move(encoded),
             [self = shared_from_this()](Result<http_protocol::Response> response) {
                 if (response) {
                     self->on_response(*std::move(response));
                 } else {
                     self->on_failure(std::move(response).error());
                 }
             });
    }

    void on_response(http_protocol::Response response) {
        AnyReply reply;
        if (request_.may_change()) {
            reply.outcome = row_ != nullptr ? outcome_of(*row_, response)
                                            : outcome_of_unlisted(method_, response);
            // The known version supports it, so the member has another one now.
            if (reply.outcome->kind == OutcomeKind::unsupported) {
                state_->version.reset();
            }
        } else {
            auto data = request_.decode(response);
            if (!data) {
                if (data.error().kind == ErrorKind::unsupported) {
                    state_->version.reset();
                }
                return done_(with_duration(std::move(data).error()));
            }
            reply.data = *std::move(data);
            if (reply.data.status != nullptr) {
                state_->version = reply.data.status->version;
            }
        }
        response = http_protocol::without_secrets(std::move(response));
        reply.status = response.status;
        reply.headers = std::move(response.headers);
        reply.body = std::move(response.body);
        finish(std::move(reply));
    }

    /// A command that may have been sent returns an Outcome.
    void on_failure(Error error) {
        if (is_gone(error)) {
            state_->version.reset();
        }
        error = with_duration(with_call(std::move(error)));
        if (!request_.may_change() || error.delivery == Delivery::not_sent) {
            return done_(std::move(error));
        }
        AnyReply reply;
        reply.outcome = outcome_of(row_ != nullptr ? *row_ : unlisted(), std::move(error));
        finish(std::move(reply));
    }

    void finish(AnyReply reply) {
        reply.elapsed =
            std::chrono::duration_cast<std::chrono::microseconds>(steady_now() - begun_);
        done_(std::move(reply));
    }

    /// Errors of `decode` name their call already.
    Error with_call(Error error) const {
        error.message = call_ + ": " + error.message;
        return error;
    }

    Error with_duration(Error error) const {
        const auto elapsed = std::chrono::round<std::chrono::milliseconds>(steady_now() - begun_);
        error.message += " (after " + std::to_string(elapsed.count()) + " ms)";
        return located(std::move(error));
    }

    Error located(Error error) const {
        if (error.endpoint.empty()) {
            error.endpoint = access_.origin.text();
        }
        return error;
    }

    std::shared_ptr<State> state_;
    AnyRequest request_;
    MemberAccess access_;
    Callback<void(Result<AnyReply>)> done_;
    bool is_cancelled_ = false;
    Operation step_;

    // About the last request.
    const Capability* row_ = nullptr;
    std::string method_;
    std::string call_;  ///< Such as "GET /config".
    steady_clock::time_point begun_;
};

MemberCaller::MemberCaller(transport::HttpClient& http, MemberAccess access)
    : state_(std::make_shared<State>(State{http, std::move(access), std::nullopt})) {}

Operation MemberCaller::start(AnyRequest request, transport::SteadyTime deadline, int more_attempts,
                              Callback<void(Result<AnyReply>)> done) {
    MemberAccess access = state_->access.to(state_->access.origin, deadline);
    access.retry.more_attempts = more_attempts;
    const auto exchange =
        std::make_shared<Exchange>(state_, std::move(request), std::move(access), std::move(done));
    exchange->start();
    return operation_of(exchange);
}

const KnownVersion& MemberCaller::version() const {
    return state_->version;
}

const MemberAccess& MemberCaller::access() const {
    return state_->access;
}

}  // namespace patroni::rest
