#pragma once

#include "base/stall_detector.hpp"
#include "patroni-router/connect.hpp"
#include "patroni-router/greeting.hpp"
#include "patroni-router/login_watch.hpp"
#include "patroni-router/port_state.hpp"
#include "patroni-router/relay.hpp"
#include "transport/loop_timer.hpp"

#include <patroni/types/operation.hpp>
#include <patroni/types/topology.hpp>

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace patroni::router {

class Port;

/// One client and its server: reads the first packet, waits for a member, connects, and relays.
class ClientSession final : public Watcher, public std::enable_shared_from_this<ClientSession> {
public:
    ClientSession(Port& port, Descriptor client);

    void start();
    /// Returns false if the client no longer waits.
    bool start_login();
    void restart_login();
    /// Leaves the server, whose writes can be lost. Returns false if the client had received
    /// nothing from it yet, and so gets another server.
    bool terminate();
    /// Returns false if a transaction may be running.
    bool terminate_if_idle(const std::string& why);
    /// See StallDetector.
    bool has_lost_server();
    /// `reason`: for the metrics; `why`: for the client.
    void refuse(const std::string& reason, const std::string& why);
    void close();
    void on_event(int descriptor, std::uint32_t events) override;

    /// Also set while connecting.
    const std::shared_ptr<const Server>& server() const noexcept { return server_; }
    std::chrono::steady_clock::time_point began_at() const noexcept { return began_at_; }
    bool is_waiting() const noexcept { return phase_ == Phase::waiting; }
    /// Describes a session without a server.
    std::string_view state() const noexcept;
    /// The current time if the client is not waiting.
    std::chrono::steady_clock::time_point waits_since() const {
        return is_waiting() ? login_->requested_at : std::chrono::steady_clock::now();
    }
    /// Empty for a Unix socket.
    std::string client();

private:
    enum class Phase {
        first_packet,  ///< A server that has refused encryption may already be connected.
        cancelling,
        waiting,     ///< For its turn, a member or a connection.
        responding,  ///< The server has the client's greeting.
        relaying,
        refusing,  ///< Until the client has received the error message.
        ended,
    };
    void wait_for_request();
    void read_client();
    void on_client_data(std::string_view bytes);
    void on_request();
    void request_server();
    void on_encryption_probed(bool is_refused);
    void refuse_encryption();
    void cancel_query();
    void enqueue_login();
    void start_wait_timer();
    void on_wait_over();
    void on_selection(Result<Selection> selected);
    void on_connection(Result<Descriptor> connected);
    void send_greeting();
    void watch_login();
    void start_response_timer();
    void read_server();
    void on_server_data(std::string_view bytes);
    void on_server_full();
    void on_server_closed();
    void drop_server();
    void retry(const std::string& why);
    void start_relay();
    void on_relay_end(Relay::End end);
    void send_refusal();
    bool take_free_slot();
    void release_slot();

    Port& port_;
    Phase phase_ = Phase::first_packet;
    Descriptor client_socket_;
    Descriptor server_socket_;
    std::shared_ptr<const Server> server_;
    std::chrono::steady_clock::time_point began_at_ = std::chrono::steady_clock::now();

    /// Exists until bytes are relayed.
    struct Login {
        explicit Login(boost::asio::io_context& context) : timer(context) {}
        Greeting greeting;
        transport::LoopTimer timer;  ///< Limits the current phase.
        std::chrono::steady_clock::time_point requested_at;
        std::chrono::steady_clock::time_point deadline;
        Operation selection;
        int attempts = 0;      ///< Results of earlier attempts are ignored.
        int closed_count = 0;  ///< Connections that servers closed without a response.
        std::chrono::milliseconds retry_delay{0};
        /// LoginQueue::finished() at the last look after the deadline.
        std::optional<std::uint64_t> finished_logins;
        std::string refusal;
        std::set<std::string> full_members;
    };
    std::unique_ptr<Login> login_;
    bool has_slot_ = false;              ///< Counted by the LoginQueue.
    std::unique_ptr<LoginWatch> watch_;  ///< Exists while a login on a server has the slot.
    std::shared_ptr<Relay::Pair> pair_;  ///< Owns the sockets while relaying.
    StallDetector stall_detector_;
    std::unique_ptr<transport::LoopTimer> close_timer_;
};

}  // namespace patroni::router
