#pragma once

#include "base/by_address.hpp"
#include "base/logging.hpp"
#include "transport/http_call.hpp"
#include "transport/http_client.hpp"
#include "transport/kept_streams.hpp"
#include "transport/shared_parts.hpp"

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace patroni::transport {

/// The queues of an HttpClient. One call runs at a time for each host and port, and at most
/// `max_connections` in total, first come, first served.
class ClientCore final : public SharedParts::Waiter,
                         public std::enable_shared_from_this<ClientCore> {
public:
    ClientCore(boost::asio::io_context& context, HttpClient::Options options);

    Operation start(Call call, Callback<void(Result<http_protocol::Response>)> done);
    Operation wait(std::chrono::milliseconds time, Callback<void()> done);
    void close();
    void add(std::weak_ptr<HttpClient::Companion> companion);
    boost::asio::io_context& context() { return context_; }
    std::shared_ptr<Resolver> resolver();
    const HttpClient::Options& options() const noexcept { return options_; }

    /// One buffer for all calls: its content is used up before a function returns to the loop.
    std::span<char> read_buffer() { return shared_->read_buffer(); }
    UnansweredCalls& unanswered() { return shared_->unanswered(); }
    const Log& log() const noexcept { return options_.log; }
    void log_request(RequestEvent request) const {
        write_log(log(), std::move(request), *options_.warning_causes);
    }
    bool is_tracing() const { return log().is_enabled(LogLevel::trace); }
    void trace(std::string line) const { write_log(log(), LogLevel::trace, std::move(line)); }
    /// `deadline` must outlive the Connector.
    Result<std::shared_ptr<Connector>> connector_to(
        const Origin& origin, const std::shared_ptr<const TlsSettings>& settings,
        Deadline& deadline, std::chrono::milliseconds step_limit,
        std::function<void(std::string_view)> trace);
    /// `reusable`: the connection if it can serve another call, or nullptr. Also called for a call
    /// that never ran.
    void on_call_ended(HttpCall& call, std::unique_ptr<Stream> reusable);

private:
    struct Host {
        /// By number, lowest first. A map, so that a call can leave at its deadline at low cost.
        std::map<std::uint64_t, std::shared_ptr<HttpCall>> waiting;
        std::shared_ptr<HttpCall> active;
        bool is_ready = false;         ///< In `ready_`.
        bool waits_for_other = false;  ///< Another client uses it; `on_host_free` will be called.
        bool is_acquired = false;      ///< Acquired in SharedParts.
    };

    void refuse(Error error, const Origin& origin,
                Callback<void(Result<http_protocol::Response>)> done);
    void on_host_free(const HostPort& address) override;
    /// Returns false if another client uses the host; `on_host_free` is called later.
    bool acquire(const HostPort& address, Host& host);
    /// Adds the host to `ready_` if a call can start.
    void make_ready(const HostPort& address, Host& host);
    void start_ready_calls();
    std::unique_ptr<Stream> take_idle_connection(const Call& call);

    boost::asio::io_context& context_;
    HttpClient::Options options_;
    std::shared_ptr<SharedParts> shared_;
    ByAddress<Host> hosts_;
    std::deque<HostPort> ready_;  ///< Hosts with waiting calls and none active.
    std::size_t active_ = 0;
    std::uint64_t last_number_ = 0;
    KeptStreams kept_;
    std::vector<std::weak_ptr<HttpClient::Companion>> companions_;
    bool is_starting_ = false;
    bool is_closed_ = false;
};

}  // namespace patroni::transport
