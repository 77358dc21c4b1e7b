#pragma once

#include "http_protocol/http_message.hpp"

#include <patroni/types/capability.hpp>
#include <patroni/types/member_commands.hpp>
#include <patroni/types/member_queries.hpp>
#include <patroni/types/result.hpp>

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

namespace patroni::rest {

struct Encoded {
    /// From the table of calls (docs/reference/rest-api.md). nullptr for an unknown RawRequest.
    const Capability* capability = nullptr;
    http_protocol::Request request;
    /// For the start of PostgreSQL, in addition to `Capability::timeout`.
    std::chrono::milliseconds more_time{0};
};

/// Returns ISO 8601 with a numeric offset instead of `Z`, which all versions of Patroni can read.
std::string schedule_text(WallTime time);

using KnownVersion = std::optional<Version>;

/// Returns an Error of kind `unsupported` if the version is known and older than `since`. Patroni
/// ignores most parameters that it does not know, so such a request must not be sent.
std::optional<Error> refuse_before(const Version& since, const KnownVersion& version,
                                   std::string_view what);

/// Returns a request without parameters and body. It must be in the table of calls.
Result<Encoded> encode_plain(std::string_view method, std::string_view path,
                             const KnownVersion& version);

// Encode each request of member_queries.hpp and member_commands.hpp for a member of that version.
//
// Error kinds: `unsupported` if the version is too old, `config` for a value that Patroni would
// reject or misunderstand.

Result<Encoded> encode(const GetStatus&, const KnownVersion&);
Result<Encoded> encode(const GetCluster&, const KnownVersion&);
Result<Encoded> encode(const GetHistory&, const KnownVersion&);
Result<Encoded> encode(const GetConfig&, const KnownVersion&);
Result<Encoded> encode(const GetMetrics&, const KnownVersion&);
Result<Encoded> encode(const GetFailsafe&, const KnownVersion&);
Result<Encoded> encode(const CheckHealth&, const KnownVersion&);
Result<Encoded> encode(const CheckLiveness&, const KnownVersion&);
Result<Encoded> encode(const CheckReadiness&, const KnownVersion&);
Result<Encoded> encode(const RawRequest&, const KnownVersion&);
Result<Encoded> encode(const PatchConfig&, const KnownVersion&);
Result<Encoded> encode(const PutConfig&, const KnownVersion&);
Result<Encoded> encode(const Reload&, const KnownVersion&);
Result<Encoded> encode(const Restart&, const KnownVersion&);
Result<Encoded> encode(const CancelRestart&, const KnownVersion&);
Result<Encoded> encode(const Reinitialize&, const KnownVersion&);
Result<Encoded> encode(const PostSwitchover&, const KnownVersion&);
Result<Encoded> encode(const CancelSwitchover&, const KnownVersion&);
Result<Encoded> encode(const PostFailover&, const KnownVersion&);
Result<Encoded> encode(const AnnounceFailsafe&, const KnownVersion&);
Result<Encoded> encode(const NotifyCoordinator&, const KnownVersion&);
Result<Encoded> encode(const RequestSigterm&, const KnownVersion&);

// True if an older Patroni would do something else instead of rejecting the request. For example,
// 0.90 and 1.0 ignore the conditions of a restart.
template <class Request>
bool needs_version(const Request&) {
    return false;
}
bool needs_version(const CheckHealth& request);
bool needs_version(const CheckReadiness& request);
bool needs_version(const Restart& request);
bool needs_version(const Reinitialize& request);
bool needs_version(const PostSwitchover& request);

}  // namespace patroni::rest
