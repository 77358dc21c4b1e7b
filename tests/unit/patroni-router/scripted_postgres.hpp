#pragma once

#include <chrono>
#include <cstdint>
#include <deque>
#include <functional>
#include <mutex>
#include <netinet/in.h>
#include <string>
#include <string_view>
#include <sys/socket.h>
#include <thread>
#include <tuple>
#include <unistd.h>
#include <utility>
#include <vector>

namespace patroni::testing {

using namespace std::string_literals;

inline const std::string k_ssl_request = "\0\0\0\x08\x04\xd2\x16\x2f"s;
inline const std::string k_gss_encryption_request = "\0\0\0\x08\x04\xd2\x16\x30"s;
inline const std::string k_startup_message = "\0\0\0\x13\0\3\0\0user\0app\0\0\0"s;
inline const std::string k_cancel_request = "\0\0\0\x10\x04\xd2\x16\x2e\0\0\0\1\0\0\0\2"s;
inline const std::string k_authentication_ok = "R\0\0\0\x08\0\0\0\0"s;
inline const std::string k_ready_for_query = "Z\0\0\0\x05I"s;
inline const std::string k_terminate = "X\0\0\0\x04"s;
inline const std::string k_cannot_connect_now =
    "E\0\0\0\x0c"
    "C57P03\0\0"s;

/// A blocking socket.
class BlockingSocket {
public:
    explicit BlockingSocket(int descriptor) : descriptor_(descriptor) {
        const timeval limit{10, 0};
        ::setsockopt(descriptor_, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit);
    }
    explicit BlockingSocket(std::uint16_t port)
        : BlockingSocket(::socket(AF_INET, SOCK_STREAM, 0)) {
        sockaddr_in address{
            .sin_family = AF_INET, .sin_port = htons(port), .sin_addr = {}, .sin_zero = {}};
        address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        std::ignore =
            ::connect(descriptor_, reinterpret_cast<const sockaddr*>(&address), sizeof address);
    }
    ~BlockingSocket() { close(); }
    BlockingSocket(BlockingSocket&& other) noexcept
        : descriptor_(std::exchange(other.descriptor_, -1)) {}
    BlockingSocket& operator=(BlockingSocket&&) = delete;

    void send(std::string_view text) const {
        ::send(descriptor_, text.data(), text.size(), MSG_NOSIGNAL);
    }
    /// Returns fewer bytes if the connection ends.
    std::string receive(std::size_t size) const {
        std::string text(size, '\0');
        std::size_t done = 0;
        while (done < size) {
            const auto read = ::recv(descriptor_, text.data() + done, size - done, 0);
            if (read <= 0) {
                break;
            }
            done += static_cast<std::size_t>(read);
        }
        text.resize(done);
        return text;
    }
    void half_close() const { ::shutdown(descriptor_, SHUT_WR); }
    void reset() {
        const linger at_once{1, 0};
        ::setsockopt(descriptor_, SOL_SOCKET, SO_LINGER, &at_once, sizeof at_once);
        close();
    }
    void close() {
        if (descriptor_ >= 0) {
            ::close(std::exchange(descriptor_, -1));
        }
    }

private:
    int descriptor_;
};

/// A server that runs one script for each connection.
class ScriptedPostgres {
public:
    using Script = std::function<void(BlockingSocket&)>;

    ScriptedPostgres() : listener_(::socket(AF_INET, SOCK_STREAM, 0)) {
        sockaddr_in address{.sin_family = AF_INET, .sin_port = 0, .sin_addr = {}, .sin_zero = {}};
        address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        socklen_t size = sizeof address;
        std::ignore = ::bind(listener_, reinterpret_cast<const sockaddr*>(&address), size);
        ::listen(listener_, 100);
        ::getsockname(listener_, reinterpret_cast<sockaddr*>(&address), &size);
        port_ = ntohs(address.sin_port);
        thread_ = std::thread([this] { serve(); });
    }
    ~ScriptedPostgres() {
        ::shutdown(listener_, SHUT_RDWR);
        thread_.join();
        ::close(listener_);
    }
    ScriptedPostgres(const ScriptedPostgres&) = delete;
    ScriptedPostgres& operator=(const ScriptedPostgres&) = delete;

    std::uint16_t port() const { return port_; }
    void set_scripts(std::vector<Script> scripts) {
        const std::lock_guard lock(mutex_);
        scripts_.assign(scripts.begin(), scripts.end());
    }
    /// Called by a script whose connection must stay open.
    void keep(BlockingSocket& socket) { kept_.push_back(std::move(socket)); }
    std::size_t remaining_scripts() {
        const std::lock_guard lock(mutex_);
        return scripts_.size();
    }

private:
    void serve() {
        for (int client = 0; (client = ::accept(listener_, nullptr, nullptr)) >= 0;) {
            BlockingSocket socket(client);
            Script script;
            {
                const std::lock_guard lock(mutex_);
                if (scripts_.empty()) {
                    continue;
                }
                script = std::move(scripts_.front());
                scripts_.pop_front();
            }
            script(socket);
        }
    }

    int listener_;
    std::uint16_t port_ = 0;
    std::mutex mutex_;
    std::deque<Script> scripts_;
    std::vector<BlockingSocket> kept_;  ///< Only used by the thread.
    std::thread thread_;
};

}  // namespace patroni::testing
