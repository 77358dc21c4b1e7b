#include "dcs/zookeeper/zookeeper_connection.hpp"

#include "dcs/zookeeper/jute.hpp"

#include <algorithm>

namespace patroni::dcs::zookeeper {
namespace {

/// A server is given up after two thirds of the session timeout. The rest is for resuming the
/// session at another server.
constexpr int k_silent_thirds = 2;

constexpr std::size_t k_length_bytes = 4;

bool is_text(std::string_view bytes) {
    return std::all_of(bytes.begin(), bytes.end(), [](char c) { return c >= ' ' && c <= '~'; });
}

}  // namespace

Connection::Connection(SessionState& session, std::chrono::milliseconds timeout,
                       const std::vector<AuthPacket>& logins, Time now)
    : session_(session), logins_(logins), timeout_(timeout) {
    ConnectRequest request;
    request.last_zxid = session.last_zxid;
    request.timeout_ms = static_cast<std::int32_t>(timeout.count());
    request.session = session.id;
    request.password = session.password;
    put(encode(request), now);
}

void Connection::put(const std::string& frame, Time now) {
    output_ += with_length(frame);
    last_sent_ = now;
    if (!unanswered_since_) {
        unanswered_since_ = now;
    }
}

void Connection::on_received(std::string_view bytes, Time now) {
    if (state_ == State::ended) {
        return;
    }
    now_ = now;
    unanswered_since_.reset();
    frames_.append(bytes);
    while (state_ != State::ended) {
        auto frame = frames_.next();
        if (!frame) {
            if (state_ == State::connecting) {
                // The first response is always short, so a large one is not from ZooKeeper.
                frame.error().kind = ErrorKind::protocol;
            }
            return end(std::move(frame).error());
        }
        if (!*frame) {
            break;
        }
        on_frame(**frame);
    }
    if (!waiting_.empty() && !unanswered_since_) {
        unanswered_since_ = now;
    }
}

void Connection::on_frame(std::string_view frame) {
    if (state_ == State::connecting) {
        return on_connected(frame);
    }
    auto header = parse_header(frame);
    if (!header) {
        return end(std::move(header).error());
    }
    if (header->xid == k_xid_event) {
        auto event = decode_event(frame);
        if (!event) {
            return end(std::move(event).error());
        }
        events_.push_back(*std::move(event));
        return;
    }
    session_.last_zxid = std::max(session_.last_zxid, header->zxid);
    if (header->xid == k_xid_ping) {
        return;
    }
    if (header->xid == k_xid_auth) {
        if (header->error != k_ok) {
            end(Error{.kind = ErrorKind::unauthorized,
                      .message = "ZooKeeper rejected the credentials (auth_data)",
                      .delivery = Delivery::answered});
        }
        return;
    }
    on_reply(*header, frame);
}

void Connection::on_connected(std::string_view frame) {
    auto response = decode_connect(frame);
    if (!response) {
        return end(std::move(response).error());
    }
    if (response->timeout_ms <= 0 || response->session == 0) {
        session_.id = 0;
        session_.password = Secret();
        is_expired_ = true;
        Error error = protocol_error("the session has expired");
        error.delivery = Delivery::not_sent;
        return end(std::move(error));
    }
    // Its data may be old, and it cannot write.
    if (response->read_only) {
        Error error = protocol_error("the server is read-only: it is cut off from its ensemble");
        error.kind = ErrorKind::unreachable;
        return end(std::move(error));
    }
    session_.id = response->session;
    session_.password = std::move(response->password);
    timeout_ = std::chrono::milliseconds(response->timeout_ms);
    state_ = State::ready;
    log_in(now_);
}

void Connection::set_logins(std::vector<AuthPacket> logins, Time now) {
    logins_ = std::move(logins);
    if (state_ == State::ready) {
        log_in(now);
    }
}

void Connection::log_in(Time now) {
    for (const AuthPacket& login : logins_) {
        put(encode(login), now);
    }
}

void Connection::on_reply(const ReplyHeader& header, std::string_view body) {
    // The response to send_close().
    if (is_closing_ && waiting_.empty()) {
        return;
    }
    if (waiting_.empty() || waiting_.front().xid != header.xid) {
        return end(protocol_error("an unexpected response of ZooKeeper"));
    }
    // The callback may send a further request.
    Waiting first = std::move(waiting_.front());
    waiting_.pop_front();
    auto reply = decode_reply(first.request, header, body);
    if (!reply) {
        end(reply.error());
    }
    first.done(std::move(reply));
}

void Connection::tick(Time now) {
    if (state_ == State::ended) {
        return;
    }
    if (unanswered_since_ && now - *unanswered_since_ >= timeout_ * k_silent_thirds / 3) {
        const auto silence =
            std::chrono::round<std::chrono::milliseconds>(now - *unanswered_since_);
        return end(Error{.kind = ErrorKind::timeout,
                         .message = "the server has not responded for " +
                                    std::to_string(silence.count()) + " ms",
                         .delivery = Delivery::may_have_been_sent});
    }
    if (state_ == State::ready && !is_closing_ && now - last_sent_ >= timeout_ / 3) {
        put(encode_ping(), now);
    }
}

Time Connection::next_tick() const {
    Time next = Time::max();
    if (state_ == State::ready && !is_closing_) {
        next = last_sent_ + timeout_ / 3;
    }
    if (unanswered_since_) {
        next = std::min(next, *unanswered_since_ + timeout_ * k_silent_thirds / 3);
    }
    return next;
}

void Connection::send(Request request, Done done, Time now) {
    const std::int32_t xid = next_xid_;
    next_xid_ = next_xid_ == INT32_MAX ? 1 : next_xid_ + 1;
    put(encode(xid, request), now);
    waiting_.push_back({xid, std::move(request), std::move(done)});
}

void Connection::send_close(Time now) {
    if (state_ == State::ready) {
        put(encode_close(next_xid_++), now);
        is_closing_ = true;
    }
    session_.id = 0;
    session_.password = Secret();
}

// Callbacks can read the state of this object.
void Connection::end(Error error) {
    if (state_ == State::ended) {
        return;
    }
    state_ = State::ended;
    failure_ = std::move(error);
    output_.clear();
    unanswered_since_.reset();
    for (Waiting& request : std::exchange(waiting_, {})) {
        request.done(failure_);
    }
}

void FrameBuffer::append(std::string_view bytes) {
    bytes_.erase(0, begin_);
    begin_ = 0;
    bytes_ += bytes;
}

Result<std::optional<std::string_view>> FrameBuffer::next() {
    const std::string_view rest = std::string_view(bytes_).substr(begin_);
    if (rest.size() < k_length_bytes) {
        return std::optional<std::string_view>();
    }
    const std::int32_t length = JuteReader(rest).read_int();
    const auto size = static_cast<std::size_t>(length);
    // Another service sends text instead of a length. "HTTP" would be 1.2 GB.
    if (length < 0 || (size > limit_ && is_text(rest.substr(0, k_length_bytes)))) {
        return protocol_error("the server does not use ZooKeeper's protocol");
    }
    if (size > limit_) {
        Error error = protocol_error("a response of " + std::to_string(size) +
                                     " bytes, more than the limit of " + std::to_string(limit_) +
                                     ". Check that this is ZooKeeper's port");
        error.kind = ErrorKind::limit;
        return error;
    }
    if (rest.size() - k_length_bytes < size) {
        return std::optional<std::string_view>();
    }
    begin_ += k_length_bytes + size;
    return std::optional(rest.substr(k_length_bytes, size));
}

std::string with_length(std::string_view frame) {
    JuteWriter writer;
    writer.put_text(frame);
    return writer.take();
}

}  // namespace patroni::dcs::zookeeper
