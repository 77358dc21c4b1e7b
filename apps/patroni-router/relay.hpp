#pragma once

#include "base/descriptor.hpp"
#include "patroni-router/poller.hpp"
#include "transport/loop_timer.hpp"

#include <patroni/types/callback.hpp>

#include <array>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patroni::router {

/// Copies data between the sockets of each session. An idle session has no buffer.
class Relay {
public:
    struct Bytes {
        std::uint64_t to_servers = 0;
        std::uint64_t to_clients = 0;
    };

    enum class End {
        server,  ///< The client has not closed its connection yet.
        both,
    };

    /// Reads the data of a session while it passes.
    class Tap {
    public:
        virtual void on_client_data(std::string_view bytes) = 0;
        virtual void on_server_data(std::string_view bytes) = 0;

    protected:
        ~Tap() = default;
    };

    /// The sockets of a session, which are closed with it.
    class Pair final : public Watcher, public std::enable_shared_from_this<Pair> {
    public:
        int client() const noexcept { return client_.number(); }
        int server() const noexcept { return server_.number(); }
        bool has_client_left() const noexcept { return up_.is_over; }
        /// True if no transaction is running and nothing was received since the previous call: a
        /// pool uses a connection immediately after testing it. Always false within TLS.
        bool is_idle() noexcept {
            return std::exchange(seen_count_, received_count_) == received_count_ &&
                   is_outside_transaction_ && down_.pending.empty();
        }
        /// Resets the connection to the server. The client still gets what the server has sent,
        /// which may be the response to a COMMIT.
        void terminate();
        /// A tap may remove itself, but must not drop the pair.
        void set_tap(Tap* tap) noexcept { tap_ = tap; }
        /// The client's data waits while this is false. No event has to follow the change.
        void set_gate(std::function<bool()> may_send) { may_send_ = std::move(may_send); }
        void on_event(int descriptor, std::uint32_t events) override;

    private:
        friend class Relay;
        /// One direction. Nothing is read while data is pending.
        struct Flow {
            int from;
            int to;
            std::uint64_t& bytes;
            std::string pending = {};
            bool is_over = false;  ///< `from` has closed.
            bool is_shut_down = false;
        };
        Pair(Relay& relay, Descriptor client, Descriptor server, Bytes& bytes,
             Callback<void(End)> on_end);

        void move(Flow& flow, bool may_have_ended);
        bool send_pending(Flow& flow);
        void shut_down(Flow& flow);
        bool forward(Flow& flow, bool may_have_ended);
        void show_to_tap(const Flow& flow, std::string_view data);
        void end(End end);

        Relay& relay_;
        Descriptor client_;
        Descriptor server_;
        Flow up_;
        Flow down_;
        Tap* tap_ = nullptr;
        std::function<bool()> may_send_;
        bool is_outside_transaction_ = false;
        std::uint32_t received_count_ = 0;
        std::uint32_t seen_count_ = 0;
        Callback<void(End)> on_end_;
    };

    explicit Relay(Poller& poller) : poller_(poller), next_turn_(poller.context()) {}
    Poller& poller() const noexcept { return poller_; }

    /// The poller must watch both sockets already. `to_client`: data that the server has sent.
    /// `on_end` is not called within this call, nor after the pair was dropped.
    std::shared_ptr<Pair> start(Descriptor client, Descriptor server, Bytes& bytes,
                                std::string to_client, Callback<void(End)> on_end);

private:
    void continue_later(std::weak_ptr<Pair> pair, std::chrono::milliseconds delay);

    Poller& poller_;
    std::vector<std::weak_ptr<Pair>> unfinished_;
    transport::LoopTimer next_turn_;
    std::array<char, 65536> buffer_;
};

}  // namespace patroni::router
