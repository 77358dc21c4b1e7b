#include "http_protocol/tunnel.hpp"

#include "base/base64.hpp"
#include "base/host.hpp"
#include "http_protocol/request_text.hpp"

#include <array>
#include <utility>

namespace patroni::http_protocol {
namespace {

constexpr char k_version = 5;
constexpr char k_no_login = 0;
constexpr char k_password = 2;
constexpr std::size_t k_max_length = 255;  ///< Of names, users and passwords in SOCKS.

Error refused(const std::string& why) {
    return {.kind = ErrorKind::unreachable, .message = why};
}

/// The reply codes of RFC 1928, section 6.
std::string_view reply_text(unsigned char code) {
    constexpr std::array<std::string_view, 9> k_words = {
        "",
        "general failure",
        "not allowed by its rules",
        "the network is unreachable",
        "the host is unreachable",
        "connection refused",
        "the TTL of the packets expired",
        "it does not support connections",
        "it does not support this type of address"};
    return code < k_words.size() ? k_words[code] : "it gave no reason";
}

std::string with_length(const std::string& text) {
    return static_cast<char>(text.size()) + text;
}

}  // namespace

bool uses_forward_proxy(const Origin& host) {
    return host.way && !host.tls && host.way->scheme != "socks5";
}

std::optional<Header> proxy_authorization(const Url& proxy) {
    if (proxy.user.empty() && proxy.password.empty()) {
        return std::nullopt;
    }
    return Header("Proxy-Authorization", basic_authorization(proxy.user, proxy.password.reveal()));
}

Error proxy_error(const Url& proxy, const Request& request, const Response& answer) {
    Error error = refused("it responded with HTTP " + std::to_string(answer.status));
    if (answer.status == 407) {
        error.message += proxy_authorization(proxy)
                             ? ": the user or password in its URL is wrong"
                             : ": it requires credentials, as in http://USER:PASSWORD@HOST:PORT";
    }
    error.server_text = hide_secrets(answer.reason, secrets_of(request), 200);
    return error;
}

Result<Tunnel> Tunnel::create(const Origin& host) {
    Tunnel tunnel(*host.way, host.address);
    if (host.way->scheme == "socks5") {
        tunnel.step_ = Step::socks_method;
        tunnel.unsent_ = proxy_authorization(*host.way)
                             ? std::string{k_version, 2, k_no_login, k_password}
                             : std::string{k_version, 1, k_no_login};
        return tunnel;
    }
    Request& request = tunnel.request_;
    request.method = "CONNECT";
    request.target = host_header(host.address);
    if (auto login = proxy_authorization(*host.way)) {
        request.headers.push_back(*std::move(login));
    }
    auto text = request_text(request, request.target, true);
    if (!text) {
        return std::move(text).error();
    }
    tunnel.unsent_ = *std::move(text);
    return tunnel;
}

Result<bool> Tunnel::receive(std::string_view bytes) {
    if (step_ == Step::connect) {
        return on_connect_response(bytes);
    }
    received_ += bytes;
    if (!received_.empty() && received_[0] != (step_ == Step::socks_login ? 1 : k_version)) {
        return refused("it does not use SOCKS 5");
    }
    if (received_.size() < 2) {
        return false;
    }
    return step_ == Step::socks_connect ? on_socks_reply() : on_socks_choice();
}

Result<bool> Tunnel::on_connect_response(std::string_view bytes) {
    const auto state = parser_.put(bytes);
    if (state == ResponseParser::State::more) {
        return false;
    }
    if (state == ResponseParser::State::failed) {
        return parser_.take_error();
    }
    const Response answer = parser_.take_response();
    return answer.status / 100 == 2 ? Result<bool>(true) : proxy_error(proxy_, request_, answer);
}

/// Handles the choice of a login method, and the result of the login.
Result<bool> Tunnel::on_socks_choice() {
    const char choice = received_[1];
    received_.clear();
    if (step_ == Step::socks_method && choice == k_password && proxy_authorization(proxy_)) {
        step_ = Step::socks_login;
        unsent_ = socks_login();
        return false;
    }
    if (choice != 0) {
        return refused(proxy_authorization(proxy_)
                           ? "the user or password in its URL is wrong"
                           : "it requires credentials, as in socks5://USER:PASSWORD@HOST:PORT");
    }
    step_ = Step::socks_connect;
    unsent_ = socks_connect();
    return false;
}

/// The reply ends with an address, whose length depends on its type.
Result<bool> Tunnel::on_socks_reply() {
    const auto byte = [&](std::size_t at) { return static_cast<unsigned char>(received_[at]); };
    if (byte(1) != 0) {
        return refused("it cannot connect: " + std::string(reply_text(byte(1))));
    }
    if (received_.size() < 5) {
        return false;
    }
    const std::size_t address = byte(3) == 1 ? 4 : byte(3) == 4 ? 16 : std::size_t{1} + byte(4);
    return received_.size() >= 4 + address + 2;
}

std::string Tunnel::socks_login() const {
    return '\1' + with_length(proxy_.user.substr(0, k_max_length)) +
           with_length(proxy_.password.reveal().substr(0, k_max_length));
}

std::string Tunnel::socks_connect() const {
    std::string text{k_version, 1, 0};
    const std::string address = address_bytes(host_.host);
    text += address.size() == 4 ? '\1' + address
            : !address.empty()  ? '\4' + address
                                : '\3' + with_length(host_.host.substr(0, k_max_length));
    text += static_cast<char>(host_.port >> 8);
    text += static_cast<char>(host_.port & 0xFF);
    return text;
}

}  // namespace patroni::http_protocol
