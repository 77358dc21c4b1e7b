#include "transport/http_client.hpp"

#include "base/proxy.hpp"
#include "http_protocol/tunnel.hpp"
#include "transport/client_core.hpp"
#include "transport/resolver.hpp"

#include <utility>

namespace patroni::transport {
namespace {

using Done = Callback<void(Result<http_protocol::Response>)>;

/// Turns a plain HTTP request into one for a forward proxy.
Done by_proxy(Call& call, Done done) {
    http_protocol::Request& request = call.request;
    request.target.insert(0, call.origin.text());
    if (auto login = http_protocol::proxy_authorization(*call.origin.way)) {
        request.headers.push_back(*std::move(login));
    }
    return [way = call.origin.way, request,
            done = std::move(done)](Result<http_protocol::Response> result) mutable {
        if (result && result->status == 407) {
            Error error = http_protocol::proxy_error(*way, request, *std::move(result));
            error.message.insert(0, "the proxy " + way->text() + ": ");
            result = std::move(error);
        }
        done(std::move(result));
    };
}

}  // namespace

HttpClient::HttpClient(boost::asio::io_context& context) : HttpClient(context, Options()) {}

HttpClient::HttpClient(boost::asio::io_context& context, Options options)
    : core_(std::make_shared<ClientCore>(context, std::move(options))) {}

HttpClient::~HttpClient() {
    core_->close();
}

Operation HttpClient::start(Call call, Callback<void(Result<http_protocol::Response>)> done) {
    if (const auto proxy = std::exchange(call.origin.proxy, nullptr)) {
        return proxy->start(*this, std::move(call), std::move(done));
    }
    if (http_protocol::uses_forward_proxy(call.origin)) {
        done = by_proxy(call, std::move(done));
    }
    return core_->start(std::move(call), std::move(done));
}

Operation HttpClient::wait(std::chrono::milliseconds time, Callback<void()> done) {
    return core_->wait(time, std::move(done));
}

void HttpClient::add(std::weak_ptr<Companion> companion) {
    core_->add(std::move(companion));
}

std::unique_ptr<HttpClient> HttpClient::another() const {
    // Two clients that share hosts would still wait for the long poll.
    Options options = core_->options();
    options.shares_hosts = false;
    return std::make_unique<HttpClient>(core_->context(), std::move(options));
}

boost::asio::io_context& HttpClient::context() const {
    return core_->context();
}

const Log& HttpClient::log() const {
    return core_->options().log;
}

std::size_t HttpClient::max_connections() const {
    return core_->options().max_connections;
}

void HttpClient::log_request(RequestEvent request) const {
    core_->log_request(std::move(request));
}

Operation HttpClient::find_services(std::string name, Callback<void(Result<ServiceRecords>)> done) {
    return core_->resolver()->find_services(std::move(name), std::move(done));
}

void HttpClient::add_witness(const std::weak_ptr<HostWitness>& witness) {
    core_->resolver()->add_witness(witness);
}

Operation HttpClient::find_addresses(std::string host,
                                     Callback<void(Result<std::vector<std::string>>)> done) {
    return core_->resolver()->resolve(
        std::move(host), 0, [done = std::move(done)](Result<Endpoints> endpoints) mutable {
            if (!endpoints) {
                return done(std::move(endpoints).error());
            }
            std::vector<std::string> addresses;
            for (const auto& endpoint : *endpoints) {
                addresses.push_back(endpoint.address().to_string());
            }
            done(std::move(addresses));
        });
}

}  // namespace patroni::transport
