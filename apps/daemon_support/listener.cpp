#include "daemon_support/listener.hpp"

#include "base/text.hpp"
#include "transport/resolver.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/local/stream_protocol.hpp>
#include <boost/asio/post.hpp>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>
#include <utility>

namespace patroni::daemon_support {
namespace {

using boost::asio::local::stream_protocol;

constexpr std::string_view k_unix = "unix:";
constexpr int k_backlog = 4096;
/// Clients per run of the loop, so that other events are not delayed.
constexpr int k_max_accepts = 64;
/// After an error that may last, such as a lack of memory.
constexpr std::chrono::milliseconds k_pause{100};
constexpr std::chrono::seconds k_log_interval{10};

void check(int result) {
    if (result < 0) {
        throw boost::system::system_error(errno, boost::system::system_category());
    }
}

boost::system::error_code try_to_connect(const std::string& path) {
    boost::asio::io_context context;
    stream_protocol::socket socket(context, stream_protocol());
    socket.non_blocking(true);  // A full queue must not block: the server is alive.
    boost::system::error_code error;
    socket.connect(stream_protocol::endpoint(path), error);
    return error;
}

/// True if a killed server of ours has left this socket: it has our user and mode, and refuses
/// connections. PostgreSQL's sockets have a file with the suffix ".lock".
bool is_stale_socket(const std::string& path, int mode) {
    struct stat found{};
    if (::lstat(path.c_str(), &found) != 0 || !S_ISSOCK(found.st_mode) ||
        found.st_uid != ::geteuid() || static_cast<int>(found.st_mode & 07777) != mode ||
        ::access((path + ".lock").c_str(), F_OK) == 0) {
        return false;
    }
    return try_to_connect(path) == boost::asio::error::connection_refused;
}

/// Differs for another file that gets the same name later; nullopt: no file.
std::optional<std::pair<dev_t, ino_t>> file_id(const std::string& path) {
    struct stat found{};
    return ::lstat(path.c_str(), &found) == 0 ? std::optional(std::pair(found.st_dev, found.st_ino))
                                              : std::nullopt;
}

}  // namespace

Socket socket_of(boost::asio::io_context& context, Descriptor connection) {
    using Protocol = boost::asio::generic::stream_protocol;
    return {context, Protocol(AF_UNSPEC, 0), connection.release()};
}

std::string ListenAddress::text() const {
    return path.empty() ? tcp.text() : std::string(k_unix) + path;
}

Result<ListenAddress> parse_listen_address(std::string_view text) {
    if (text.starts_with(k_unix)) {
        const std::string path(text.substr(k_unix.size()));
        if (!path.starts_with('/')) {
            return Error{
                .kind = ErrorKind::config,
                .message = "expected the absolute path of a unix socket, such as unix:/run/NAME"};
        }
        return ListenAddress{{}, path};
    }
    const bool is_any_address = text.starts_with("*:");
    auto address = parse_host_port(is_any_address ? "0.0.0.0" + std::string(text.substr(1))
                                                  : std::string(text));
    if (!address) {
        return std::move(address).error();
    }
    if (address->host == "localhost") {
        address->host = "127.0.0.1";
    }
    if (!transport::numeric_endpoint(address->host, address->port)) {
        return Error{.kind = ErrorKind::config,
                     .message = "expected an IP address of this host, such as 127.0.0.1:5000"};
    }
    return ListenAddress{*std::move(address), ""};
}

Listener::Listener(boost::asio::io_context& context, std::function<void(const std::string&)> log)
    : context_(context),
      log_(std::move(log)),
      listening_(context),
      pause_(context),
      reserve_(::open("/dev/null", O_RDONLY | O_CLOEXEC)) {}

Listener::~Listener() {
    if (file_ && file_ == file_id(address_.path)) {  // Another program may have replaced it.
        ::unlink(address_.path.c_str());
    }
    ::close(reserve_);
}

Result<void> Listener::open(ListenAddress address, int mode) {
    address_ = std::move(address);
    try {
        address_.path.empty() ? open_tcp() : open_unix(mode);
        set_client_options();
        check(::listen(listening_.native_handle(), k_backlog));
        if (file_) {
            check(::chmod(address_.path.c_str(), static_cast<mode_t>(mode)));
        }
    } catch (const boost::system::system_error& error) {
        namespace errc = boost::system::errc;
        const bool is_taken = error.code() == errc::address_in_use && !address_.path.empty();
        const bool is_alive = is_taken && !try_to_connect(address_.path);
        return Error{.kind = ErrorKind::config,
                     .message = "cannot listen on " + address_.text() + ": " +
                                (error.code() == errc::no_such_file_or_directory
                                     ? "the directory does not exist"
                                 : is_alive ? "another program is using it"
                                 : is_taken ? "the file already exists; remove it if it is not "
                                              "needed, or use another name"
                                            : error.code().message())};
    }
    return {};
}

void Listener::open_tcp() {
    const auto endpoint = transport::numeric_endpoint(address_.tcp.host, address_.tcp.port).value();
    const int family = endpoint.protocol().family();
    const int descriptor = ::socket(family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    check(descriptor);
    listening_.assign(descriptor);
    const int on = 1;
    check(::setsockopt(descriptor, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on));
    if (family == AF_INET6) {  // Allows another listener on 0.0.0.0.
        check(::setsockopt(descriptor, IPPROTO_IPV6, IPV6_V6ONLY, &on, sizeof on));
    }
    check(::bind(descriptor, endpoint.data(), static_cast<socklen_t>(endpoint.size())));
}

void Listener::open_unix(int mode) {
    const stream_protocol::endpoint endpoint(address_.path);
    const int descriptor = ::socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    check(descriptor);
    listening_.assign(descriptor);
    if (is_stale_socket(address_.path, mode)) {
        ::unlink(address_.path.c_str());
    }
    // On Linux the new file gets the mode of the socket. Until the chmod no client may connect.
    check(::fchmod(descriptor, 0));
    check(::bind(descriptor, endpoint.data(), static_cast<socklen_t>(endpoint.size())));
    file_ = file_id(address_.path);
}

void Listener::adopt(int descriptor) {
    ::fcntl(descriptor, F_SETFL, ::fcntl(descriptor, F_GETFL) | O_NONBLOCK);
    ::fcntl(descriptor, F_SETFD, FD_CLOEXEC);
    listening_.assign(descriptor);
    set_client_options();
    boost::asio::generic::stream_protocol::endpoint bound;
    auto size = static_cast<socklen_t>(bound.capacity());
    ::getsockname(descriptor, bound.data(), &size);
    bound.resize(size);
    if (bound.data()->sa_family == AF_UNIX) {
        address_.path = reinterpret_cast<const sockaddr_un*>(bound.data())->sun_path;
    } else {
        boost::asio::ip::tcp::endpoint tcp;
        std::memcpy(tcp.data(), bound.data(), std::min<std::size_t>(size, tcp.capacity()));
        address_.tcp = {tcp.address().to_string(), tcp.port()};
    }
}

/// On Linux accepted sockets inherit these options. A dead client is noticed after 90 seconds. Unix
/// sockets ignore them.
void Listener::set_client_options() {
    const auto set = [this](int level, int name, int value) {
        ::setsockopt(listening_.native_handle(), level, name, &value, sizeof value);
    };
    set(IPPROTO_TCP, TCP_NODELAY, 1);
    set(SOL_SOCKET, SO_KEEPALIVE, 1);
    set(IPPROTO_TCP, TCP_KEEPIDLE, 60);
    set(IPPROTO_TCP, TCP_KEEPINTVL, 10);
    set(IPPROTO_TCP, TCP_KEEPCNT, 3);
}

void Listener::set_handler(Handler handler) {
    const bool is_first = handler_ == nullptr;
    handler_ = std::move(handler);
    if (is_first) {
        wait();
    }
}

void Listener::wait() {
    listening_.async_wait(boost::asio::posix::stream_descriptor::wait_read,
                          while_alive([this] { accept(); }));
}

void Listener::accept() {
    for (int count = 0; count < k_max_accepts; ++count) {
        const int descriptor =
            ::accept4(listening_.native_handle(), nullptr, nullptr, SOCK_NONBLOCK | SOCK_CLOEXEC);
        if (descriptor >= 0) {
            handler_(Descriptor(descriptor));
            continue;
        }
        if (errno == EAGAIN || errno == EWOULDBLOCK) {
            return wait();
        }
        const bool is_full = errno == EMFILE || errno == ENFILE;
        if (errno == ECONNABORTED || errno == EINTR || (is_full && reject_client())) {
            continue;
        }
        pause_.expires_after(k_pause);
        return pause_.async_wait(while_alive([this] { accept(); }));
    }
    boost::asio::post(context_, while_alive([this] { accept(); }));
}

/// Without a free descriptor a client would stay in the queue, and wake the loop again and again.
bool Listener::reject_client() {
    ::close(reserve_);
    const int descriptor = ::accept(listening_.native_handle(), nullptr, nullptr);
    if (descriptor >= 0) {
        ::close(descriptor);
    }
    reserve_ = ::open("/dev/null", O_RDONLY | O_CLOEXEC);
    const auto now = std::chrono::steady_clock::now();
    if (now - logged_at_ > k_log_interval) {
        logged_at_ = now;
        log_("new clients on " + address_.text() + " are rejected: no file descriptor is left");
    }
    return descriptor >= 0;
}

HostPort peer_address(int descriptor) {
    sockaddr_storage peer{};
    socklen_t size = sizeof peer;
    ::getpeername(descriptor, reinterpret_cast<sockaddr*>(&peer), &size);
    boost::asio::ip::tcp::endpoint tcp;
    if ((peer.ss_family != AF_INET && peer.ss_family != AF_INET6) || size > tcp.capacity()) {
        return {};
    }
    std::memcpy(tcp.data(), &peer, size);
    return {tcp.address().to_string(), tcp.port()};
}

}  // namespace patroni::daemon_support
