#include "transport/raw_connection.hpp"

#include "base/clock.hpp"
#include "transport/client_core.hpp"
#include "transport/connector.hpp"
#include "transport/tls_error.hpp"

#include <boost/asio/post.hpp>

#include <optional>
#include <span>
#include <utility>

namespace patroni::transport {
namespace {

/// After this many reads, other connections have their turn.
constexpr int k_reads_per_turn = 16;

Error broken(ErrorKind kind, std::string message, std::error_code code = {}) {
    return Error{.kind = kind,
                 .code = code,
                 .message = std::move(message),
                 .delivery = Delivery::may_have_been_sent};
}

}  // namespace

/// Network callbacks hold it, because they may come after the RawConnection was destroyed.
class RawConnection::State : public std::enable_shared_from_this<State> {
public:
    State(ClientCore& core, std::weak_ptr<void> core_alive, Origin origin, SteadyTime total,
          Handlers handlers)
        : core_(core),
          core_alive_(std::move(core_alive)),
          origin_(std::move(origin)),
          handlers_(std::move(handlers)) {
        deadline_.emplace(core.context(), total, [this] {
            if (const auto connector = connector_) {
                connector->on_deadline();
            }
        });
    }

    /// Posted, so that `ended` is never called from within the constructor.
    void start(const std::shared_ptr<const TlsSettings>& tls, std::chrono::milliseconds step) {
        boost::asio::post(core_.context(), [self = shared_from_this(), tls, step] {
            if (!self->is_dropped()) {
                self->connect(tls, step);
            }
        });
    }

    void send(std::string_view bytes) {
        unsent_ += bytes;
        if (stream_ && !is_waiting_to_write_) {
            flush();
        }
    }

    void send_last(std::string_view bytes) { stream_->write_last(bytes); }

    void keep_unanswered() {
        if (!is_dropped() && stream_) {
            stream_->cancel_waits();
            core_.unanswered().put_raw(origin_.address, std::move(stream_), steady_now());
        }
        close();
    }

    void close() {
        is_closed_ = true;  // Keep `handlers_`: one of them may be running.
        deadline_->stop();
        if (connector_) {
            std::exchange(connector_, nullptr)->cancel();
        }
        if (stream_) {
            stream_->send_close_notify();
            stream_.reset();
        }
    }

    void trace(std::string_view text) {
        if (!core_alive_.expired() && core_.is_tracing()) {
            core_.trace(origin_.address.text() + ": " + std::string(text));
        }
    }

private:
    /// True if the owner has closed the connection or the HttpClient is gone. Check it in each
    /// callback, and again after each handler.
    bool is_dropped() {
        if (!is_closed_ && core_alive_.expired()) {
            close();
        }
        return is_closed_;
    }

    void connect(const std::shared_ptr<const TlsSettings>& settings,
                 std::chrono::milliseconds step) {
        auto made = core_.connector_to(origin_, settings, *deadline_, step,
                                       [this](std::string_view text) { trace(text); });
        if (!made) {
            return end(std::move(made).error());
        }
        connector_ = *std::move(made);
        const auto connector = connector_;
        connector->start([self = shared_from_this()](Result<std::unique_ptr<Stream>> stream) {
            self->on_connected(std::move(stream));
        });
    }

    void on_connected(Result<std::unique_ptr<Stream>> stream) {
        if (is_dropped()) {
            return;
        }
        connector_.reset();
        deadline_->stop();
        if (!stream) {
            return end(std::move(stream).error());
        }
        stream_ = *std::move(stream);
        handlers_.opened();
        if (!is_dropped()) {
            read();
        }
    }

    void read() {
        const std::span<char> buffer = core_.read_buffer();
        for (int turn = 0; turn < k_reads_per_turn; ++turn) {
            const IoResult result = stream_->read_some(buffer.data(), buffer.size());
            if (result.state == Io::want_read || result.state == Io::want_write) {
                return wait_to_read(result.state);
            }
            if (result.state != Io::done) {
                return end(read_error(result));
            }
            handlers_.received({buffer.data(), result.bytes});
            if (is_dropped()) {
                return;
            }
        }
        boost::asio::post(core_.context(), [self = shared_from_this()] {
            if (!self->is_dropped()) {
                self->read();
            }
        });
    }

    Error read_error(const IoResult& result) const {
        if (result.state != Io::failed) {
            return broken(ErrorKind::reset, "the server closed the connection");
        }
        if (result.code.category() == tls_category()) {
            const Error cause = stream_->tls_failure();
            Error error = broken(cause.kind, cause.message, result.code);
            error.tls_cause = cause.tls_cause;
            return error;
        }
        return broken(ErrorKind::reset, "the connection was lost (" + result.code.message() + ")",
                      result.code);
    }

    /// Ignores errors: the next read reports them, possibly with the server's reason.
    void flush() {
        std::size_t sent = 0;
        IoResult result{Io::done, 0, {}};
        while (sent < unsent_.size() && result.state == Io::done) {
            result = stream_->write_some(std::string_view(unsent_).substr(sent));
            sent += result.bytes;
        }
        unsent_.erase(0, sent);
        if (result.state != Io::want_read && result.state != Io::want_write) {
            return;
        }
        is_waiting_to_write_ = true;
        wait(result.state, [](State& self) {
            self.is_waiting_to_write_ = false;
            self.flush();
        });
    }

    void wait_to_read(Io direction) {
        wait(direction, [](State& self) { self.read(); });
    }

    template <class Work>
    void wait(Io direction, Work work) {
        stream_->wait(direction, [self = shared_from_this(), work] {
            if (!self->is_dropped()) {
                work(*self);
            }
        });
    }

    /// The handler may destroy the RawConnection.
    void end(Error error) {
        if (error.endpoint.empty()) {
            error.endpoint = origin_.address.text();
        }
        trace(std::string(to_string(error.kind)).append(": ").append(error.message));
        auto ended = std::move(handlers_.ended);
        close();
        ended(std::move(error));
    }

    ClientCore& core_;
    std::weak_ptr<void> core_alive_;
    Origin origin_;
    Handlers handlers_;
    std::optional<Deadline> deadline_;  ///< For connecting only.
    std::shared_ptr<Connector> connector_;
    std::unique_ptr<Stream> stream_;
    std::string unsent_;
    bool is_waiting_to_write_ = false;
    bool is_closed_ = false;
};

RawConnection::RawConnection(HttpClient& http, Origin origin,
                             const std::shared_ptr<const TlsSettings>& tls,
                             std::chrono::milliseconds step_limit, SteadyTime total,
                             Handlers handlers)
    : state_(std::make_shared<State>(*http.core_, http.core_, std::move(origin), total,
                                     std::move(handlers))) {
    state_->start(tls, step_limit);
}

RawConnection::~RawConnection() {
    state_->close();
}

void RawConnection::send(std::string_view bytes) {
    state_->send(bytes);
}

void RawConnection::send_last(std::string_view bytes) {
    state_->send_last(bytes);
}

void RawConnection::keep_unanswered() {
    state_->keep_unanswered();
}

bool RawConnection::is_unanswered(HttpClient& http, const HostPort& address) {
    return http.core_->unanswered().is_unanswered(address, steady_now());
}

void RawConnection::trace(std::string_view text) {
    state_->trace(text);
}

}  // namespace patroni::transport
