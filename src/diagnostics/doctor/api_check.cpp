#include "doctor/api_check.hpp"

#include "base/text.hpp"
#include "doctor/findings.hpp"
#include "doctor/parallel_parts.hpp"

#include <patroni/member.hpp>

#include <chrono>
#include <map>

namespace patroni::doctor {
namespace {

/// Since 1.0 Patroni checks the credentials first, then responds with 400 and changes nothing.
auto send_empty_change(const Origin& api, const MemberOptions& options,
                       std::chrono::milliseconds timeout) {
    return Member(api, options)
        .call(RawRequest{.method = "PATCH", .target = "/config", .body = "{}"},
              {.timeout = timeout});
}

/// `place` is where the credentials are configured.
void check_credentials(const Origin& api, const MemberOptions& options, const std::string& place,
                       std::chrono::milliseconds timeout, DoctorReport::Member& member) {
    try {
        const auto reply = send_empty_change(api, options, timeout);
        if (reply.status == 401 || reply.status == 403) {
            member.ok = false;
            member.message = "refuses changes: " + reply.body;
            member.error = to_string(ErrorKind::unauthorized);
            member.advice =
                reply.status == 401
                    ? "The user and password from " + place +
                          " do not match restapi.authentication of that member. If the members "
                          "have different logins, failsafe_mode cannot work."
                    : "Add this host to restapi.allowlist of that member. If it requires a client "
                      "certificate, set ctl.certfile.";
        }
    } catch (const Failure& failure) {
        member.ok = false;
        member.message = to_line(failure.error());
        member.error = to_string(failure.error().kind);
    }
}

enum class WithoutLogin { accepted, unauthorized, unknown };

WithoutLogin try_without_login(const Origin& api, const Request& request,
                               std::chrono::milliseconds timeout) {
    MemberOptions options{.tls = request.options.client.member_tls,
                          .log = request.options.client.log};
    options.tls.certificate_file.clear();
    options.tls.key_file.clear();
    try {
        const auto reply = send_empty_change(api, options, timeout);
        // A proxy such as nginx has the same status for a missing client certificate.
        if (reply.status == 400 && !contains(reply.body, "certificate")) {
            return WithoutLogin::accepted;
        }
        return reply.status == 401 ? WithoutLogin::unauthorized : WithoutLogin::unknown;
    } catch (const Failure&) {
        return WithoutLogin::unknown;
    }
}

/// A URL alone lacks the name in the certificate of a member with a mapped address.
std::map<std::string, Origin> apis_by_url(const StatusReport& status) {
    std::map<std::string, Origin> apis;
    for (const ClusterStatus& cluster : status.clusters) {
        for (const MemberHealth& member : cluster.members) {
            if (const auto& api = member.discovered.api) {
                apis.emplace(api->text(), *api);
            }
        }
    }
    return apis;
}

}  // namespace

std::vector<DoctorFinding> check_api(const Request& request, const StatusReport& status,
                                     std::vector<DoctorReport::Member>& members) {
    const auto auth = request.configured ? request.configured->members->auth : std::nullopt;
    const auto end = std::chrono::steady_clock::now() + request.options.timeout / 2;
    const auto left = [end] {
        return std::chrono::floor<std::chrono::milliseconds>(end -
                                                             std::chrono::steady_clock::now());
    };
    // A namespace can have thousands of members.
    constexpr std::size_t k_max_threads = 32;
    const bool is_one_cluster = members.empty() || members.front().scope == members.back().scope;
    const auto apis = apis_by_url(status);
    const auto is_open = [&](DoctorReport::Member& member) {
        if (member.ok && auth && left().count() > 0) {
            check_credentials(apis.at(member.api_url),
                              {.user = auth->user,
                               .password = auth->password,
                               .tls = request.options.client.member_tls,
                               .log = request.options.client.log},
                              auth->place, request.options.timeout / 2, member);
        }
        if (!member.ok || !is_one_cluster || left().count() <= 0) {
            return false;
        }
        const WithoutLogin result = try_without_login(apis.at(member.api_url), request, left());
        // It is no failure, because a file for monitoring needs no login.
        if (result == WithoutLogin::unauthorized && request.configured && !auth) {
            member.advice = "Changes need a login, but none is configured. Set ctl.authentication.";
        }
        return result == WithoutLogin::accepted;
    };
    std::vector<std::string> open(members.size());
    run_in_parallel({.count = members.size(), .end = end, .max_threads = k_max_threads},
                    [&](std::size_t index) {
                        if (is_open(members[index])) {
                            open[index] = shown_word(members[index].name);
                        }
                    });
    std::erase(open, "");
    if (open.empty()) {
        return {};
    }
    return {as_risk(
        {.kind = "open_rest_api",
         .cause =
             "The REST API of " + joined(open) + " accepts changes from this host without a login",
         .scope = members.front().scope,
         .effect = "Each admitted client can fail over, or run commands through archive_command",
         .remedy = "Set restapi.authentication in each patroni.yml, and reload Patroni"})};
}

}  // namespace patroni::doctor
