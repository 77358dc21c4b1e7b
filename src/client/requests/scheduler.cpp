#include "requests/scheduler.hpp"

#include "base/earlier.hpp"
#include "base/random_engine.hpp"

#include <algorithm>

namespace patroni::requests {
namespace {

/// The HttpClient has 256 connections. A request must not spend its time limit waiting for one.
constexpr std::size_t k_max_open_requests = 240;
constexpr std::size_t k_max_open_in_background = 128;
/// Limits the repeated requests for clusters without sessions to 100 a second.
constexpr Duration k_background_spacing{10};

/// The pause is this multiple of the time that a response has probably waited in a queue. With 500
/// clients, a member that serves 150 requests a second then needs about 0.4 s for each.
constexpr int k_pause_factor = 10;
constexpr Duration k_unqueued_response{100};
constexpr Duration k_min_pause{50};
constexpr Duration k_max_pause_for_leader{4000};
constexpr Duration k_max_pause{10'000};

constexpr std::chrono::minutes k_idle_server_lifetime{1};

Duration scaled(Duration time, double factor) {
    return std::chrono::round<Duration>(time * factor);
}

bool is_for_rest_api(Query query) {
    return query == Query::status || query == Query::overview || query == Query::config;
}

}  // namespace

Scheduler::Server::Server() : phase(random_fraction()) {}

void Scheduler::set_demand(OwnerId id, Demand demand, Time now) {
    Owner& owner = owners_[id];
    withdraw(id, owner);
    owner.demand = std::move(demand);
    owner.budget.set(owner.demand.is_urgent, owner.demand.members, now);
    for (const Need& need : owner.demand.needs) {
        servers_[need.server].owners.insert(id);
    }
    enqueue(id);
    forget_idle_servers(now);
}

void Scheduler::remove(OwnerId id) {
    if (auto removed = owners_.extract(id)) {
        withdraw(id, removed.mapped());
    }
}

std::vector<Request> Scheduler::take_due(Time now) {
    std::vector<Request> requests;
    while (next_foreground().value_or(Time::max()) <= now) {
        requests.push_back(start_next(foreground_.begin()->second, now));
    }
    while (next_background().value_or(Time::max()) <= now) {
        requests.push_back(start_next(background_.begin()->second, now));
        if (!servers_.at(requests.back().need.server).last.empty()) {
            background_from_ = now + k_background_spacing;
        }
    }
    return requests;
}

std::set<OwnerId> Scheduler::on_result(const Request& request, Reach reach, Time now) {
    --open_requests_;
    Server& server = servers_.at(request.need.server);
    server.is_busy = false;
    server.phase = random_fraction();
    server.ended_at = now;
    server.last[request.need.query] = {request.sent_at, now};
    server.pause /= 2;
    if (reach == Reach::reached) {
        const auto queued =
            std::chrono::ceil<Duration>(now - request.sent_at) - k_unqueued_response;
        server.pause = std::clamp(k_pause_factor * queued, server.pause, k_max_pause);
    }
    std::set<OwnerId> affected = server.owners;
    if (const auto owner = owners_.find(request.owner); owner != owners_.end()) {
        affected.insert(request.owner);
        if (reach == Reach::reached && is_for_rest_api(request.need.query)) {
            owner->second.budget.spend(1, now);
            owner->second.budget.limit_debt();
        }
    }
    for (const OwnerId id : affected) {
        enqueue(id);
    }
    return affected;
}

std::optional<Time> Scheduler::next_wake_up() const {
    return earlier(earlier(next_foreground(), next_background()), next_call());
}

bool Scheduler::add_call(CallId id, const Origin& server, Time latest, Time now) {
    if (now < latest && !has_room_for_call(server)) {
        waiting_calls_.push_back({id, server, latest});
        return false;
    }
    open_calls_.insert(server);
    return true;
}

void Scheduler::hurry_call(CallId id) {
    const auto call = std::ranges::find(waiting_calls_, id, &WaitingCall::id);
    if (call != waiting_calls_.end()) {
        call->latest = Time();
    }
}

std::vector<CallId> Scheduler::take_due_calls(Time now) {
    std::vector<CallId> due;
    for (auto call = waiting_calls_.begin(); call != waiting_calls_.end();) {
        if (now < call->latest && !has_room_for_call(call->server)) {
            ++call;
            continue;
        }
        due.push_back(call->id);
        open_calls_.insert(call->server);
        call = waiting_calls_.erase(call);
    }
    return due;
}

void Scheduler::on_call_result(const Origin& server) {
    open_calls_.erase(open_calls_.find(server));
}

/// Beside a Monitor's needs, a status of many members must not take all connections.
bool Scheduler::has_room_for_call(const Origin& server) const {
    if (!owners_.empty() && open_calls_.size() >= k_max_open_in_background) {
        return false;
    }
    const auto needed = servers_.find(server);
    const bool has_open_need = needed != servers_.end() && needed->second.is_busy;
    return !has_open_need && !open_calls_.contains(server);
}

std::optional<Time> Scheduler::next_call() const {
    std::optional<Time> next;
    for (const WaitingCall& call : waiting_calls_) {
        if (has_room_for_call(call.server)) {
            return Time();
        }
        next = earlier(next, std::optional(call.latest));
    }
    return next;
}

/// nullopt: the need is met, or its server is busy.
std::optional<Time> Scheduler::due_at(const Need& need) const {
    const Server& server = servers_.at(need.server);
    if (server.is_busy) {
        return std::nullopt;
    }
    Time due = need.since + scaled(need.spread, server.phase);
    if (const auto last = server.last.find(need.query);
        last != server.last.end() && last->second.sent_at >= need.since) {
        if (!need.interval) {
            return std::nullopt;
        }
        due = last->second.ended_at + scaled(*need.interval, 0.8 + 0.4 * server.phase);
    }
    if (need.pace == Pace::punctual) {
        return due;
    }
    const Duration limit = need.pace == Pace::leader ? k_max_pause_for_leader : k_max_pause;
    const Duration pause = scaled(std::clamp(server.pause, k_min_pause, limit), 0.5 + server.phase);
    return std::max(due, server.ended_at + pause);
}

/// When the budget is used up, the need that has waited longest comes first.
void Scheduler::enqueue(OwnerId id) {
    Owner& owner = owners_.at(id);
    if (owner.due) {
        queue_of(owner).erase({*owner.due, id});
    }
    std::optional<std::pair<Time, Time>> first;  // When it is allowed, and when it was due.
    for (std::size_t index = 0; index < owner.demand.needs.size(); ++index) {
        const Need& need = owner.demand.needs[index];
        const auto due = due_at(need);
        if (!due) {
            continue;
        }
        std::pair times(*due, *due);
        if (need.pace != Pace::punctual) {
            times.first = std::max(*due, owner.budget.ready_at());
        }
        if (!first || times < *first) {
            first = times;
            owner.next = index;
        }
    }
    owner.due.reset();
    if (first) {
        owner.due = first->first;
        queue_of(owner).emplace(*owner.due, id);
    }
}

void Scheduler::withdraw(OwnerId id, Owner& owner) {
    if (const auto due = std::exchange(owner.due, std::nullopt)) {
        queue_of(owner).erase({*due, id});
    }
    for (const Need& need : owner.demand.needs) {
        servers_.at(need.server).owners.erase(id);
    }
}

Scheduler::Queue& Scheduler::queue_of(const Owner& owner) {
    return owner.demand.is_background ? background_ : foreground_;
}

std::optional<Time> Scheduler::next_foreground() const {
    if (foreground_.empty() || open_requests_ >= k_max_open_requests) {
        return std::nullopt;
    }
    return foreground_.begin()->first;
}

std::optional<Time> Scheduler::next_background() const {
    if (background_.empty() || open_requests_ >= k_max_open_in_background) {
        return std::nullopt;
    }
    return std::max(background_.begin()->first, background_from_);
}

Request Scheduler::start_next(OwnerId id, Time now) {
    const Owner& owner = owners_.at(id);
    Request request{id, owner.demand.needs[owner.next], now, owner.demand.is_background};
    Server& server = servers_.at(request.need.server);
    server.is_busy = true;
    ++open_requests_;
    for (const OwnerId other : server.owners) {
        enqueue(other);
    }
    return request;
}

void Scheduler::forget_idle_servers(Time now) {
    if (now - cleaned_at_ < k_idle_server_lifetime) {
        return;
    }
    cleaned_at_ = now;
    std::erase_if(servers_, [now](const auto& entry) {
        const Server& server = entry.second;
        return server.owners.empty() && !server.is_busy &&
               now - server.ended_at >= k_idle_server_lifetime;
    });
}

}  // namespace patroni::requests
