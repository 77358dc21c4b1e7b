#include "dcs/kubernetes/login_gate.hpp"

#include "base/clock.hpp"
#include "base/operation_of.hpp"
#include "transport/http_client.hpp"

#include <chrono>
#include <string>
#include <utility>

namespace patroni::dcs::kubernetes {
namespace {

class HeldCall : public std::enable_shared_from_this<HeldCall> {
public:
    HeldCall(transport::HttpClient& http, std::shared_ptr<TokenSource> tokens, transport::Call call,
             Callback<void(Result<http_protocol::Response>)> done)
        : http_(http), tokens_(std::move(tokens)), call_(std::move(call)), done_(std::move(done)) {}

    void start() {
        if (const auto ready = tokens_->is_ready(); ready && *ready) {
            return send();
        }
        check_later();  // An error must not be reported from within this call.
    }

    void cancel() {
        is_cancelled_ = true;
        step_.cancel();
    }

private:
    void check_later() {
        step_ = http_.wait(TokenSource::k_poll_interval,
                           [self = shared_from_this()] { self->check(); });
    }

    void check() {
        if (is_cancelled_) {
            return fail({.kind = ErrorKind::cancelled, .message = "cancelled during the login"});
        }
        auto ready = tokens_->is_ready();
        if (!ready) {
            return fail(std::move(ready).error());
        }
        if (*ready) {
            return send();
        }
        if (is_late()) {
            return fail({.kind = ErrorKind::timeout,
                         .message = "the login for Kubernetes (exec in the kubeconfig) is still "
                                    "running. Complete it, and try again"});
        }
        check_later();
    }

    bool is_late() const {
        const auto now = steady_now();
        return now >= call_.deadlines.total || (call_.budget && now >= call_.budget->deadline());
    }

    void send() {
        if (const Secret token = tokens_->get(); !token.empty()) {
            auto& headers = call_.request.headers;
            std::erase_if(headers, [](const http_protocol::Header& header) {
                return header.first == "Authorization";
            });
            headers.emplace_back("Authorization", "Bearer " + token.reveal());
        }
        if (std::string file = tokens_->certificate_file(); !file.empty()) {
            TlsSettings tls = call_.tls ? *call_.tls : TlsSettings();
            tls.certificate_file = std::move(file);
            tls.key_file.clear();
            call_.tls = std::make_shared<const TlsSettings>(std::move(tls));
        }
        // The handle of this call must stay valid until its end.
        step_ = http_.start(std::move(call_),
                            [self = shared_from_this()](Result<http_protocol::Response> response) {
                                std::exchange(self->done_, nullptr)(std::move(response));
                            });
    }

    void fail(Error error) {
        error.step = ErrorStep::login;
        error.delivery = Delivery::not_sent;
        std::exchange(done_, nullptr)(std::move(error));
    }

    transport::HttpClient& http_;
    std::shared_ptr<TokenSource> tokens_;
    transport::Call call_;
    Callback<void(Result<http_protocol::Response>)> done_;
    Operation step_;
    bool is_cancelled_ = false;
};

class LoginGate final : public Proxy {
public:
    explicit LoginGate(std::shared_ptr<TokenSource> tokens) : tokens_(std::move(tokens)) {}

    Operation start(transport::HttpClient& http, transport::Call call,
                    Callback<void(Result<http_protocol::Response>)> done) const override {
        const auto held =
            std::make_shared<HeldCall>(http, tokens_, std::move(call), std::move(done));
        held->start();
        return operation_of(held);
    }

    bool is_in_use() const override { return false; }

private:
    std::shared_ptr<TokenSource> tokens_;
};

}  // namespace

std::shared_ptr<const Proxy> make_login_gate(std::shared_ptr<TokenSource> tokens) {
    return std::make_shared<LoginGate>(std::move(tokens));
}

}  // namespace patroni::dcs::kubernetes
