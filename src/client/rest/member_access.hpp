#pragma once

#include "transport/http_client.hpp"

#include <patroni/types/secret.hpp>
#include <patroni/types/url.hpp>

#include <chrono>
#include <memory>
#include <string>
#include <utility>

namespace patroni::rest {

/// `restapi.authentication` in Patroni's configuration.
struct Credentials {
    std::string user = {};
    Secret password = {};
    /// Patroni requires them only for changes, but a proxy in front of it may always do so.
    bool for_reads = false;
};

/// Retry policy and User-Agent.
struct RetryPolicy {
    /// Repeats a request if no connection was established, and GET and DELETE also if it was lost.
    /// Redirects count as well.
    int more_attempts = 0;
    /// The delay is random, between this and three times as much.
    std::chrono::milliseconds min_delay{0};
    bool follow_redirects = false;
    std::string user_agent = {};  ///< Empty: the library's.
};

/// How to reach the REST API of one member.
struct MemberAccess {
    Origin origin = {};
    std::shared_ptr<const TlsSettings> tls = nullptr;
    transport::Deadlines deadlines = {};
    Credentials credentials = {};
    RetryPolicy retry = {};
    /// Shared by all requests of one operation.
    std::shared_ptr<transport::Budget> budget = nullptr;
    /// Convert `dcs_last_seen` to the local clock. It then changes slightly with each response.
    bool by_our_clock = false;
    /// The caller may repeat its requests. See `transport::Call::occupies_server`.
    bool is_polling = false;
    std::shared_ptr<transport::SpentConnection> spent = nullptr;  ///< See `transport::Call`.

    MemberAccess to(Origin member, transport::SteadyTime deadline) const {
        MemberAccess access = *this;
        access.origin = std::move(member);
        access.deadlines.total = deadline;
        return access;
    }
};

}  // namespace patroni::rest
