#include "patroni-router/login_reader.hpp"

#include "patroni-router/greeting.hpp"

#include <algorithm>
#include <cstdint>
#include <utility>

namespace patroni::router {
namespace {

// A message begins with its type and a length that includes these four bytes.
constexpr std::size_t k_message_head = 5;
// A record begins with its type, a version of two bytes, and the length of the rest in two bytes.
constexpr std::size_t k_record_head = 5;
constexpr char k_application_data = 0x17;
// A packet of GSSAPI begins with the length of the rest.
constexpr std::size_t k_gss_head = 4;

// The client does not respond to these two codes of an authentication request.
constexpr std::uint32_t k_authentication_ok = 0;
constexpr std::uint32_t k_sasl_final = 12;
constexpr std::size_t k_authentication_head = k_message_head + 4;
/// The SQLSTATE follows the severity, which can be translated.
constexpr std::size_t k_error_start = 100;

/// PostgreSQL sends AuthenticationOk, its parameters and ReadyForQuery together, in at least 312
/// bytes. Its authentication requests and session tickets are shorter, even when encrypted.
constexpr std::size_t k_min_welcome_bytes = 300;
/// The longest login has six: a certificate, its proof, Finished, StartupMessage, and two of SCRAM.
constexpr int k_max_encrypted_client_frames = 8;

}  // namespace

LoginReader::LoginReader(std::string_view greeting) {
    const FirstPacket request = parse_first_packet(greeting);
    switch (request.kind) {
        case FirstPacket::Kind::encryption_request:
            protocol_ = Protocol::negotiating;
            break;
        case FirstPacket::Kind::tls:
            protocol_ = Protocol::tls;
            state_ = State::waits_for_client;
            on_client_data(greeting);
            break;
        case FirstPacket::Kind::startup:
            on_client_data(greeting.substr(request.size));
            break;
        case FirstPacket::Kind::incomplete:
        case FirstPacket::Kind::cancel:
        case FirstPacket::Kind::unknown:
            break;
    }
}

/// Returns the size of the head while that is incomplete.
std::size_t LoginReader::full_size(const Frame& frame) const {
    if (protocol_ == Protocol::gss) {
        return k_gss_head + (frame.size < k_gss_head ? 0 : number_at(frame.head, 0));
    }
    if (protocol_ == Protocol::tls) {
        return k_record_head + (frame.size < k_record_head ? 0 : number_at(frame.head, 1) & 0xffff);
    }
    if (frame.size < k_message_head) {
        return k_message_head;
    }
    return std::max(k_message_head, std::size_t{number_at(frame.head, 1)} + 1);
}

std::size_t LoginReader::kept_size(const Frame& frame) const {
    if (protocol_ == Protocol::plain && frame.head.starts_with('R')) {
        return k_authentication_head;
    }
    if (protocol_ == Protocol::plain && frame.head.starts_with('E')) {
        return k_error_start;
    }
    return k_message_head;
}

/// Consumes `bytes` up to the end of the next frame.
std::optional<LoginReader::Frame> LoginReader::read_frame(Frame& partial,
                                                          std::string_view& bytes) const {
    while (!bytes.empty()) {
        const std::size_t kept = kept_size(partial);
        const std::string_view piece = bytes.substr(0, full_size(partial) - partial.size);
        partial.head += piece.substr(0, kept - partial.head.size());
        partial.size += piece.size();
        bytes.remove_prefix(piece.size());
        if (partial.size == full_size(partial)) {
            return std::exchange(partial, {});
        }
    }
    return std::nullopt;
}

void LoginReader::on_client_data(std::string_view bytes) {
    while (protocol_ != Protocol::negotiating && state_ != State::ended && !bytes.empty()) {
        if (const auto frame = read_frame(from_client_, bytes)) {
            on_client_frame(*frame);
        }
    }
}

void LoginReader::on_client_frame(const Frame& frame) {
    ++client_frames_;
    // The handshake of Kerberos has one packet in each direction.
    if ((protocol_ == Protocol::tls && frame.head.front() == k_application_data) ||
        (protocol_ == Protocol::gss && client_frames_ > 1)) {
        ++encrypted_client_frames_;
    }
    const bool sends_statements = encrypted_client_frames_ > k_max_encrypted_client_frames;
    state_ = sends_statements ? State::ended : State::waits_for_server;
}

void LoginReader::on_server_data(std::string_view bytes) {
    while (state_ != State::ended && !bytes.empty()) {
        if (protocol_ == Protocol::negotiating) {
            on_encryption_response(bytes);
            continue;
        }
        const auto frame = read_frame(from_server_, bytes);
        if (frame && protocol_ == Protocol::plain) {
            on_server_message(*frame);
        } else if (frame) {
            on_server_record(*frame);
        }
    }
}

void LoginReader::on_encryption_response(std::string_view& bytes) {
    switch (bytes.front()) {
        case 'S':
            protocol_ = Protocol::tls;
            break;
        case 'G':
            protocol_ = Protocol::gss;
            break;
        case 'N':
            break;
        default:  // The type of an ErrorResponse.
            protocol_ = Protocol::plain;
            return;
    }
    bytes.remove_prefix(1);
    state_ = State::waits_for_client;
}

/// A login can still fail after AuthenticationOk, for example if the database does not exist.
void LoginReader::on_server_message(const Frame& message) {
    const char type = message.head.front();
    if (type == 'Z' || type == 'E') {
        is_server_full_ = sqlstate_of(message.head) == k_too_many_connections;
        state_ = State::ended;
    } else if (type == 'R') {
        const std::uint32_t code = number_at(message.head, k_message_head);
        const bool needs_response = code != k_authentication_ok && code != k_sasl_final;
        state_ = needs_response ? State::waits_for_client : State::waits_for_server;
    }
}

/// The long records of the handshake precede the client's first encrypted one. After a failed
/// login, the server closes the connection.
void LoginReader::on_server_record(const Frame& record) {
    const bool is_welcome = encrypted_client_frames_ > 0 && record.size >= k_min_welcome_bytes;
    state_ = is_welcome ? State::ended : State::waits_for_client;
}

}  // namespace patroni::router
