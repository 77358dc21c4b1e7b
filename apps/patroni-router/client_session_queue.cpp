// A session waits for a slot, a member and a connection.
#include "base/text.hpp"
#include "patroni-router/client_session.hpp"
#include "patroni-router/port.hpp"

#include <algorithm>
#include <utility>

namespace patroni::router {
namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

/// The first retry is immediate.
constexpr milliseconds k_min_retry_delay{50};
constexpr milliseconds k_max_retry_delay{250};

}  // namespace

void ClientSession::enqueue_login() {
    phase_ = Phase::waiting;
    start_wait_timer();
    if (!port_.logins().enqueue(shared_from_this())) {
        refuse("too_many_waiting",
               "there is no server, and max_waiting clients are waiting for one");
    }
}

void ClientSession::start_wait_timer() {
    login_->timer.start(login_->deadline, [this] { on_wait_over(); });
}

void ClientSession::on_wait_over() {
    if (has_slot_) {
        return;  // The selection has the same deadline.
    }
    if (port_.route().is_held()) {  // The time of a hold does not count.
        login_->deadline = steady_clock::now() + port_.settings().wait;
        return start_wait_timer();
    }
    LoginQueue& logins = port_.logins();  // The attempt can destroy this session.
    // While the queue moves, the client keeps its place. Otherwise all would log in together.
    const bool is_moving =
        std::exchange(login_->finished_logins, logins.finished()) != logins.finished();
    if (is_moving && port_.route().state().kind == PortState::Kind::open) {
        return login_->timer.start(k_login_limit, [this] { on_wait_over(); });
    }
    // One attempt gives a member or the reason.
    logins.begin();
    if (!start_login()) {
        logins.end();
    }
}

bool ClientSession::start_login() {
    if (phase_ != Phase::waiting || has_slot_) {
        return false;
    }
    if (port_.route().state().kind == PortState::Kind::refuse) {
        refuse("refused_here", port_.route().state().why);
        return false;
    }
    has_slot_ = true;
    if (auto selected = port_.route().released_selection()) {
        on_selection(*std::move(selected));
        return true;
    }
    const auto left = std::max(
        milliseconds(0), std::chrono::ceil<milliseconds>(login_->deadline - steady_clock::now()));
    login_->selection = port_.monitor().start_select(
        port_.settings().selector, left,
        [self = shared_from_this(), attempt = ++login_->attempts](Result<Selection> selected) {
            if (self->phase_ == Phase::waiting && self->login_->attempts == attempt) {
                self->on_selection(std::move(selected));
            }
        });
    return true;
}

void ClientSession::restart_login() {
    if (phase_ == Phase::waiting && has_slot_) {
        ++login_->attempts;
        login_->selection.cancel();
        drop_server();
        enqueue_login();
    }
}

void ClientSession::on_selection(Result<Selection> selected) {
    if (port_.route().state().kind == PortState::Kind::refuse) {
        return refuse("refused_here", port_.route().state().why);
    }
    if (!selected) {
        // Only an error of the source has an endpoint.
        const Error& why = selected.error();
        const std::string source =
            why.endpoint.empty() ? ""
                                 : "the source cannot be read: " + why.endpoint.escaped() + ": ";
        return refuse("no_member", source + why.message);
    }
    if (port_.route().is_held()) {
        release_slot();
        return enqueue_login();
    }
    server_ = port_.servers().server_for(*selected);
    port_.servers().open(*server_, [self = shared_from_this(),
                                    attempt = login_->attempts](Result<Descriptor> result) {
        if (self->phase_ == Phase::waiting && self->login_->attempts == attempt) {
            self->on_connection(std::move(result));
        }
    });
}

void ClientSession::on_connection(Result<Descriptor> connected) {
    if (!connected) {
        ++port_.counters().connect_failures;
        return retry(connected.error().message);
    }
    server_socket_ = *std::move(connected);
    send_greeting();
    port_.relay().poller().hand_over(server_socket_.number(), weak_from_this());
}

void ClientSession::retry(const std::string& why) {
    ++port_.counters().retries;
    const std::string member = server_ ? shown_word(server_->member) : "a member";
    drop_server();
    if (steady_clock::now() >= login_->deadline && !port_.route().is_held()) {
        return refuse("no_answer", "no connection to " + member + ": " + why);
    }
    phase_ = Phase::waiting;
    const auto delay =
        std::exchange(login_->retry_delay,
                      std::clamp(2 * login_->retry_delay, k_min_retry_delay, k_max_retry_delay));
    if (delay == milliseconds(0)) {
        return enqueue_login();
    }
    login_->timer.start(login_->retry_delay, [this] { enqueue_login(); });
}

void ClientSession::drop_server() {
    server_socket_.close();
    server_ = nullptr;
    release_slot();
}

/// Returns false if the login has no slot, and must wait for one.
bool ClientSession::take_free_slot() {
    if (!has_slot_ && port_.logins().has_free_slot()) {
        port_.logins().begin();
        has_slot_ = true;
    }
    return has_slot_;
}

void ClientSession::release_slot() {
    if (pair_) {
        pair_->set_tap(nullptr);
    }
    watch_ = nullptr;
    if (std::exchange(has_slot_, false)) {
        port_.logins().end();
    }
}

}  // namespace patroni::router
