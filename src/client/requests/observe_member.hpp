#pragma once

#include "observe/grouping.hpp"
#include "requests/port_probe.hpp"
#include "rest/member_access.hpp"
#include "transport/http_client.hpp"

#include <patroni/types/callback.hpp>
#include <patroni/types/operation.hpp>
#include <patroni/types/url.hpp>

#include <chrono>
#include <optional>
#include <set>

namespace patroni {

/// By reference, because an Observation is large and passes through several callbacks.
using OnObservation = Callback<void(observe::Observation&&)>;

/// When `observe_member` connects to PostgreSQL.
struct PortChecks {
    /// Before the request, which is not sent if PostgreSQL is hung. It would block one of the five
    /// threads of Patroni's REST API without a limit, so five clients could block all of them.
    bool for_hang = false;
    /// Afterwards, if Patroni does not respond or cannot reach PostgreSQL.
    bool after_failure = true;
    PortDepth depth = PortDepth::listener;  ///< Of that check.
    /// Afterwards, for a primary without the check `for_hang`. Patroni's own session keeps working
    /// while the postmaster is hung.
    bool of_primary = false;
    /// Limits the check `for_hang`. nullopt: it can take the whole time of the request.
    std::optional<std::chrono::milliseconds> hang_time = std::nullopt;
};

/// The members that get no check for a hang. Their Patroni starts a thread for each request, or
/// their PostgreSQL is older than 12 and would log each check as an error.
class UncheckedMembers {
public:
    void note(const std::optional<Origin>& api, const Result<MemberStatus>& response);
    bool contains(const std::optional<Origin>& api) const { return api && apis_.contains(*api); }

private:
    std::set<Origin> apis_;
};

/// For the Dispatcher. Queries a member (`GET /patroni`). Without `api` the result is an error
/// (config).
Operation observe_member(transport::HttpClient& http, const std::optional<Origin>& api,
                         const std::optional<HostPort>& postgres, rest::MemberAccess access,
                         PortChecks checks, OnObservation done);

}  // namespace patroni
