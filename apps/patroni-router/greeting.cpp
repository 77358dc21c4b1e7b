#include "patroni-router/greeting.hpp"

#include <algorithm>
#include <cstdint>

namespace patroni::router {
namespace {

// A first packet begins with its length and a code, four bytes each.
constexpr std::size_t k_packet_head = 8;
constexpr std::uint32_t k_cancel_request = 80877102;
constexpr std::uint32_t k_ssl_request = 80877103;
constexpr std::uint32_t k_gss_request = 80877104;
constexpr char k_tls_handshake = 0x16;

// An ErrorResponse is 'E', its length, and fields that begin with a letter and end with a zero.
constexpr std::size_t k_error_head = 5;
constexpr std::size_t k_max_error = 30'000;

constexpr std::string_view k_trusted{"R\0\0\0\x08\0\0\0\0", 9};  // AuthenticationOk

}  // namespace

std::string_view sqlstate_of(std::string_view message) {
    std::size_t at = k_error_head;
    while (at < message.size() && message[at] != '\0') {
        const std::size_t end = std::min(message.find('\0', at), message.size());
        if (message[at] == 'C') {
            return message.substr(at + 1, end - at - 1);
        }
        at = end + 1;
    }
    return {};
}

std::uint32_t number_at(std::string_view bytes, std::size_t at) {
    std::uint32_t number = 0;
    for (const char byte : bytes.substr(at, 4)) {
        number = number << 8 | static_cast<unsigned char>(byte);
    }
    return number;
}

FirstPacket parse_first_packet(std::string_view bytes) {
    using Kind = FirstPacket::Kind;
    if (!bytes.empty() && bytes.front() == k_tls_handshake) {
        return {Kind::tls, 0};
    }
    if (bytes.size() < k_packet_head) {
        return {};
    }
    const std::uint32_t size = number_at(bytes, 0);
    const std::uint32_t code = number_at(bytes, 4);
    Kind kind = Kind::unknown;
    if (size == k_packet_head && (code == k_ssl_request || code == k_gss_request)) {
        kind = Kind::encryption_request;
    } else if (code == k_cancel_request && size >= 16 && size <= 268) {
        kind = Kind::cancel;
    } else if (code >> 16 == 3 && size > k_packet_head && size <= k_max_first_packet) {
        kind = Kind::startup;
    }
    if (kind == Kind::unknown) {
        return {kind, 0};
    }
    return {bytes.size() < size ? Kind::incomplete : kind, size};
}

bool Greeting::on_client_data(std::string_view bytes) {
    client_data_ += bytes;
    return client_data_.size() <= k_max_first_packet;
}

Greeting::Verdict Greeting::on_server_data(std::string_view bytes) {
    response_ += bytes;
    const FirstPacket asked = request();
    if (asked.kind == FirstPacket::Kind::encryption_request && response_ == "N") {
        client_data_.erase(0, asked.size);
        return Verdict::unencrypted;
    }
    // PostgreSQL checks its reserved slots after the authentication, and sends both results
    // together.
    std::string_view error = response_;
    if (error.starts_with(k_trusted)) {
        error.remove_prefix(k_trusted.size());
    }
    if (!error.starts_with('E')) {
        return Verdict::decided;
    }
    if (error.size() < k_error_head) {
        return Verdict::incomplete;
    }
    const std::size_t size = std::size_t{number_at(error, 1)} + 1;
    // A postmaster that cannot fork sends a text without a length, as in protocol 2.
    if (size > k_max_error) {
        return Verdict::decided;
    }
    if (error.size() < size) {
        return Verdict::incomplete;
    }
    if (sqlstate_of(error) == k_too_many_connections) {
        return Verdict::full;
    }
    return sqlstate_of(error) == "57P03" ? Verdict::unavailable : Verdict::decided;
}

std::string error_response(std::string_view sqlstate, std::string_view message,
                           std::string_view detail) {
    std::string fields;
    const auto add = [&](char name, std::string_view text) {
        fields += name;
        fields += text.substr(0, text.find('\0'));
        fields += '\0';
    };
    add('S', "FATAL");
    add('V', "FATAL");
    add('C', sqlstate);
    add('M', message);
    if (!detail.empty()) {
        add('D', detail);
    }
    fields += '\0';
    std::string response = "E";
    const auto length = static_cast<std::uint32_t>(fields.size() + 4);
    for (const int shift : {24, 16, 8, 0}) {
        response += static_cast<char>(length >> shift & 0xff);
    }
    return response + fields;
}

}  // namespace patroni::router
