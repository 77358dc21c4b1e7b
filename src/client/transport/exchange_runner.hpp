#pragma once

#include "http_protocol/http_exchange.hpp"
#include "transport/deadline.hpp"
#include "transport/stream.hpp"

#include <patroni/types/callback.hpp>

#include <boost/asio/io_context.hpp>

#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <system_error>

namespace patroni::transport {

/// Runs an HttpExchange over a connected Stream.
class ExchangeRunner : public std::enable_shared_from_this<ExchangeRunner> {
public:
    struct Environment {
        boost::asio::io_context& context;
        Deadline& deadline;
        std::chrono::milliseconds first_byte_limit;
        /// Used up before a function returns to the loop, so all calls can share one buffer.
        std::span<char> read_buffer;
        Callback<void(std::string_view)> trace;  ///< May be empty.
        /// Called after each part of the response; may call close(). May be empty.
        std::function<void()> received;
        std::chrono::milliseconds next_byte_limit{0};  ///< See Deadlines::next_byte.
    };

    /// The references must live until `done` or close().
    ExchangeRunner(Environment environment, http_protocol::HttpExchange& exchange,
                   std::unique_ptr<Stream> stream);

    /// `done` is called once, possibly from within start(), with a code only if TLS failed.
    /// Otherwise the HttpExchange has the result.
    void start(Callback<void(std::error_code)> done);

    /// Closes the connection without calling `done`.
    void close();
    /// After `done`: returns the connection for another exchange.
    std::unique_ptr<Stream> take_stream() { return std::move(stream_); }
    std::optional<ValidityPeriod> certificate() const { return stream_->certificate(); }
    Error tls_failure() const { return stream_->tls_failure(); }
    Error timeout_failure() const;

private:
    enum class Phase { writing, waiting, reading, ended };

    std::string timeout_message() const;
    void advance();
    bool write_some();
    bool read_some();
    void on_progress(std::size_t bytes);
    void wait(Io direction);
    void yield();
    void finish(std::error_code tls_code = {});

    Environment environment_;
    http_protocol::HttpExchange& exchange_;
    std::unique_ptr<Stream> stream_;
    Callback<void(std::error_code)> done_;
    Phase phase_ = Phase::writing;
    std::chrono::steady_clock::time_point reading_since_{};
    std::size_t phase_bytes_ = 0;  ///< Received since the deadline began a phase.
    bool write_failed_ = false;    ///< A response may still arrive.
    std::error_code write_code_;
};

}  // namespace patroni::transport
