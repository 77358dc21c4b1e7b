#include "simulator/postgres_port.hpp"

#include <boost/asio/io_context.hpp>

#include <array>
#include <utility>

namespace patroni::simulation {
namespace {

using boost::asio::ip::tcp;
using boost::system::error_code;

void decline(const std::shared_ptr<tcp::socket>& client) {
    client->async_wait(tcp::socket::wait_read, [client](error_code error) {
        std::array<char, 1024> request{};
        if (!error && client->read_some(boost::asio::buffer(request), error) > 0) {
            client->write_some(boost::asio::buffer("N", 1), error);
        }
    });
}

}  // namespace

class PostgresPort::Listener : public std::enable_shared_from_this<Listener> {
public:
    explicit Listener(tcp::acceptor acceptor) : acceptor_(std::move(acceptor)) {
        acceptor_.listen();
        acceptor_.non_blocking(true);
    }

    void hang(bool on) {
        is_hung_ = on;
        if (!is_hung_ && !std::exchange(is_waiting_, true)) {
            acceptor_.async_wait(tcp::acceptor::wait_read,
                                 [self = shared_from_this()](error_code) { self->accept(); });
        }
    }

    void close() { acceptor_.close(); }

private:
    void accept() {
        is_waiting_ = false;
        if (is_hung_ || !acceptor_.is_open()) {
            return;
        }
        for (error_code error; !error;) {
            if (auto client = acceptor_.accept(error); !error) {
                decline(std::make_shared<tcp::socket>(std::move(client)));
            }
        }
        hang(false);
    }

    tcp::acceptor acceptor_;
    bool is_hung_ = false;
    bool is_waiting_ = false;
};

PostgresPort::PostgresPort(boost::asio::io_context& context)
    : context_(context), reserved_(context) {}

PostgresPort::~PostgresPort() {
    set(State::stopped);
}

void PostgresPort::set(State state) {
    if (state == State::stopped) {
        if (listener_) {
            std::exchange(listener_, nullptr)->close();
        }
        return;
    }
    if (!listener_) {
        listener_ = std::make_shared<Listener>(bound_acceptor(context_, address().port));
    }
    listener_->hang(state == State::hung);
}

}  // namespace patroni::simulation
