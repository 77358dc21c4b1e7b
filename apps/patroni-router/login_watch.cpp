#include "patroni-router/login_watch.hpp"

#include <algorithm>
#include <utility>

namespace patroni::router {

LoginWatch::LoginWatch(boost::asio::io_context& context, std::string_view greeting,
                       Callback<void(End)> on_end)
    : reader_(greeting), timer_(context), on_end_(std::move(on_end)) {
    start_timer();
}

void LoginWatch::on_client_data(std::string_view bytes) {
    reader_.on_client_data(bytes);
    on_progress();
}

void LoginWatch::on_server_data(std::string_view bytes) {
    reader_.on_server_data(bytes);
    on_progress();
}

void LoginWatch::on_progress() {
    if (reader_.state() == LoginReader::State::ended) {
        return end(End::finished);
    }
    start_timer();
}

/// A piece of a message does not extend the client's time.
void LoginWatch::start_timer() {
    if (reader_.state() != LoginReader::State::waits_for_client) {
        client_deadline_.reset();
    } else if (!client_deadline_) {
        client_deadline_ = std::chrono::steady_clock::now() + k_client_turn_limit;
    }
    timer_.start(std::min(deadline_, client_deadline_.value_or(deadline_)),
                 [this] { end(End::too_slow); });
}

void LoginWatch::end(End end) {
    std::exchange(on_end_, nullptr)(end);
}

}  // namespace patroni::router
