#pragma once

#include "observe/cluster_request.hpp"

#include <patroni/member.hpp>
#include <patroni/types/value.hpp>

#include <chrono>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

namespace check_patroni {

/// An endpoint responded with a status other than 200.
class BadStatus : public std::runtime_error {
public:
    using std::runtime_error::runtime_error;
};

/// No endpoint responded.
class NoAnswer : public std::runtime_error {
public:
    NoAnswer() : std::runtime_error("Connection failed for all provided endpoints") {}
};

/// The REST API of the first endpoint that responds. The endpoints are tried in turn, and each has
/// a share of the time limit.
class MemberApi {
public:
    /// `timeout`: for all requests of the check.
    MemberApi(std::vector<std::string> endpoints, patroni::MemberOptions how,
              std::chrono::milliseconds timeout);

    /// The document at a path (`cluster`, `replica?lag=1MB`); null if it is not JSON. Throws
    /// BadStatus and NoAnswer.
    patroni::Value get(const std::string& path);
    /// Like `get`, for a path that blocks a thread of Patroni while its DCS is down. The endpoints
    /// get `GET /patroni` first, and observe/cluster_request chooses among them.
    patroni::Value get_from_dcs(const std::string& path);
    /// True if Patroni reports a replica as `streaming` instead of `running` (since 3.0.4).
    bool has_detailed_states();

private:
    using Reply = patroni::Reply<patroni::RawRequest::Data>;

    std::chrono::milliseconds share_of_time(std::size_t shares) const;
    patroni::Result<Reply> send(std::size_t endpoint, const std::string& path,
                                std::chrono::milliseconds timeout) const;
    patroni::Value document_of(std::size_t endpoint, const std::string& path, const Reply& reply);
    patroni::observe::StatusResult get_status(std::size_t endpoint) const;

    std::vector<std::string> endpoints_;
    patroni::MemberOptions how_;
    std::chrono::steady_clock::time_point deadline_;
    patroni::WallTime started_at_;
    std::optional<bool> has_detailed_states_;
};

}  // namespace check_patroni
