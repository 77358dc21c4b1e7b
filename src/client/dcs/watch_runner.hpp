#pragma once

#include "dcs/endpoint_turns.hpp"
#include "transport/http_client.hpp"
#include "transport/loop_timer.hpp"

#include <patroni/types/callback.hpp>
#include <patroni/types/operation.hpp>

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>

namespace patroni::dcs {

/// Runs a WatchDialogue until it is cancelled: sends its requests, probes silent endpoints, and
/// continues at the next endpoint when one fails.
class WatchRunner : public std::enable_shared_from_this<WatchRunner> {
public:
    WatchRunner(transport::HttpClient& http, StoreAccess access,
                std::unique_ptr<WatchDialogue> dialogue, std::chrono::milliseconds silence,
                Callback<void(WatchEvent)> on_event);

    /// For one of several streams of a watch, which together must not reconnect more often.
    void share_retries() {
        first_retry_ = std::chrono::milliseconds(200);
        max_retry_ = std::chrono::seconds(3);
    }
    /// For an address with several servers behind it. A probe that gets no connection is repeated,
    /// because the next connection may reach another server.
    void repeat_probes() { repeats_probes_ = true; }
    void start();
    /// Probes the endpoint, if a stream is open and no probe is running.
    void probe_now();
    /// Treats the endpoint as failed, unless the watch is already reconnecting.
    void reconnect(Error reason);
    /// For one of several streams of a watch, after its first snapshot. A new snapshot follows.
    void on_gap() { handle(dialogue_->on_gap()); }
    /// The last event, WatchEnded with `cancelled`, comes from the loop.
    void cancel();
    /// Ends without an event, and releases the HttpClient.
    void drop();

private:
    void try_endpoint();
    void try_endpoint_after(std::chrono::milliseconds delay);
    void find_endpoints();
    void check_liveness();
    void start_login();
    void handle(WatchStep step);
    void notify(WatchEvent event);
    void schedule_read();
    void read();
    void schedule_query(Ask query);
    void send_query(Ask query);
    void open_stream(http_protocol::Request request);
    void on_stream_ended(Result<http_protocol::Response> result);
    void probe(std::chrono::milliseconds limit);
    void send_probe(std::chrono::milliseconds limit);
    void on_probe_failed(Error error, std::chrono::milliseconds limit);
    void start_silence_timer();
    void on_silence_timer();
    void on_failed(Refusal refusal);
    bool is_final(const Refusal& refusal) const;
    void select_next_endpoint();
    void notify_lost(const Error& error);
    std::chrono::milliseconds retry_delay();
    std::chrono::milliseconds login_delay(const Error& error);
    /// Cancels all requests and ignores their late responses.
    void cancel_requests();
    void end(Error error);
    /// Wraps a callback so that it is ignored after cancel_requests().
    template <class T, class Work>
    Callback<void(T)> while_current(Work work);

    transport::HttpClient& http_;
    /// For streams and blocking queries. An HttpClient sends one request at a time to each host, so
    /// they would delay all others.
    std::unique_ptr<transport::HttpClient> own_http_;
    StoreAccess access_;
    std::unique_ptr<WatchDialogue> dialogue_;
    std::chrono::milliseconds silence_;
    Callback<void(WatchEvent)> on_event_;
    transport::LoopTimer turn_timer_;
    transport::LoopTimer silence_timer_;
    Operation call_;
    Operation stream_;
    Operation probe_;
    std::size_t index_ = 0;         ///< The current endpoint.
    std::uint64_t generation_ = 0;  ///< Of requests; see cancel_requests().
    bool stopped_ = false;
    bool dropped_ = false;
    bool served_ = false;
    bool is_stream_open_ = false;
    bool repeats_probes_ = false;
    bool has_snapshot_ = false;
    const DcsCredentials* credentials_ = nullptr;  ///< Those of the last attempt.
    bool was_rejected_ = false;  ///< The last attempt has failed because of the credentials.
    std::size_t failures_ = 0;   ///< Endpoints in a row that reported nothing.
    std::chrono::milliseconds first_retry_{50};
    std::chrono::milliseconds max_retry_{2000};
    std::size_t other_services_ = 0;  ///< Configured endpoints in a row that are another service.
    std::chrono::steady_clock::time_point last_data_at_{};
    /// Set while a probe is running.
    std::optional<std::chrono::steady_clock::time_point> probe_started_at_;
    std::chrono::steady_clock::time_point next_read_{};  ///< The earliest time.
    std::chrono::milliseconds read_delay_{0};
    /// Set until the endpoint serves the watch, if a password may have been sent.
    std::optional<std::chrono::steady_clock::time_point> login_started_at_;
    std::chrono::milliseconds login_delay_{0};
    std::map<std::string, std::string> reported_losses_;  ///< The last message by endpoint.
};

}  // namespace patroni::dcs
