#include "patroni-router/encryption_probe.hpp"

#include "daemon_support/listener.hpp"
#include "transport/loop_timer.hpp"

#include <cstddef>
#include <list>
#include <sys/socket.h>
#include <utility>
#include <vector>

namespace patroni::router {
namespace {

constexpr std::chrono::seconds k_probe_limit{2};
/// PostgreSQL logs each handshake that does not follow. A refusal is never remembered, because a
/// client would then miss encryption that was just turned on.
constexpr std::chrono::minutes k_accepted_time{1};

}  // namespace

/// Only `rounds_` owns a round, so the probe exists as long as the round does.
struct EncryptionProbe::Round {
    Round(boost::asio::io_context& context, std::string packet)
        : request(std::move(packet)), timer(context) {}

    std::string request;
    transport::LoopTimer timer;
    std::list<daemon_support::Socket> sockets;
    std::size_t missing_responses = 0;
    std::vector<Callback<void(bool)>> waiting;
};

bool EncryptionProbe::may_be_refused(const std::string& request) const {
    if (route_.state().kind != PortState::Kind::open) {
        return false;
    }
    const auto accepted = accepted_until_.find(request);
    return accepted == accepted_until_.end() || accepted->second < std::chrono::steady_clock::now();
}

void EncryptionProbe::ask(const std::string& request, Callback<void(bool)> done) {
    std::shared_ptr<Round>& round = rounds_[request];
    if (!round) {
        round = std::make_shared<Round>(context_, request);
        start(round);
    }
    round->waiting.push_back(std::move(done));
}

void EncryptionProbe::start(const std::shared_ptr<Round>& round) {
    round->timer.start(k_probe_limit, [this, late = round.get()] { finish(*late, false); });
    round->missing_responses = route_.state().servers.size();
    for (const Server& server : route_.state().servers) {
        servers_.connect(server,
                         [this, weak = std::weak_ptr(round)](Result<Descriptor> connection) {
                             const auto current = weak.lock();
                             if (current && connection) {
                                 send(current, *std::move(connection));
                             } else if (current) {
                                 finish(*current, false);
                             }
                         });
    }
}

void EncryptionProbe::send(const std::shared_ptr<Round>& round, Descriptor connection) {
    const int number = connection.number();
    ::send(number, round->request.data(), round->request.size(), MSG_NOSIGNAL);
    round->sockets.push_back(daemon_support::socket_of(context_, std::move(connection)));
    round->sockets.back().async_wait(daemon_support::Socket::wait_read,
                                     [this, weak = std::weak_ptr(round), number](const auto&) {
                                         if (const auto current = weak.lock()) {
                                             on_response(*current, number);
                                         }
                                     });
}

void EncryptionProbe::on_response(Round& round, int socket) {
    char response = 0;
    ::recv(socket, &response, 1, MSG_DONTWAIT);
    if (response == 'S' || response == 'G') {
        accepted_until_[round.request] = std::chrono::steady_clock::now() + k_accepted_time;
    }
    if (response != 'N') {
        finish(round, false);
    } else if (--round.missing_responses == 0) {
        finish(round, true);
    }
}

void EncryptionProbe::finish(Round& round, bool is_refused) {
    const auto finished = rounds_.extract(round.request);
    for (auto& done : round.waiting) {
        done(is_refused);
    }
}

}  // namespace patroni::router
