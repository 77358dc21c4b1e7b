#include "patroni-router/login_queue.hpp"

#include "patroni-router/client_session.hpp"

namespace patroni::router {

bool LoginQueue::enqueue(const std::shared_ptr<ClientSession>& session) {
    // While there is a server, the queue moves, and the limit of sessions bounds it.
    const bool is_open = route_.state().kind == PortState::Kind::open;
    const std::size_t limit = is_open ? setup_.limits.sessions : setup_.limits.waiting;
    if (queue_.size() >= limit) {
        std::erase_if(queue_, [](const auto& waiting) { return waiting.expired(); });
    }
    if (queue_.size() >= limit) {
        return false;
    }
    queue_.push_back(session);
    start_next();
    return true;
}

void LoginQueue::end() {
    --active_;
    start_next();
}

void LoginQueue::start_next() {
    while (!route_.is_held() && active_ < setup_.limits.connects && !queue_.empty()) {
        const auto session = queue_.front().lock();
        queue_.pop_front();
        if (session && session->start_login()) {
            begin();
        }
    }
}

}  // namespace patroni::router
