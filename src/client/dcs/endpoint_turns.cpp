#include "dcs/endpoint_turns.hpp"

#include "base/clock.hpp"
#include "base/operation_of.hpp"
#include "base/text.hpp"
#include "codec/credential_file.hpp"
#include "transport/connect_limit.hpp"
#include "transport/network_error.hpp"

#include <algorithm>
#include <utility>

namespace patroni::dcs {
namespace {

/// One request, repeated while the DCS is busy.
class BusyRetry : public std::enable_shared_from_this<BusyRetry> {
public:
    BusyRetry(transport::HttpClient& http, transport::Call call,
              Callback<void(Result<http_protocol::Response>)> done)
        : http_(http), call_(std::move(call)), done_(std::move(done)) {}

    void start() {
        step_ =
            http_.start(call_, [self = shared_from_this()](Result<http_protocol::Response> result) {
                self->on_response(std::move(result));
            });
    }

    void cancel() {
        is_cancelled_ = true;
        step_.cancel();
    }

private:
    void on_response(Result<http_protocol::Response> result) {
        const std::chrono::seconds delay = retry_delay(result);
        if (delay.count() == 0 || is_cancelled_ || steady_now() + delay >= call_.deadlines.total) {
            if (!result && result.error().delivery == Delivery::may_have_been_sent) {
                const std::string& target = call_.request.target;
                result.error().message = call_.request.method + " " +
                                         target.substr(0, target.find('?')) + ": " +
                                         result.error().message;
            }
            return done_(std::move(result));
        }
        step_ = http_.wait(delay, [self = shared_from_this()] {
            if (self->is_cancelled_) {
                return self->done_(Error{.kind = ErrorKind::cancelled,
                                         .message = "cancelled while the DCS was busy",
                                         .endpoint = self->call_.origin.text()});
            }
            self->start();
        });
    }

    static std::chrono::seconds retry_delay(const Result<http_protocol::Response>& result) {
        if (!result || result->status != 429) {
            return std::chrono::seconds(0);
        }
        const auto requested = parse_integer<int>(result->header("Retry-After").value_or(""));
        return std::chrono::seconds(std::max(requested.value_or(1), 1));
    }

