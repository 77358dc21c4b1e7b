#pragma once

#include <patroni/types/url.hpp>

#include <cstddef>
#include <cstdint>
#include <mutex>
#include <string>
#include <thread>

namespace patroni::testing {

/// A fault in one direction of the stream, at an exact position.
struct Cut {
    enum class From { server, client };
    enum class Then {
        nothing,
        close,  ///< Closes TCP without TLS's close_notify.
        reset,
        stall,    ///< Sends nothing more in this direction.
        garbage,  ///< Sends bytes that are not a TLS record, then closes.
        flip,     ///< Changes one byte.
    };
    Then then = Then::nothing;
    From from = From::server;
    std::size_t record = 0;  ///< The TLS record, counted from 0.
    std::size_t byte = 0;    ///< The position in the record, including its header.
};

/// The complete TLS records of the last connection.
struct Relayed {
    std::size_t flight = 0;   ///< Of the server during the handshake.
    std::size_t records = 0;  ///< Of the server in total.
    std::size_t client_records = 0;
};

/// A TCP relay on a loopback port, for one connection at a time. It injects a fault at an exact
/// position of a TLS stream and does not change plain TCP.
class ByteRelay {
public:
    explicit ByteRelay(HostPort upstream);
    ~ByteRelay();
    ByteRelay(const ByteRelay&) = delete;
    ByteRelay& operator=(const ByteRelay&) = delete;

    HostPort address() const { return {"127.0.0.1", port_}; }
    /// Applies to new connections.
    void cut(const Cut& cut);
    /// Waits until the connection has ended.
    Relayed relayed();

private:
    class Link;
    void serve();

    HostPort upstream_;
    int listener_ = -1;
    int stop_pipe_[2] = {-1, -1};
    std::uint16_t port_ = 0;
    std::mutex mutex_;  ///< Held while a connection is relayed.
    Cut cut_;
    Relayed relayed_;
    std::thread thread_;
};

}  // namespace patroni::testing
