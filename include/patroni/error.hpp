#pragma once

#include <patroni/detail/printing.hpp>
#include <patroni/types/untrusted_text.hpp>

#include <stdexcept>
#include <string>
#include <string_view>
#include <system_error>

namespace [[gnu::visibility("default")]] patroni {

/// The cause of an error. docs/reference/error-kinds.md has the next step for each kind.
enum class ErrorKind {
    resolve,          ///< The host name does not resolve, or the name server did not respond.
    connect_refused,  ///< Nothing listens on the port.
    unreachable,      ///< There is no route to the host, or the network is down.
    timeout,          ///< The deadline has passed.
    reset,            ///< The connection was closed before the response was complete.
    tls,              ///< The TLS handshake or the verification of the peer failed.
    protocol,         ///< The peer does not use HTTP as expected.
    decode,           ///< The response is not the requested document.
    http_status,      ///< The server returned an error status.
    unauthorized,     ///< Credentials are missing, wrong or insufficient (401, 403).
    not_found,        ///< The key, directory or member does not exist.
    conflict,         ///< The cluster is in a wrong state: it has two primaries or no leader.
    cancelled,        ///< The caller cancelled the operation.
    config,           ///< A configuration file or option is wrong.
    unsupported,      ///< This server version, DCS or build does not support it.
    limit,            ///< A response was too large or too deep, or a resource has run out.
    internal,         ///< A bug in this library. Please report it.
};

/// How far a request got. A write that `may_have_been_sent` may have been carried out, so do not
/// repeat it blindly.
enum class Delivery {
    /// Nothing was sent, so the request was not carried out.
    not_sent,
    /// Some or all of it was sent, but no response was received.
    may_have_been_sent,
    /// At least the status of a response was received.
    answered,
};

/// The step that has failed, for errors whose kind does not show it.
enum class ErrorStep {
    unknown,
    name,      ///< The host name was being resolved.
    tcp,       ///< The TCP connection was being opened.
    tls,       ///< The TLS handshake was running.
    proxy,     ///< A proxy or another service has responded instead of the DCS.
    session,   ///< ZooKeeper has accepted the connection, but has opened no session.
    login,     ///< The credentials were being obtained.
    response,  ///< The whole request was sent, and its response was awaited.
};

/// Why TLS has failed.
enum class TlsCause {
    none,
    not_tls,     ///< The server did not respond with TLS. It can also be hung.
    expired,     ///< Its certificate has expired, or is not valid yet.
    untrusted,   ///< Its certificate has an unknown CA, or is invalid in another way.
    other_name,  ///< Its certificate is trusted, but belongs to another host.
    other,       ///< For example, a client certificate is missing.
};

/// The name of the enumerator, such as "connect_refused".
std::string_view to_string(ErrorKind kind) noexcept;
std::string_view to_string(Delivery delivery) noexcept;
std::string_view to_string(ErrorStep step) noexcept;
std::string_view to_string(TlsCause cause) noexcept;

/// One failure: the cause, the endpoint and the progress of the request. Callbacks get it in a
/// `Result`; blocking functions throw it as a `Failure`. In code, check `kind` and `delivery`. For
/// people, print it with `<<`, or call `to_line`.
///
/// All fields have defaults: `Error{.kind = ErrorKind::config, .message = "no file"}`.
struct Error {
    ErrorKind kind = ErrorKind::internal;
    /// The error of the operating system or the TLS library, if any.
    std::error_code code{};
    /// Contains no secrets and no text from a server.
    std::string message{};
    /// `scheme://host:port`, a file name or a key; may be empty. A server may have chosen the names
    /// of hosts and keys.
    UntrustedText endpoint{};
    /// 0 if no HTTP status was received.
    int http_status = 0;
    /// The server's error message, at most 1 KiB.
    UntrustedText server_text{};
    /// For a write, this decides whether it can be repeated.
    Delivery delivery = Delivery::not_sent;
    /// The step that has failed, if the kind does not show it.
    ErrorStep step = ErrorStep::unknown;
    /// This is also set for a timeout during the handshake.
    TlsCause tls_cause = TlsCause::none;
};

/// One line for people: endpoint, message, server text, delivery. Untrusted text is escaped.
std::string to_line(const Error& error);

/// The exception with an Error. Thrown by `Result::value()` and by blocking functions. Constructors
/// and `start_` functions throw it for invalid arguments. Callbacks get a Result instead.
class Failure : public std::runtime_error {
public:
    /// `what()` is `to_line(error)`.
    explicit Failure(Error error) : std::runtime_error(to_line(error)), error_(std::move(error)) {}
    const Error& error() const& noexcept { return error_; }
    /// A temporary returns a copy.
    Error error() const&& { return error_; }

private:
    Error error_;
};

}  // namespace patroni
