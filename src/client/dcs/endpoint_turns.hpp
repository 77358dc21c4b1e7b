#pragma once

#include "codec/credential_file.hpp"
#include "dcs/dialogues.hpp"
#include "dcs/find_endpoints.hpp"
#include "transport/http_client.hpp"

#include <patroni/seeds.hpp>
#include <patroni/types/url.hpp>

#include <chrono>
#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace patroni::dcs {

/// The maximum size of one response. Consul has no pages: it sends a whole namespace at once.
inline constexpr std::size_t k_answer_bytes = std::size_t{96} * 1024 * 1024;

/// The endpoints of a DCS. Each read, write and watch has a copy and shares what the pointers
/// refer to.
struct StoreAccess {
    std::vector<Origin> endpoints = {};  ///< In this order; empty: `search` finds them.
    std::shared_ptr<const TlsSettings> tls = nullptr;
    /// The maximum time without data during a response; 0: no limit.
    std::chrono::milliseconds silence{0};
    std::shared_ptr<StoreIdentity> identity = nullptr;  ///< nullptr: not checked.
    std::shared_ptr<EndpointSearch> search = nullptr;   ///< nullptr: endpoints are configured.
    std::shared_ptr<StoreNodes> nodes = nullptr;        ///< nullptr: not supported.
    /// etcd checks a password with bcrypt, and finishes that even if the client has left. So a
    /// password is only sent to an endpoint that has responded, and the response is awaited.
    bool has_password = false;
    bool has_alternatives = false;  ///< `only` has left out other endpoints.
    unsigned lane = 0;              ///< See transport::Call.
    std::shared_ptr<CredentialFile> credential_file = nullptr;

    /// Identifies the credentials that a request would use now. nullptr: they are from no file.
    const DcsCredentials* current_credentials() const;
    /// After a rejected login, reads the credentials again. True if they are no longer the
    /// `rejected` ones, even if another request has found the change first.
    bool renew_credentials(const DcsCredentials* rejected) const;
    /// True if the endpoint is configured, false if the DCS reported it.
    bool is_configured(std::size_t index) const;
    /// True if no other server is known that could be tried.
    bool has_only_one_server() const;
    /// The same DCS through a single endpoint.
    StoreAccess only(std::size_t index) const;
    transport::Call call(std::size_t index, http_protocol::Request request) const;
};

/// A request that shows whether etcd is hung. It costs little and needs no password. With
/// `needs_quorum`, a node that is cut off from the others fails it.
http_protocol::Request liveness_request(bool needs_quorum);
/// True if the endpoint has not reacted to the request at all.
bool is_dead_or_hung(const Result<http_protocol::Response>& liveness);

/// Without an identity. `http` searches for endpoints and must outlive the result.
StoreAccess access_of(transport::HttpClient& http, const Seeds& seeds);

/// Tries the endpoints of a DCS in turn. Each gets an equal share of the remaining time.
class EndpointTurns {
public:
    explicit EndpointTurns(StoreAccess access) : access_(std::move(access)) {}

    /// Selects the first endpoint and calls `ready`, within this call unless `search` is set.
    /// `ready` must keep this object alive.
    void begin(transport::SteadyTime deadline, Operation& search,
               Callback<void(Result<void>)> ready);
    /// Selects the next endpoint. Returns false if there is none or the refusal is final, and adds
    /// the previous failures to its message.
    bool next(Refusal& refusal);
    bool has_next() const noexcept { return tried_ < access_.endpoints.size(); }
    /// Selects the next endpoint while the current one may still respond. Needs `has_next`.
    void skip();
    std::size_t index() const noexcept { return index_; }
    /// Returns to an endpoint that was skipped.
    void select(std::size_t index) { index_ = index; }
    /// Moves the current endpoint to the end of the order.
    void put_last();

    /// A call to the current endpoint, limited to its share of the time. A login gets all of it.
    transport::Call call(http_protocol::Request request) const;
    std::string name() const { return access_.endpoints[index_].text(); }
    const StoreAccess& access() const noexcept { return access_; }
    StoreAccess this_endpoint() const { return access_.only(index_); }
    transport::SteadyTime end_of_turn() const noexcept { return end_of_turn_; }
    /// A Refusal if the current endpoint belongs to another DCS, or lags behind the others.
    std::optional<Refusal> check_identity(const Snapshot& now,
                                          const http_protocol::Response& response) const;

private:
    void share_time();

    StoreAccess access_;
    std::size_t index_ = 0;
    std::size_t tried_ = 0;  ///< Including the current endpoint.
    transport::SteadyTime deadline_{};
    transport::SteadyTime end_of_turn_{};
    std::vector<Refusal> refusals_;  ///< Of configured endpoints.
};

/// Sends a request. After HTTP 429 (Kubernetes, etcd's gateway) it is repeated when `Retry-After`
/// permits, or after a second.
Operation call_store(transport::HttpClient& http, transport::Call call,
                     Callback<void(Result<http_protocol::Response>)> done);

}  // namespace patroni::dcs
