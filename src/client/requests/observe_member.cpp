#include "requests/observe_member.hpp"

#include "base/clock.hpp"
#include "base/host.hpp"
#include "base/proxy.hpp"
#include "base/wall_now.hpp"
#include "observe/member_health.hpp"
#include "requests/hang_check.hpp"
#include "requests/port_probe.hpp"
#include "requests/route_attempt.hpp"
#include "rest/member_api.hpp"
#include "transport/connect_limit.hpp"

#include <algorithm>
#include <chrono>
#include <memory>
#include <utility>

namespace patroni {
namespace {

using std::chrono::milliseconds;

/// Earlier versions log the check for a hang as an error.
constexpr std::int64_t k_postgres_12 = 120000;

/// An eighth of the member's time. The rest of the time is for other members.
milliseconds port_timeout(transport::SteadyTime deadline) {
    return std::clamp(std::chrono::ceil<milliseconds>((deadline - steady_now()) / 8),
                      milliseconds(1), k_port_timeout);
}

/// Patroni reports the state "unknown" if PostgreSQL does not respond to it.
bool must_check_port(const Result<MemberStatus>& response) {
    return response
               ? response->state == "unknown"
               : observe::is_silent(response.error()) || response.error().kind == ErrorKind::tls;
}

/// `step` has the running operation.
void query(transport::HttpClient& http, const std::optional<Origin>& api,
           const std::optional<HostPort>& port, PortDepth depth, rest::MemberAccess access,
           const std::shared_ptr<Operation>& step, OnObservation done) {
    auto on_response = [&http, api, port, depth, step, started_at = steady_now(),
                        timeout = port_timeout(access.deadlines.total),
                        done = std::move(done)](Result<MemberStatus>&& response) mutable {
        const auto time = steady_now() - started_at;
        const bool checks_port =
            port && must_check_port(response) && !may_lack_route_to_postgres(api);
        observe::Observation seen{std::move(response), wall_now(),
                                  std::chrono::duration_cast<std::chrono::microseconds>(time)};
        if (!checks_port) {
            return done(std::move(seen));
        }
        *step = check_postgres_port(
            http, *port, depth, timeout,
            [seen = std::move(seen), done = std::move(done)](PostgresPort found) mutable {
                seen.postgres_listens = found.listens;
                seen.notes.postgres_refuses_logins = found.refuses_logins;
                seen.notes.postgres_addresses = std::move(found.addresses);
                done(std::move(seen));
            });
    };
    if (api) {
        access.origin = *api;
        access.by_our_clock = access.is_polling = true;
        transport::extend_handshake_limit(access.deadlines);
        *step = rest::get_status(http, access, std::move(on_response));
    } else {
        *step = http.wait(milliseconds(0), [on_response = std::move(on_response)]() mutable {
            on_response(
                Error{.kind = ErrorKind::config, .message = "its REST API address is unknown"});
        });
    }
}

/// A connection needs less time than the request to Patroni has taken. So a firewall that drops it
/// costs little more than that request.
void probe_primary(transport::HttpClient& http, const HostPort& port, observe::Observation&& seen,
                   transport::SteadyTime deadline, Operation& step, OnObservation done) {
    constexpr milliseconds k_min_connect_time{20};
    constexpr milliseconds k_min_hang_time{1000};
    const bool is_primary =
        seen.answer && seen.answer->role == Role::primary && seen.answer->state == "running";
    if (!is_primary || seen.answer->server_version < k_postgres_12 ||
        deadline - steady_now() < k_min_hang_time) {
        return done(std::move(seen));
    }
    const auto connect_time = std::clamp(std::chrono::ceil<milliseconds>(seen.round_trip),
                                         k_min_connect_time, k_port_timeout);
    step = check_for_hang(
        http, port, connect_time, deadline,
        [seen = std::move(seen), done = std::move(done)](const Result<void>& checked) mutable {
            seen.notes.is_postgres_hung = !checked && checked.error().kind == ErrorKind::timeout;
            done(std::move(seen));
        });
}

}  // namespace

void UncheckedMembers::note(const std::optional<Origin>& api,
                            const Result<MemberStatus>& response) {
    if (!api || !response || !response->version) {
        return;
    }
    if (*response->version < Version{3, 3, 9} ||
        response->server_version.value_or(k_postgres_12) < k_postgres_12) {
        apis_.insert(*api);
    } else {
        apis_.erase(*api);
    }
}

Operation observe_member(transport::HttpClient& http, const std::optional<Origin>& api,
                         const std::optional<HostPort>& postgres, rest::MemberAccess access,
                         PortChecks checks, OnObservation done) {
    const auto step = std::make_shared<Operation>();
    const auto later_port = checks.after_failure ? postgres : std::nullopt;
    const auto deadline = access.deadlines.total;
    const bool can_probe = api && postgres && !is_local_to_other_host(*postgres, *api);
    const bool checks_hang = can_probe && checks.for_hang && !may_lack_route_to_postgres(api);
    if (can_probe && checks.of_primary && !checks_hang) {
        done = [&http, api, postgres, deadline, step,
                then = std::move(done)](observe::Observation&& seen) mutable {
            if (may_lack_route_to_postgres(api)) {
                return then(std::move(seen));
            }
            probe_primary(http, *postgres, std::move(seen), deadline, *step, std::move(then));
        };
    }
    if (can_probe && api->proxy && api->proxy->is_network_unconfirmed()) {
        done = [attempt = try_route_to_postgres(http, *api, *postgres, deadline),
                then = std::move(done)](observe::Observation&& seen) mutable {
            attempt.cancel();
            then(std::move(seen));
        };
    }
    if (!checks_hang) {
        query(http, api, later_port, checks.depth, std::move(access), step, std::move(done));
        return Operation([step] { step->cancel(); });
    }
    const auto hung_at = checks.hang_time ? steady_now() + *checks.hang_time : deadline;
    *step = check_for_hang(http, *postgres, port_timeout(hung_at), hung_at,
                           [&http, api, later_port, checks, access = std::move(access), step,
                            done = std::move(done)](Result<void> checked) mutable {
                               if (checked) {
                                   return query(http, api, later_port, checks.depth,
                                                std::move(access), step, std::move(done));
                               }
                               const bool is_hung = checked.error().kind == ErrorKind::timeout;
                               done({.answer = std::move(checked).error(),
                                     .at = wall_now(),
                                     .notes = {.is_postgres_hung = is_hung}});
                           });
    return Operation([step] { step->cancel(); });
}

}  // namespace patroni
