#include "dcs/zookeeper/session_machine.hpp"

#include "transport/network_error.hpp"

#include <algorithm>
#include <utility>

namespace patroni::dcs::zookeeper {
namespace {

using Milliseconds = std::chrono::milliseconds;

/// The budget counts the names of nodes as entries.
std::size_t names_in(const Reply& reply) {
    std::size_t names = reply.children.size();
    for (const Reply& part : reply.parts) {
        names += part.children.size();
    }
    return names;
}

/// For all responses of a dialogue together.
constexpr transport::Budget::Limits k_limits{.bytes = std::size_t{128} * 1024 * 1024};

std::string in_ms(Time::duration time) {
    return std::to_string(std::chrono::round<Milliseconds>(time).count()) + " ms";
}

}  // namespace

SessionMachine::SessionMachine(SessionSetup setup) : setup_(std::move(setup)) {}

std::uint64_t SessionMachine::run(std::shared_ptr<Dialogue> dialogue, Time deadline, Time now) {
    const std::uint64_t id = next_id_++;
    Task task{.id = id,
              .dialogue = std::move(dialogue),
              .budget = transport::Budget(deadline, k_limits),
              .turns_left = setup_.endpoints.size()};
    task.on_kept_link = is_ready();
    share_time(task, now);
    tasks_.push_back(std::move(task));
    // A new operation does not wait for the retry delay of a watch.
    retry_at_ = now;
    advance(now);
    return id;
}

// Each remaining server gets an equal share of the time. An existing connection has its own share,
// because its server may be tried again.
void SessionMachine::share_time(Task& task, Time now) const {
    const auto turns = static_cast<Time::rep>(task.turns_left + (task.on_kept_link ? 1 : 0));
    task.turn_end = now + (task.budget.deadline() - now) / std::max<Time::rep>(1, turns);
}

void SessionMachine::cancel(std::uint64_t id, Time now) {
    const auto task =
        std::find_if(tasks_.begin(), tasks_.end(), [&](const Task& t) { return t.id == id; });
    if (task == tasks_.end()) {
        return;
    }
    finish(task, Error{.kind = ErrorKind::cancelled,
                       .message = "cancelled",
                       .delivery =
                           task->sending != 0 ? Delivery::may_have_been_sent : Delivery::not_sent});
    advance(now);
}

void SessionMachine::keep(bool wanted, Time now) {
    is_kept_ = wanted;
    advance(now);
}

void SessionMachine::choose_random_endpoint() {
    if (link_ == Link::none && setup_.random) {
        endpoint_ = setup_.random() % setup_.endpoints.size();
    }
}

void SessionMachine::set_logins(std::vector<AuthPacket> logins, Time now) {
    setup_.logins = std::move(logins);
    if (connection_) {
        connection_->set_logins(setup_.logins, now);
    }
    advance(now);
}

// The output must be complete, because Session may drop the connection after this call.
void SessionMachine::close(Time now) {
    if (is_ready()) {
        connection_->send_close(now);
        orders_.output += connection_->take_output();
    }
    if (link_ != Link::none) {
        orders_.close = true;
    }
    link_ = Link::none;
    connection_.reset();
}

std::size_t SessionMachine::set_endpoints(std::vector<std::string> endpoints, Time now) {
    if (endpoints != setup_.endpoints) {
        setup_.endpoints = std::move(endpoints);
        endpoint_ = 0;
        failed_servers_.clear();
        for (Task& task : tasks_) {
            task.turns_left = setup_.endpoints.size();
            share_time(task, now);
        }
    }
    return endpoint_;
}

void SessionMachine::on_opened(Time now) {
    link_ = Link::open;
    opened_at_ = now;
    was_ready_ = false;
    previous_session_ = session_.id;
    connection_.emplace(session_, setup_.timeout, setup_.logins, now);
    advance(now);
}

void SessionMachine::on_received(std::string_view bytes, Time now) {
    if (connection_) {
        connection_->on_received(bytes, now);
    }
    advance(now);
    // A server that sends continuously leaves no time for the timer.
    if (next_tick() <= now) {
        tick(now);
    }
}

void SessionMachine::on_ended(Error error, Time now) {
    if (connection_) {
        // ZooKeeper closes the connection without a reason when it refuses a session.
        if (connection_->state() == Connection::State::connecting) {
            error.message +=
                " before it opened a session: it has no quorum, is behind what was read before, or "
                "has too many clients";
            error.step = ErrorStep::session;
            error.delivery = Delivery::not_sent;
        }
        connection_->end(error);
    }
    on_link_failed(std::move(error), now);
    advance(now);
}

void SessionMachine::tick(Time now) {
    if (connection_) {
        connection_->tick(now);
    }
    check_times(now);
    advance(now);
}

/// Every function that reports an event ends with this one.
void SessionMachine::advance(Time now) {
    if (connection_) {
        check_connection(now);
    }
    continue_tasks(now);
    start_tasks(now);
    if (connection_) {
        orders_.output += connection_->take_output();
    }
    if (is_wanted()) {
        idle_since_ = now;
        if (link_ == Link::none && now >= retry_at_) {
            open_next(now);
        }
    } else if (link_ == Link::opening || (is_ready() && now - idle_since_ >= setup_.idle_limit)) {
        close(now);
    }
}

void SessionMachine::check_connection(Time now) {
    if (is_ready()) {
        failed_servers_.clear();
        refused_since_.reset();
    }
    if (is_ready() && !was_ready_) {
        was_ready_ = true;
        ready_at_ = now;
        idle_since_ = now;
        // A server that opens a session has a quorum, so a slow one is better than the next one.
        for (Task& task : tasks_) {
            task.turn_end = std::max(task.turn_end, now + (task.budget.deadline() - now) * 3 / 4);
        }
        notices_.push_back(Ready{endpoint_, previous_session_ == session_.id});
    }
    for (NodeEvent& event : connection_->take_events()) {
        if (event.path.starts_with(setup_.chroot)) {
            event.path.erase(0, setup_.chroot.size());
            notices_.push_back(std::move(event));
        }
    }
    // A server before 3.6 closes the connection after an unknown request. It is tried again without
    // such requests.
    if (std::exchange(is_unsupported_, false)) {
        const bool was_known = std::exchange(setup_.one_by_one, true);
        disconnect(protocol_error("the server does not support a request"), now, !was_known);
    } else if (connection_->state() == Connection::State::ended) {
        disconnect(connection_->failure(), now,
                   connection_->is_expired() && previous_session_ != 0);
    }
}

void SessionMachine::open_next(Time now) {
    link_ = Link::opening;
    orders_.open = endpoint_;
    for (Task& task : tasks_) {
        share_time(task, now);
    }
}

void SessionMachine::start_tasks(Time now) {
    for (auto next = tasks_.begin(); next != tasks_.end() && is_ready();) {
        const auto task = next++;
        if (task->sending == 0) {
            send(*task, task->dialogue->start(setup_.one_by_one), now);
        }
    }
}

void SessionMachine::send(Task& task, std::vector<Request> requests, Time now) {
    task.sending = next_id_++;
    task.replies.clear();
    task.expected = requests.size();
    for (Request& request : requests) {
        add_chroot(request);
        orders_.steps.push_back(describe(request));
        connection_->send(
            std::move(request),
            [this, id = task.id, sending = task.sending](Result<Reply> reply) {
                on_reply(id, sending, std::move(reply));
            },
            now);
    }
}

void SessionMachine::add_chroot(Request& request) const {
    if (!setup_.chroot.empty()) {
        request.path = request.path == "/" ? setup_.chroot : setup_.chroot + request.path;
    }
    for (Request& part : request.parts) {
        add_chroot(part);
    }
}

/// The connection must not change within this callback, so continue_tasks() handles the reply.
void SessionMachine::on_reply(std::uint64_t id, std::uint64_t sending, Result<Reply> reply) {
    if (!reply) {
        return;
    }
    if (reply->error == k_unimplemented) {
        is_unsupported_ = true;
        return;
    }
    for (Task& task : tasks_) {
        if (task.id == id && task.sending == sending) {
            task.budget.add_entries(names_in(*reply));
            if (task.budget.add_bytes(reply->bytes)) {
                task.replies.push_back(*std::move(reply));
            }
            return;
        }
    }
}

void SessionMachine::continue_tasks(Time now) {
    for (auto next = tasks_.begin(); next != tasks_.end();) {
        const auto task = next++;
        // Only the size is checked here, and not the time.
        if (auto refusal = task->budget.refusal(Time::min())) {
            refusal->endpoint = setup_.endpoints[endpoint_];
            refusal->delivery =
                task->dialogue->is_writing() ? Delivery::may_have_been_sent : Delivery::answered;
            finish(task, *std::move(refusal));
            continue;
        }
        while (task->sending != 0 && task->replies.size() == task->expected) {
            auto requests = task->dialogue->resume(std::exchange(task->replies, {}));
            if (requests.empty()) {
                finish(task, {});
                break;
            }
            if (!is_ready()) {
                task->sending = 0;
                break;
            }
            send(*task, std::move(requests), now);
        }
    }
}

void SessionMachine::check_times(Time now) {
    if (link_ == Link::open && !was_ready_ && now - opened_at_ >= setup_.handshake_limit) {
        disconnect(Error{.kind = ErrorKind::timeout,
                         .message = "no session in " + in_ms(now - opened_at_),
                         .step = ErrorStep::session},
                   now, false);
    }
    // All dialogues share the connection, so it is closed for all.
    const bool is_turn_over =
        link_ != Link::none && std::any_of(tasks_.begin(), tasks_.end(), [&](const Task& task) {
            return now >= task.turn_end || now >= task.budget.deadline();
        });
    if (is_turn_over) {
        disconnect(Error{.kind = ErrorKind::timeout,
                         .message = is_ready()            ? "no response in time"
                                    : link_ == Link::open ? "no session in time"
                                                          : "no connection in time",
                         .step = !is_ready() && link_ == Link::open ? ErrorStep::session
                                                                    : ErrorStep::unknown},
                   now, false);
    }
    for (auto next = tasks_.begin(); next != tasks_.end();) {
        const auto task = next++;
        if (now >= task->budget.deadline()) {
            Error error{.kind = ErrorKind::timeout,
                        .message = "no response in time",
                        .endpoint = setup_.endpoints[endpoint_]};
            task->refusals.push_back({std::move(error), true});
            finish(task, conclude(std::move(task->refusals)).error);
        }
    }
}

/// With `stay`, the next connection is to the same server, which did nothing wrong.
void SessionMachine::disconnect(Error error, Time now, bool stay) {
    orders_.close = true;
    if (connection_) {
        connection_->end(error);
    }
    if (stay) {
        link_ = Link::none;
        connection_.reset();
        for (Task& task : tasks_) {
            task.sending = 0;
        }
        return;
    }
    on_link_failed(std::move(error), now);
}

void SessionMachine::on_link_failed(Error error, Time now) {
    const bool was_ready = was_ready_ && connection_.has_value();
    // A server may end each session immediately, because it refuses the login or crashes. So only a
    // connection that lasted allows a retry without delay.
    const bool has_lasted = was_ready && now - ready_at_ >= setup_.max_retry_delay;
    link_ = Link::none;
    connection_.reset();
    was_ready_ = false;
    transport::locate(error, setup_.endpoints[endpoint_]);
    failed_servers_[endpoint_] = failure_of(error);
    endpoint_ = (endpoint_ + 1) % setup_.endpoints.size();
    failures_ = has_lasted ? 0 : failures_ + 1;
    // The callbacks of the tasks may start new ones.
    notices_.push_back(Lost{error});
    for (auto next = tasks_.begin(); next != tasks_.end();) {
        const auto task = next++;
        if (auto last = task_error(*task, error, was_ready, now)) {
            finish(task, *std::move(last));
        }
    }
    const bool is_round_over = !has_lasted && failures_ % setup_.endpoints.size() == 0;
    // The random part spreads the reconnects of many clients.
    if (is_round_over) {
        forget_history_if_refused(now);
        const auto rounds = std::min<std::size_t>(failures_ / setup_.endpoints.size() - 1, 10);
        const auto pause = std::min(setup_.min_retry_delay * (1 << rounds), setup_.max_retry_delay);
        const auto part = setup_.random ? setup_.random() % 1000 : 500;
        retry_at_ = now + pause / 2 + pause * static_cast<std::int64_t>(part) / 2000;
    }
}

SessionMachine::ServerFailure SessionMachine::failure_of(const Error& error) {
    if (error.kind == ErrorKind::timeout || error.kind == ErrorKind::unreachable) {
        return ServerFailure::silent;
    }
    return error.step == ErrorStep::session ? ServerFailure::refuses_session : ServerFailure::other;
}

/// A rebuilt ensemble has a lower zxid, and refuses this client indefinitely. So the client starts
/// over like a new one, once it has been refused for the session timeout. That gives a server with
/// the newer data time to join its quorum. A silent server may have that data too, so those that
/// refuse must be more.
void SessionMachine::forget_history_if_refused(Time now) {
    const auto count = [this](ServerFailure failure) {
        return std::ranges::count_if(failed_servers_,
                                     [&](const auto& server) { return server.second == failure; });
    };
    if (count(ServerFailure::refuses_session) <= count(ServerFailure::silent)) {
        refused_since_.reset();
    } else if (!refused_since_) {
        refused_since_ = now;
    } else if (now - *refused_since_ >= setup_.timeout) {
        session_ = {};
    }
}

/// The error that a task ends with after a failed connection; nullopt if it starts again at the
/// next server.
std::optional<Error> SessionMachine::task_error(Task& task, const Error& error, bool was_ready,
                                                Time now) const {
    const bool was_under_way = std::exchange(task.sending, 0) != 0;
    const bool was_writing = was_under_way && task.dialogue->is_writing();
    if (!was_writing) {
        // The connection may have been dead when this task started, so this is no attempt.
        if (was_ready && std::exchange(task.on_kept_link, false)) {
            return std::nullopt;
        }
        if (--task.turns_left != 0) {
            task.refusals.push_back({error, true});
            share_time(task, now);
            return std::nullopt;
        }
    }
    Error last = error;
    if (!was_under_way) {
        last.delivery = Delivery::not_sent;
    } else if (was_writing || error.delivery != Delivery::answered) {
        // An incomplete response counts as none.
        last.delivery = Delivery::may_have_been_sent;
    }
    task.refusals.push_back({std::move(last), true});
    return conclude(std::move(task.refusals)).error;
}

void SessionMachine::finish(Tasks::iterator task, Result<void> result) {
    notices_.push_back(Finished{task->id, std::move(result)});
    tasks_.erase(task);
}

Time SessionMachine::next_tick() const {
    Time next = connection_ ? connection_->next_tick() : Time::max();
    if (link_ == Link::open && !was_ready_) {
        next = std::min(next, opened_at_ + setup_.handshake_limit);
    }
    if (link_ == Link::none && is_wanted()) {
        next = std::min(next, retry_at_);
    }
    if (is_ready() && !is_wanted()) {
        next = std::min(next, idle_since_ + setup_.idle_limit);
    }
    for (const Task& task : tasks_) {
        next =
            std::min(next, link_ == Link::none ? task.budget.deadline()
                                               : std::min(task.turn_end, task.budget.deadline()));
    }
    return next;
}

}  // namespace patroni::dcs::zookeeper
