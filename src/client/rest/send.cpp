#include "rest/send.hpp"

#include "base/base64.hpp"
#include "base/clock.hpp"
#include "base/operation_of.hpp"
#include "base/random_engine.hpp"

#include <patroni/types/capability.hpp>

#include <algorithm>
#include <utility>

namespace patroni::rest {
namespace {

bool is_redirect(int status) {
    return status == 301 || status == 302 || status == 303 || status == 307 || status == 308;
}

bool is_read(std::string_view method) {
    return method == "GET" || method == "HEAD" || method == "OPTIONS";
}

/// Patroni responds to a restart or switchover only at its end.
bool takes_long(const http_protocol::Request& request) {
    const std::string_view target = request.target;
    const Capability* row =
        is_read(request.method)
            ? nullptr
            : find_capability(request.method, target.substr(0, target.find('?')));
    return row != nullptr && row->typical >= std::chrono::seconds(1);
}

/// Patroni keeps a thread for these while PostgreSQL or the DCS is hung, even if the client has
/// left.
bool occupies_thread(const http_protocol::Request& request) {
    return request.method == "GET" &&
           (request.target == "/patroni" || request.target == "/cluster");
}

/// Credentials are only for the original host, and only sent if required: over plain HTTP they can
/// be read on the way.
void add_headers(const MemberAccess& access, const Origin& origin,
                 http_protocol::Request& request) {
    if (!access.retry.user_agent.empty()) {
        request.headers.emplace_back("User-Agent", access.retry.user_agent);
    }
    const Credentials& credentials = access.credentials;
    const bool wanted = credentials.for_reads || !is_read(request.method);
    if (wanted && !credentials.user.empty() && origin == access.origin) {
        request.headers.emplace_back(
            "Authorization", basic_authorization(credentials.user, credentials.password.reveal()));
    }
}

/// `origin` differs from that of `access` after a redirect.
transport::Call call_of(const MemberAccess& access, const Origin& origin,
                        http_protocol::Request request) {
    transport::Call call;
    call.origin = origin;
    call.request = std::move(request);
    add_headers(access, origin, call.request);
    call.deadlines = access.deadlines;
    call.tls = access.tls;
    call.budget = access.budget;
    call.takes_long = takes_long(call.request);
    call.occupies_server = access.is_polling && occupies_thread(call.request);
    call.spent = access.spent;
    return call;
}

/// All attempts and redirects of one request.
class Attempts : public std::enable_shared_from_this<Attempts> {
public:
    Attempts(transport::HttpClient& http, MemberAccess access, http_protocol::Request request,
             Callback<void(Result<http_protocol::Response>)> done)
        : http_(http),
          access_(std::move(access)),
          origin_(access_.origin),
          request_(std::move(request)),
          attempts_left_(access_.retry.more_attempts),
          done_(std::move(done)) {}

    void start() {
        step_ = http_.start(call_of(access_, origin_, request_),
                            [self = shared_from_this()](Result<http_protocol::Response> result) {
                                self->on_result(std::move(result));
                            });
    }

    void cancel() {
        attempts_left_ = 0;
        is_waiting_ = false;
        step_.cancel();
    }

private:
    void on_result(Result<http_protocol::Response> result) {
        if (result) {
            return is_redirect(result->status) && access_.retry.follow_redirects
                       ? follow_redirect(*std::move(result))
                       : done_(std::move(result));
        }
        max_delivery_ = std::max(max_delivery_, result.error().delivery);
        if (attempts_left_ <= 0 || !may_repeat(result.error())) {
            return fail(std::move(result).error());
        }
        --attempts_left_;
        if (access_.retry.min_delay.count() == 0) {
            return start();
        }
        retry_later(std::move(result).error());
    }

    /// `last` is returned if there is no time for another attempt.
    void retry_later(Error last) {
        const auto least = access_.retry.min_delay;
        std::uniform_int_distribution<std::chrono::milliseconds::rep> more(0,
                                                                           2 * least.count() - 1);
        const auto time = least + std::chrono::milliseconds(more(random_engine()));
        if (steady_now() + time >= access_.deadlines.total) {
            return fail(std::move(last));
        }
        is_waiting_ = true;
        step_ = http_.wait(time, [self = shared_from_this(), last = std::move(last)]() mutable {
            if (!std::exchange(self->is_waiting_, false)) {
                return self->fail(std::move(last));  // Cancelled.
            }
            self->start();
        });
    }

    /// True if nothing was sent, or if the request can be repeated.
    bool may_repeat(const Error& error) const {
        if (error.kind == ErrorKind::connect_refused || error.kind == ErrorKind::unreachable ||
            error.kind == ErrorKind::resolve) {
            return error.delivery == Delivery::not_sent;
        }
        return error.kind == ErrorKind::reset &&
               (is_read(request_.method) || request_.method == "DELETE");
    }

    /// Patroni never redirects, but a proxy in front of it may.
    void follow_redirect(http_protocol::Response response) {
        const std::string location(response.header("Location").value_or(""));
        if (location.empty()) {
            return done_(std::move(response));
        }
        Origin target = origin_;
        std::string path = location;
        if (!location.starts_with('/') || location.starts_with("//")) {
            const auto origin = parse_origin(location, 0);
            const auto url = parse_url(location);
            if (!origin || !url) {
                return refuse("a redirect to an invalid URL");
            }
            target = *origin;
            path = url->path.empty() ? "/" : url->path;
            path += url->query.empty() ? "" : "?" + url->query;
        }
        if (attempts_left_ <= 0) {
            return refuse("too many redirects");
        }
        if (origin_.tls && !target.tls) {
            return refuse("a redirect from https to http");
        }
        --attempts_left_;
        // 303 requires a GET.
        if (response.status == 303) {
            request_.method = "GET";
            request_.body.clear();
        }
        origin_ = std::move(target);
        request_.target = path.substr(0, path.find('#'));
        start();
    }

    void refuse(std::string message) {
        done_(Error{.kind = ErrorKind::protocol,
                    .message = std::move(message),
                    .endpoint = origin_.text(),
                    .delivery = Delivery::answered});
    }

    void fail(Error error) {
        error.delivery = max_delivery_;
        done_(std::move(error));
    }

    transport::HttpClient& http_;
    MemberAccess access_;  ///< Its origin is the host of the credentials.
    Origin origin_;
    http_protocol::Request request_;
    int attempts_left_;
    bool is_waiting_ = false;
    Delivery max_delivery_ = Delivery::not_sent;
    Callback<void(Result<http_protocol::Response>)> done_;
    Operation step_;
};

}  // namespace

Operation send(transport::HttpClient& http, const MemberAccess& access,
               http_protocol::Request request,
               Callback<void(Result<http_protocol::Response>)> done) {
    if (access.retry.more_attempts <= 0 && !access.retry.follow_redirects) {
        return http.start(call_of(access, access.origin, std::move(request)), std::move(done));
    }
    const auto attempts =
        std::make_shared<Attempts>(http, access, std::move(request), std::move(done));
    attempts->start();
    return operation_of(attempts);
}

}  // namespace patroni::rest
