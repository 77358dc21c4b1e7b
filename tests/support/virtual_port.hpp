#pragma once

#include <patroni/error.hpp>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <system_error>

namespace patroni::testing {

class VirtualPort;
class VirtualWorld;

/// One end of a TCP connection in a VirtualWorld. Lost packets are sent again, as Linux does.
class VirtualSocket : public std::enable_shared_from_this<VirtualSocket> {
public:
    /// Use `VirtualPort::connect`.
    VirtualSocket(VirtualPort& port, int client) : port_(port), client_(client) {}

    /// Called after one of the following fields has changed. `close` destroys it, so it may own the
    /// socket.
    std::function<void()> on_change;
    bool is_connected = false;
    std::string received;    ///< Remove what you have read.
    bool has_hello = false;  ///< The peer has sent its part of the TLS handshake.
    bool has_ended = false;  ///< The peer sends no more data.
    std::error_code error;

    int client() const { return client_; }
    const VirtualPort& port() const { return port_; }
    bool is_closed() const { return is_closed_; }

    void send(std::string bytes);
    /// Stands for the TLS handshake, in which the server responds to the hello of the client.
    void send_hello();
    void send_end();
    /// Sends the end. Data that arrives later gets a reset.
    void close();
    void reset();
    /// With the times of `transport::Stream::enable_keepalive`.
    void enable_keepalive();

private:
    friend class VirtualPort;
    using Duration = std::chrono::nanoseconds;

    struct Packet {
        enum class Kind { accepted, data, hello, end, reset };
        Kind kind;
        std::string bytes = {};
        Duration arrival{0};
    };

    void later(Duration delay, std::function<void()> work);
    void send_syn(Duration retry_delay);
    void transmit(Packet packet);
    void deliver(Duration retry_delay);
    void receive(const Packet& packet);
    void probe_peer(int unanswered);
    void fail(std::errc reason);
    void notify();
    void forget();

    VirtualPort& port_;
    int client_;
    std::uint64_t number_ = 0;  ///< In `VirtualPort::open_`; 0 for the end of a client.
    std::weak_ptr<VirtualSocket> peer_;
    std::list<Packet> in_flight_;
    bool is_closed_ = false;
    bool has_keepalive_ = false;
};

/// A TCP port in a VirtualWorld. It refuses connections until `listen`.
///
/// | the server | set up with |
/// |---|---|
/// | accepts, but does not respond | `listen` with a function that does nothing |
/// | is a hung process | `set_accepting(false)` |
/// | is hung, and has a full queue | the same, and `backlog = 0` |
/// | is on a dead host | a `firewall` that drops, and `close` |
class VirtualPort {
public:
    enum class Packets { pass, drop, drop_new_connections, reject };
    using Accept = std::function<void(const std::shared_ptr<VirtualSocket>&)>;

    explicit VirtualPort(VirtualWorld& world) : world_(world) {}

    std::chrono::nanoseconds latency{0};  ///< In each direction.
    /// How many connections can wait while the server is not accepting. Patroni's `listen(5)`
    /// permits 6.
    std::size_t backlog = 6;
    /// Decides about each packet from or to a client. Empty: all pass.
    std::function<Packets(int client)> firewall;
    /// Why the library refuses the certificate of this server in new connections.
    std::optional<TlsCause> certificate_fault;

    /// The port owns each socket until it is closed. Its `on_change` is called right after
    /// `accept`.
    void listen(Accept accept);
    /// Resets all connections, and refuses new ones.
    void close();
    bool is_listening() const { return accept_ != nullptr; }
    void set_accepting(bool is_accepting);

    /// Returns the end of the client, which later gets `is_connected` or an `error`.
    std::shared_ptr<VirtualSocket> connect(int client);
    VirtualWorld& world() const { return world_; }

private:
    friend class VirtualSocket;

    Packets packets_of(int client) const { return firewall ? firewall(client) : Packets::pass; }
    bool is_full() const { return is_listening() && !is_accepting_ && queue_.size() >= backlog; }
    void admit(VirtualSocket& client);
    void accept_queued();

    VirtualWorld& world_;
    Accept accept_;
    bool is_accepting_ = true;
    std::deque<std::shared_ptr<VirtualSocket>> queue_;
    std::map<std::uint64_t, std::shared_ptr<VirtualSocket>> open_;
    std::uint64_t last_number_ = 0;
};

}  // namespace patroni::testing
