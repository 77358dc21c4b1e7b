#pragma once

#include "base/clock.hpp"
#include "http_protocol/http_exchange.hpp"
#include "transport/connector.hpp"
#include "transport/deadline.hpp"
#include "transport/exchange_runner.hpp"
#include "transport/http_client.hpp"
#include "transport/stream.hpp"
#include "transport/unanswered_calls.hpp"

#include <boost/asio/io_context.hpp>

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace patroni::transport {

class ClientCore;

/// One call of an HttpClient, from the queue to its callback.
class HttpCall : public std::enable_shared_from_this<HttpCall> {
public:
    /// `core` is not used after `core_alive` has expired. `number` must grow from call to call.
    HttpCall(ClientCore& core, std::weak_ptr<void> core_alive, Call call,
             http_protocol::HttpExchange exchange,
             Callback<void(Result<http_protocol::Response>)> done, std::uint64_t number);

    const Call& call() const noexcept { return call_; }
    /// The lowest one is next.
    std::uint64_t number() const noexcept { return number_; }

    /// Does nothing if the call has already started.
    void limit_time_in_queue();
    /// `stream`: a kept connection to the same origin, or nullptr.
    void run(std::unique_ptr<Stream> stream);
    void cancel();
    /// Ends the call without a callback.
    void abandon();

private:
    enum class Phase { queued, connecting, exchanging, ended };

    /// Returns false if the request must be sent.
    bool await_earlier_request();
    void remember_if_unanswered(const Result<http_protocol::Response>& result);
    void connect();
    void use(std::unique_ptr<Stream> stream);
    Result<http_protocol::Response> take_response();
    void on_tls_failure(std::error_code code);
    void on_exchange_failed();
    /// Repeats the request on a new connection if a kept one was closed. Returns false if that is
    /// not safe.
    bool retry(Delivery delivery);
    void on_deadline();
    void on_received();
    void forward_to_sink();
    void finish(Result<http_protocol::Response> result);
    void release();
    void trace(std::string_view text);
    void log_result(const Result<http_protocol::Response>& result);
    /// Without the query, which may contain a token.
    std::string path() const;

    ClientCore& core_;
    std::weak_ptr<void> core_alive_;
    Call call_;
    http_protocol::HttpExchange exchange_;
    Callback<void(Result<http_protocol::Response>)> done_;
    std::uint64_t number_;
    SteadyTime started_at_ = steady_now();
    std::optional<Deadline> deadline_;
    std::shared_ptr<Connector> connector_;
    std::shared_ptr<ExchangeRunner> runner_;
    std::optional<Result<http_protocol::Response>> result_;  ///< Until the callback runs.
    std::optional<UnansweredCalls::Key> key_;                ///< With `Call::occupies_server`.
    Phase phase_ = Phase::queued;
    bool on_kept_stream_ = false;
    bool awaits_earlier_ = false;  ///< It has sent no request of its own.
    bool head_forwarded_ = false;
    std::size_t counted_bytes_ = 0;  ///< In call_.budget.
};

}  // namespace patroni::transport
