#include "support/virtual_stream.hpp"

#include "transport/tls_error.hpp"

#include <utility>

namespace patroni::testing {
namespace {

using transport::Io;
using transport::IoResult;

class VirtualStream final : public transport::Stream {
public:
    VirtualStream(VirtualWorld& world, VirtualClient& client, std::shared_ptr<VirtualSocket> socket)
        : world_(world), client_(client), socket_(std::move(socket)) {
        socket_->on_change = [this] {
            if (ready_) {
                client_.run(std::exchange(ready_, nullptr));
            }
        };
    }

    ~VirtualStream() override {
        end_wait();
        if (socket_) {
            socket_->close();
        }
    }

    IoResult handshake() override {
        if (!std::exchange(has_sent_hello_, true)) {
            socket_->send_hello();
        }
        if (socket_->has_hello && socket_->port().certificate_fault) {
            return {Io::failed, 0, {1, transport::tls_category()}};
        }
        if (socket_->has_hello) {
            return {Io::done, 0, {}};
        }
        return socket_->received.empty() ? without_data() : IoResult{Io::eof, 0, {}};
    }

    Error tls_failure() const override {
        return {.kind = ErrorKind::tls,
                .message = "the server's certificate is not trusted",
                .tls_cause = socket_->port().certificate_fault.value_or(TlsCause::other)};
    }

    IoResult read_some(char* data, std::size_t size) override {
        const std::size_t count = socket_->received.copy(data, size);
        socket_->received.erase(0, count);
        return count > 0 ? IoResult{Io::done, count, {}} : without_data();
    }

    IoResult write_some(std::string_view bytes) override {
        if (socket_->error) {
            return {Io::failed, 0, socket_->error};
        }
        socket_->send(std::string(bytes));
        return {Io::done, bytes.size(), {}};
    }

    void write_last(std::string_view bytes) override {
        write_some(bytes);
        socket_->send_end();
    }

    /// Only reads have to wait.
    void wait(Io, Callback<void()> ready) override {
        ready_ = std::move(ready);
        if (!is_idle()) {
            end_wait();
        }
    }

    void cancel_waits() override { end_wait(); }
    bool is_idle() override {
        return socket_->received.empty() && without_data().state == Io::want_read;
    }
    void enable_keepalive() override { socket_->enable_keepalive(); }

    Callback<std::error_code()> release() override {
        auto owner = std::make_unique<VirtualStream>(world_, client_, std::move(socket_));
        return [owner = std::move(owner)] { return owner->write_some("\n").code; };
    }

private:
    IoResult without_data() const {
        if (socket_->has_ended) {
            return {Io::eof, 0, {}};
        }
        return {socket_->error ? Io::failed : Io::want_read, 0, socket_->error};
    }

    void end_wait() {
        if (ready_) {
            world_.after({}, [&client = client_, ready = std::exchange(ready_, nullptr)]() mutable {
                client.run(std::move(ready));
            });
        }
    }

    VirtualWorld& world_;
    VirtualClient& client_;
    std::shared_ptr<VirtualSocket> socket_;
    Callback<void()> ready_;
    bool has_sent_hello_ = false;
};

}  // namespace

Operation connect_stream(VirtualClient& client, VirtualPort& port,
                         transport::VirtualIo::Connected done) {
    const auto socket = port.connect(client.number);
    const auto pending = std::make_shared<transport::VirtualIo::Connected>(std::move(done));
    const auto finish = [&world = port.world(), &client, socket, pending] {
        if (auto connected = std::exchange(*pending, nullptr)) {
            connected(socket->error, std::make_unique<VirtualStream>(world, client, socket));
        }
    };
    socket->on_change = [&client, finish] { client.run(finish); };
    return Operation([socket, pending] {
        if (const auto dropped = std::exchange(*pending, nullptr)) {
            socket->close();
        }
    });
}

}  // namespace patroni::testing
