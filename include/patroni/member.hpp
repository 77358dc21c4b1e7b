#pragma once

#include <patroni/log.hpp>
#include <patroni/runtime.hpp>
#include <patroni/types/callback.hpp>
#include <patroni/types/member_commands.hpp>
#include <patroni/types/member_queries.hpp>
#include <patroni/types/operation.hpp>
#include <patroni/types/reply.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/secret.hpp>
#include <patroni/types/tls_settings.hpp>
#include <patroni/types/url.hpp>
#include <patroni/types/version.hpp>

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace [[gnu::visibility("default")]] patroni {

/// The credentials, TLS settings and log for requests to members.
struct MemberOptions {
    /// The credentials in Patroni's `restapi.authentication`. They are sent only with writes. Empty
    /// user: not sent.
    std::string user = {};
    Secret password = {};
    bool authenticate_reads = false;  ///< Also sends them with reads, for example for a proxy.
    TlsSettings tls = {};             ///< For a member that uses HTTPS.
    /// Receives events with a level, including one for each request.
    Log log = {};
};

/// Limits of one `Member::call`.
struct CallOptions {
    /// The limit for the whole call, from the name lookup to the last byte. 0:
    /// `Capability::timeout`, and for a restart its own timeout in addition.
    std::chrono::milliseconds timeout{0};
    /// The maximum number of attempts of a read within the timeout. It is repeated after 100 to 300
    /// ms if the connection is refused or lost. Writes are never repeated.
    int attempts = 1;
};

/// The REST API of one member, for Patroni 0.90 to 5.0. Its commands are unchecked: prefer
/// Maintenance for a change.
///
///     patroni::Member member{"http://10.0.0.1:8008", {.user = "admin", .password = secret}};
///     auto status = member.call(patroni::GetStatus{}).data;  // MemberStatus
///
/// The requests are the structs in member_queries.hpp and member_commands.hpp. Paths and parameters
/// depend on the member's version. The library queries the version if a request needs it.
///
/// Requests are sent one at a time, each over its own connection. An open connection occupies one
/// of Patroni's worker threads, and there are only five since 3.3.9, 4.0.8 and 4.1.1.
///
/// Blocking calls run the member's own event loop on the calling thread. Several threads may use
/// such a member; their calls wait for each other. `start` needs a member on a Runtime, which may
/// be used only on the Runtime's thread.
///
/// Runtime describes exceptions from callbacks, and `fork`: a child process needs its own object.
/// @ingroup raw_requests
class Member {
public:
    /// `url` is `host[:port]` or a URL. The default port is 8008. Throws Failure (config) if it is
    /// invalid.
    explicit Member(std::string_view url, MemberOptions options = {});
    /// `origin` is for example the address of a discovered member.
    explicit Member(Origin origin, MemberOptions options = {});
    /// Uses the caller's event loop, which must outlive the member.
    Member(Runtime& runtime, Origin origin, MemberOptions options = {});
    ~Member();
    Member(Member&&) noexcept;
    Member& operator=(Member&&) noexcept;

    /// Sends a request and waits for the response. A read throws Failure if there is no response.
    ///
    /// A write throws only if nothing was sent (`delivery` is not_sent). If the member may have
    /// received it, the result is an Outcome. Failure (unsupported) means that the member's version
    /// does not support the request.
    template <class Request>
    Reply<typename Request::Data> call(Request request, CallOptions options = {});

    /// Asynchronous version of `call`. The callback is called once on the Runtime's thread, never
    /// from within this function. It is dropped if the member is destroyed first. Cancelling a
    /// write that was already sent gives an `unknown` Outcome. Throws Failure (config) without a
    /// Runtime.
    template <class Request>
    Operation start(Request request, CallOptions options,
                    Callback<void(Result<Reply<typename Request::Data>>)> done);

    /// The address of its REST API.
    const Origin& origin() const;
    /// The last version that the member reported. nullopt before that, and after the member was
    /// unreachable, because it may restart with another version.
    std::optional<Version> version() const;

private:
    class Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace patroni
