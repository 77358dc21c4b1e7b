#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

namespace patroni::router {

/// The first packet of a PostgreSQL client, which always sends before the server.
struct FirstPacket {
    enum class Kind {
        incomplete,
        encryption_request,  ///< SSLRequest or GSSENCRequest. The response is one byte.
        startup,
        cancel,  ///< It gets no response.
        tls,     ///< `sslnegotiation=direct` (libpq >= 17).
        unknown,
    };
    Kind kind = Kind::incomplete;
    std::size_t size = 0;  ///< 0 if unknown.
};

/// PostgreSQL also refuses a longer StartupMessage.
inline constexpr std::size_t k_max_first_packet = 10'000;

/// Reads four bytes in network order, or fewer at the end of `bytes`.
std::uint32_t number_at(std::string_view bytes, std::size_t at);

/// Of an ErrorResponse, or of its beginning. Empty if it has none.
std::string_view sqlstate_of(std::string_view message);
inline constexpr std::string_view k_too_many_connections = "53300";

FirstPacket parse_first_packet(std::string_view bytes);

/// The beginning of a session, without I/O. It keeps the client's data for another server, in case
/// the first one is shutting down.
class Greeting {
public:
    /// Returns false if the data is too long for a PostgreSQL client.
    bool on_client_data(std::string_view bytes);
    FirstPacket request() const { return parse_first_packet(client_data_); }
    /// Without requests that a server has answered.
    const std::string& client_data() const noexcept { return client_data_; }

    enum class Verdict {
        incomplete,
        unencrypted,  ///< The client gets the response and continues without encryption.
        decided,      ///< The client gets the response, and the relay begins.
        unavailable,  ///< The server is starting up or shutting down (SQLSTATE 57P03).
        full,         ///< It has too many connections. Another server can still get the greeting.
    };
    Verdict on_server_data(std::string_view bytes);
    std::string release_response() { return std::exchange(response_, {}); }
    /// For another server.
    void restart() { response_.clear(); }

private:
    std::string client_data_;
    std::string response_;
};

/// An ErrorResponse that ends the session. After 57P03, libpq tries the next host of its list.
std::string error_response(std::string_view sqlstate, std::string_view message,
                           std::string_view detail);

}  // namespace patroni::router
