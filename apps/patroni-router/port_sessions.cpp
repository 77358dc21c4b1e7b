#include "patroni-router/port_sessions.hpp"

#include "base/text.hpp"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <utility>

namespace patroni::router {
namespace {

constexpr std::chrono::minutes k_promoted_limit{1};
/// A paused pooler no longer uses its sessions after this time.
constexpr std::chrono::milliseconds k_drain_delay{200};
constexpr std::chrono::milliseconds k_drain_interval{2};

}  // namespace

PortSessions::PortSessions(boost::asio::io_context& context, const PortSetup& setup,
                           const PortRoute& route, PortCounters& counters, const Log& log)
    : context_(context),
      setup_(setup),
      route_(route),
      counters_(counters),
      log_(log),
      drain_timer_(context) {}

PortSessions::~PortSessions() {
    for (const auto& session : Sessions(sessions_)) {
        session->close();
    }
}

void PortSessions::restart_logins() {
    for (const auto& session : Sessions(sessions_)) {
        session->restart_login();
    }
}

std::size_t PortSessions::terminate_if(const std::function<bool(ClientSession&)>& is_stale,
                                       const std::string& kind, const std::string& reason) {
    std::vector<std::shared_ptr<ClientSession>> stale;
    std::ranges::copy_if(sessions_, std::back_inserter(stale), [&](const auto& session) {
        return session->server() && is_stale(*session);
    });
    std::map<std::string, std::size_t> count_by_member;
    for (const auto& session : stale) {
        const std::string member = session->server()->member;
        if (session->terminate()) {
            ++count_by_member[member];
        }
    }
    std::size_t total = 0;
    for (const auto& [member, count] : count_by_member) {
        total += count;
        log_(setup_.settings.name + ": terminated " + counted(count, "session") + " on " +
             shown_word(member) + ": " + reason);
    }
    counters_.terminated[kind] += total;
    return total;
}

std::size_t PortSessions::terminate_on(std::string_view member, const std::string& kind,
                                       const std::string& reason) {
    return terminate_if(
        [member](const ClientSession& session) { return session.server()->member == member; }, kind,
        reason);
}

void PortSessions::on_draining(const std::string& member) {
    std::ranges::copy_if(sessions_, std::back_inserter(draining_), [&](const auto& session) {
        return session->server() && session->server()->member == member;
    });
    drain_timer_.start(k_drain_delay, [this] { terminate_idle(); });
}

void PortSessions::terminate_idle() {
    const auto newest = route_.topology();
    std::erase_if(draining_, [&](const auto& entry) {
        const auto session = entry.lock();
        const auto server = session ? session->server() : nullptr;
        const auto* member = newest && server ? newest->find(server->member) : nullptr;
        if (member == nullptr || member->draining.empty()) {
            return true;
        }
        const bool is_terminated = session->terminate_if_idle(member->draining);
        counters_.terminated["announced"] += is_terminated ? 1 : 0;
        return is_terminated;
    });
    if (!draining_.empty()) {
        drain_timer_.start(k_drain_interval, [this] { terminate_idle(); });
    }
}

void PortSessions::on_promoted(const std::string& member) {
    if (!setup_.settings.cut_promoted) {
        return;
    }
    promotion_timers_.erase(member);
    promotion_timers_.try_emplace(member, context_)
        .first->second.start(k_promoted_limit, [this, member,
                                                promoted_at = std::chrono::steady_clock::now()] {
            // Later sessions are there because of `fallback: primary`.
            terminate_if(
                [&](const ClientSession& session) {
                    return session.server()->member == member && session.began_at() < promoted_at;
                },
                "promoted", "the replica was promoted a minute ago");
        });
}

}  // namespace patroni::router