    transport::HttpClient& http_;
    transport::Call call_;
    Callback<void(Result<http_protocol::Response>)> done_;
    Operation step_;
    bool is_cancelled_ = false;
};

}  // namespace

const DcsCredentials* StoreAccess::current_credentials() const {
    return credential_file ? &credential_file->current() : nullptr;
}

bool StoreAccess::renew_credentials(const DcsCredentials* rejected) const {
    if (credential_file) {
        credential_file->read_again();
    }
    return current_credentials() != rejected;
}

bool StoreAccess::is_configured(std::size_t index) const {
    return !nodes || std::ranges::count(nodes->configured(), endpoints[index]) > 0;
}

bool StoreAccess::has_only_one_server() const {
    if (endpoints.size() != 1 || has_alternatives || search) {
        return false;
    }
    return !nodes || std::ranges::all_of(nodes->all(), [this](const Origin& node) {
        return node == endpoints.front();
    });
}

StoreAccess StoreAccess::only(std::size_t index) const {
    StoreAccess access = *this;
    access.endpoints = {endpoints[index]};
    access.nodes = nullptr;
    access.has_alternatives = has_alternatives || endpoints.size() > 1;
    return access;
}

transport::Call StoreAccess::call(std::size_t index, http_protocol::Request request) const {
    transport::Call call;
    call.origin = endpoints[index];
    call.occupies_server = request.is_login;
    call.deadlines.first_byte = request.is_login ? std::chrono::milliseconds(0) : silence;
    call.request = std::move(request);
    call.deadlines.next_byte = silence;
    call.tls = tls;
    call.lane = lane;
    return call;
}

http_protocol::Request liveness_request(bool needs_quorum) {
    http_protocol::Request request;
    request.target = needs_quorum ? "/health" : "/version";
    return request;
}

/// A proxy may close the connection, because it forwards only the paths of the API.
bool is_dead_or_hung(const Result<http_protocol::Response>& liveness) {
    return !liveness && (liveness.error().kind != ErrorKind::reset ||
                         liveness.error().delivery == Delivery::not_sent);
}

StoreAccess access_of(transport::HttpClient& http, const Seeds& seeds) {
    StoreAccess access{.endpoints = seeds.endpoints,
                       .tls = std::make_shared<TlsSettings>(seeds.tls)};
    const bool is_etcd = seeds.kind == Seeds::Kind::etcd2 || seeds.kind == Seeds::Kind::etcd3 ||
                         (seeds.kind == Seeds::Kind::registrator &&
                          seeds.registrator_options.registry == Seeds::Registry::etcd2);
    access.has_password = is_etcd && !seeds.password.empty();
    access.credential_file = CredentialFile::of(seeds);
    if (must_find_endpoints(seeds)) {
        // find_endpoints() returns the configured endpoints if the search fails.
        access.endpoints.clear();
        access.search = std::make_shared<EndpointSearch>(http, seeds);
    }
    return access;
}

void EndpointTurns::begin(transport::SteadyTime deadline, Operation& search,
                          Callback<void(Result<void>)> ready) {
    index_ = 0;
    tried_ = 1;
    refusals_.clear();
    deadline_ = deadline;
    if (access_.endpoints.empty() && access_.search) {
        access_.endpoints = access_.search->known();
    }
    if (!access_.endpoints.empty()) {
        if (access_.nodes) {
            access_.nodes->add_to(access_.endpoints);
        }
        share_time();
        return ready({});
    }
    search = access_.search->start(
        deadline, [this, ready = std::move(ready)](Result<std::vector<Origin>> found) mutable {
            if (!found) {
                return ready(std::move(found).error());
            }
            access_.endpoints = *std::move(found);
            share_time();
            ready({});
        });
}

void EndpointTurns::share_time() {
    const auto now = steady_now();
    const auto left = access_.endpoints.size() - index_;
    end_of_turn_ = now + (deadline_ - now) / static_cast<std::chrono::steady_clock::rep>(left);
}

bool EndpointTurns::next(Refusal& refusal) {
    // Users do not see the failures of endpoints that they have not configured.
    const bool is_configured = access_.is_configured(index_);
    if (is_configured) {
        transport::locate(refusal.error, name());
        refusals_.push_back(refusal);
    }
    const bool try_next = refusal.try_next || refusal.is_other_service;
    if ((try_next || !is_configured) && has_next()) {
        skip();
        return true;
    }
    if (try_next && access_.search) {
        access_.search->forget();
    }
    if (!refusals_.empty()) {
        refusal = conclude(refusals_);
    }
    return false;
}

void EndpointTurns::skip() {
    index_ = tried_++;
    share_time();
}

void EndpointTurns::put_last() {
    auto& endpoints = access_.endpoints;
    const auto next = endpoints.begin() + static_cast<std::ptrdiff_t>(index_) + 1;
    std::rotate(endpoints.begin(), next, endpoints.end());
}

std::optional<Refusal> EndpointTurns::check_identity(
    const Snapshot& now, const http_protocol::Response& response) const {
    const auto& identity = access_.identity;
    if (!identity) {
        return std::nullopt;
    }
    if (identity->is_foreign(name(), now.store)) {
        constexpr std::size_t k_max_id = 40;
        return Refusal{answered_error(ErrorKind::config, response,
                                      "belongs to another DCS (cluster id " +
                                          escape_untrusted(now.store, k_max_id) + ") than " +
                                          identity->endpoint() + " (" +
                                          escape_untrusted(identity->id(), k_max_id) +
                                          "). Use endpoints of one DCS only"),
                       true};
    }
    if (identity->lags_behind(name(), now.raft_term)) {
        return behind_others();
    }
    return std::nullopt;
}

transport::Call EndpointTurns::call(http_protocol::Request request) const {
    transport::Call call = access_.call(index_, std::move(request));
    call.deadlines.total = call.request.is_login ? deadline_ : end_of_turn_;
    if (access_.has_only_one_server()) {
        transport::extend_connect_limit(call.deadlines);
    }
    return call;
}

Operation call_store(transport::HttpClient& http, transport::Call call,
                     Callback<void(Result<http_protocol::Response>)> done) {
    const auto request = std::make_shared<BusyRetry>(http, std::move(call), std::move(done));
    request->start();
    return operation_of(request);
}

}  // namespace patroni::dcs
