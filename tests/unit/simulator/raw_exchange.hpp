#pragma once

#include <patroni/types/url.hpp>

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patroni::test {

/// A TCP connection that does not use the library's HTTP client.
class RawConnection {
public:
    explicit RawConnection(const HostPort& address);
    ~RawConnection();
    RawConnection(const RawConnection&) = delete;
    RawConnection& operator=(const RawConnection&) = delete;

    bool connected() const { return connected_; }
    void send(std::string_view bytes) const;
    /// Reads until the peer closes. Sets `timed_out` if it does not.
    std::string read_all(std::chrono::milliseconds patience = std::chrono::seconds(10));
    /// Reads until the text has arrived.
    std::string read_until(std::string_view text);
    /// Reads until `enough` returns true, the peer closes, or nothing arrives for ten seconds.
    std::string read_until(const std::function<bool(const std::string&)>& enough);
    /// Returns the next bytes. Empty if the peer has closed or, with `timed_out`, nothing arrived.
    std::string read_some(std::chrono::milliseconds patience);
    bool timed_out() const { return timed_out_; }

private:
    bool read_some(std::string& into, std::chrono::milliseconds patience);

    int socket_ = -1;
    bool connected_ = false;
    bool timed_out_ = false;
};

/// A response, parsed without the library.
struct RawAnswer {
    std::string text;  ///< The complete response.
    std::string http_version;
    int status = 0;
    std::string reason;
    std::vector<std::pair<std::string, std::string>> headers;
    std::string body;

    std::string header(std::string_view name) const;
};

RawAnswer parse_answer(std::string text);

/// Removes the chunk headers of a possibly incomplete body, and everything after the last chunk.
std::string without_chunks(const std::string& chunked);

/// Sends one request on a new connection and reads the complete response.
RawAnswer ask(const HostPort& address, std::string_view method, std::string_view target,
              std::string_view more_headers = "", std::string_view body = "");

bool accepts(const HostPort& address);

}  // namespace patroni::test
