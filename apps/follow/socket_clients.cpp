#include "follow/socket_clients.hpp"

#include "base/text.hpp"
#include "daemon_support/listener.hpp"
#include "entry_points/runtime_impl.hpp"

#include <boost/asio/write.hpp>

#include <array>
#include <optional>
#include <string>
#include <utility>

namespace follow {
namespace {

/// A client that does not read is disconnected. It connects again when it continues.
constexpr std::size_t k_max_unsent_bytes = 16 * 1024 * 1024;

}  // namespace

class SocketClients::Connection : public std::enable_shared_from_this<Connection> {
public:
    Connection(SocketClients& owner, patroni::daemon_support::Socket socket)
        : owner_(owner), socket_(std::move(socket)) {}

    void start() {
        follower_.emplace(owner_.followed_, [this](const std::string& line) { send(line); });
        read();
    }

    /// Pending operations end without an effect.
    void close() {
        follower_.reset();
        boost::system::error_code ignored;
        socket_.close(ignored);
    }

private:
    void read() {
        socket_.async_read_some(
            boost::asio::buffer(buffer_),
            [self = shared_from_this()](const boost::system::error_code& error, std::size_t size) {
                if (self->follower_) {
                    self->on_read(error, size);
                }
            });
    }

    void on_read(const boost::system::error_code& error, std::size_t size) {
        const bool is_end = error == boost::asio::error::eof;
        received_.append(buffer_.data(), size).append(is_end ? "\n" : "");
        for (std::size_t end = 0; (end = received_.find('\n')) != std::string::npos;
             received_.erase(0, end + 1)) {
            if (const auto line = patroni::trim({received_.data(), end}); !line.empty()) {
                follower_->on_line(line);
            }
        }
        if ((error && !is_end) || received_.size() > k_max_line_bytes) {
            return remove();
        }
        if (!is_end) {
            return read();
        }
        follower_->on_input_end([this] {
            is_finished_ = true;
            write();
        });
    }

    void send(const std::string& line) {
        if (unsent_.size() > k_max_unsent_bytes) {
            boost::system::error_code ignored;
            socket_.close(ignored);  // The pending write fails, and removes this client.
            return;
        }
        unsent_ += line;
        write();
    }

    void write() {
        if (std::exchange(is_writing_, true)) {
            return;
        }
        sending_ = std::exchange(unsent_, {});
        boost::asio::async_write(
            socket_, boost::asio::buffer(sending_),
            [self = shared_from_this()](const boost::system::error_code& error, std::size_t) {
                if (self->follower_) {
                    self->on_written(error);
                }
            });
    }

    void on_written(const boost::system::error_code& error) {
        is_writing_ = false;
        if (error || (is_finished_ && unsent_.empty())) {
            remove();
        } else if (!unsent_.empty()) {
            write();
        }
    }

    void remove() {
        close();
        owner_.clients_.erase(shared_from_this());
    }

    SocketClients& owner_;
    patroni::daemon_support::Socket socket_;
    std::optional<Follower> follower_;  ///< Empty after `close`.
    std::array<char, 4096> buffer_{};
    std::string received_;  ///< An incomplete line.
    std::string unsent_;
    std::string sending_;
    bool is_writing_ = false;
    bool is_finished_ = false;  ///< The input has ended, and all requests are answered.
};

SocketClients::~SocketClients() {
    for (const auto& client : clients_) {
        client->close();
    }
}

void SocketClients::add(patroni::Descriptor connection) {
    const auto client = std::make_shared<Connection>(
        *this, patroni::daemon_support::socket_of(impl_of(followed_.runtime).context,
                                                  std::move(connection)));
    clients_.insert(client);
    client->start();
}

}  // namespace follow
