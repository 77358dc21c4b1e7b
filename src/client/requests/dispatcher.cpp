#include "requests/dispatcher.hpp"

#include "base/clock.hpp"
#include "base/proxy.hpp"
#include "discovery/discover.hpp"
#include "requests/port_connection.hpp"
#include "requests/port_probe.hpp"
#include "rest/member_api.hpp"
#include "rest/member_caller.hpp"

#include <utility>

namespace patroni::requests {
namespace {

using Reach = Scheduler::Reach;
using observe::LifeSign;

/// Limits the descriptors for leaders without sessions. A source can have thousands.
constexpr std::size_t k_max_spent_in_background = 16;

template <class Data>
Reach reach_of(const Result<Data>& result) {
    const bool is_reached = result || result.error().delivery != Delivery::not_sent ||
                            result.error().step == ErrorStep::tls;
    return is_reached ? Reach::reached : Reach::not_reached;
}

Time halfway_to(Time deadline) {
    const Time now = steady_now();
    return now + (deadline - now) / 2;
}

template <class Read>
Operation start_read(transport::HttpClient& http, const rest::MemberAccess& access,
                     Callback<void(Result<typename Read::Data>)> done) {
    return rest::MemberCaller(http, access)
        .start(Read{}, access.deadlines.total,
               [done = std::move(done)](Result<Reply<typename Read::Data>> reply) mutable {
                   if (!reply) {
                       return done(std::move(reply).error());
                   }
                   done(std::move(reply->data));
               });
}

}  // namespace

/// A call that had to wait for its turn.
struct Dispatcher::LateCall {
    Operation request;  ///< Empty while it waits.
    bool is_cancelled = false;
};

Dispatcher::Dispatcher(transport::HttpClient& http, dcs::Backend* store,
                       std::shared_ptr<const TlsSettings> member_tls)
    : http_(http), store_(store), member_tls_(std::move(member_tls)), timer_(http.context()) {}

// Calls

template <class Outcome, class Start>
Operation Dispatcher::call(const Origin& server, Time latest, Start start,
                           Callback<void(Outcome)> done) {
    const CallId id = ++last_call_;
    done = ending_call(server, std::move(done));
    if (scheduler_.add_call(id, server, latest, steady_now())) {
        return start(std::move(done));
    }
    const auto late = std::make_shared<LateCall>();
    waiting_calls_[id] = [late, start = std::move(start), done = std::move(done)]() mutable {
        late->request = start(std::move(done));
        if (late->is_cancelled) {  // So its caller gets the usual error.
            late->request.cancel();
        }
    };
    set_timer();
    return Operation(while_running([this, id, late] {
        late->is_cancelled = true;
        late->request.cancel();
        scheduler_.hurry_call(id);
        set_timer();
    }));
}

template <class Outcome>
Callback<void(Outcome)> Dispatcher::ending_call(const Origin& server,
                                                Callback<void(Outcome)> done) {
    return [weak = weak_from_this(), server, done = std::move(done)](Outcome outcome) mutable {
        if (const auto self = weak.lock()) {
            self->scheduler_.on_call_result(server);
            self->set_timer();
        }
        done(std::move(outcome));
    };
}

Operation Dispatcher::observe(const std::optional<Origin>& api,
                              const std::optional<HostPort>& postgres, rest::MemberAccess access,
                              PortChecks checks, OnObservation done) {
    if (!api) {  // Only its port is checked.
        return observe_member(http_, api, postgres, std::move(access), checks, std::move(done));
    }
    const Time latest = halfway_to(access.deadlines.total);
    auto start = [this, api, postgres, access = std::move(access), checks](auto on_end) mutable {
        return start_observing(http_, api, postgres, std::move(access), checks, std::move(on_end));
    };
    return call(*api, latest, std::move(start), std::move(done));
}

void Dispatcher::observe_by_address(const std::optional<HostPort>& postgres,
                                    rest::MemberAccess access, OnObservation done) {
    if (!by_address_) {
        by_address_ = http_.another();
    }
    const Origin api = access.origin;
    auto start = [this, api, postgres, access = std::move(access)](auto on_end) mutable {
        return start_observing(
            *by_address_, api, postgres, std::move(access),
            {.for_hang = true, .after_failure = false, .hang_time = k_hang_check_timeout},
            std::move(on_end));
    };
    call(api, steady_now(), std::move(start), std::move(done));
}

Operation Dispatcher::start_observing(transport::HttpClient& http, const std::optional<Origin>& api,
                                      const std::optional<HostPort>& postgres,
                                      rest::MemberAccess access, PortChecks checks,
                                      OnObservation done) {
    checks.for_hang = checks.for_hang && !unchecked_.contains(api);
    return observe_member(http, api, postgres, std::move(access), checks,
                          [weak = weak_from_this(), api,
                           done = std::move(done)](observe::Observation&& seen) mutable {
                              if (const auto self = weak.lock()) {
                                  self->unchecked_.note(api, seen.answer);
                              }
                              done(std::move(seen));
                          });
}

Operation Dispatcher::get_status(rest::MemberAccess access,
                                 Callback<void(Result<MemberStatus>)> done) {
    access.is_polling = true;
    auto start = [this, access](auto on_end) {
        return rest::get_status(http_, access, std::move(on_end));
    };
    return call(access.origin, halfway_to(access.deadlines.total), std::move(start),
                std::move(done));
}

Operation Dispatcher::get_cluster(rest::MemberAccess access,
                                  Callback<void(Result<rest::ClusterResponse>)> done) {
    access.is_polling = true;
    auto start = [this, access](auto on_end) {
        return rest::get_cluster(http_, access, std::move(on_end));
    };
    return call(access.origin, halfway_to(access.deadlines.total), std::move(start),
                std::move(done));
}

template <class Read>
Operation Dispatcher::read(rest::MemberAccess access,
                           Callback<void(Result<typename Read::Data>)> done) {
    access.is_polling = true;
    auto start = [this, access](auto on_end) {
        return start_read<Read>(http_, access, std::move(on_end));
    };
    return call(access.origin, halfway_to(access.deadlines.total), std::move(start),
                std::move(done));
}

Operation Dispatcher::get_config(rest::MemberAccess access, Callback<void(Result<Value>)> done) {
    return read<GetConfig>(std::move(access), std::move(done));
}

Operation Dispatcher::get_history(rest::MemberAccess access, Callback<void(Result<History>)> done) {
    return read<GetHistory>(std::move(access), std::move(done));
}

/// PostgreSQL serves many connections at the same time, so this call does not wait.
Operation Dispatcher::check_port(const HostPort& postgres, PortDepth depth, Duration timeout,
                                 Callback<void(PostgresPort)> done) {
    auto start = [this, postgres, depth, timeout](auto on_end) {
        return check_postgres_port(http_, postgres, depth, timeout, std::move(on_end));
    };
    return call({.address = postgres}, steady_now(), std::move(start), std::move(done));
}

Operation Dispatcher::probe_postgres(const HostPort& postgres, Duration timeout,
                                     Callback<void(Result<PortResponse>)> done) {
    auto start = [this, postgres, timeout](auto on_end) {
        return probe_port(http_, postgres, PortRequest::gss, timeout, steady_now() + 2 * timeout,
                          std::move(on_end));
    };
    return call({.address = postgres}, steady_now(), std::move(start), std::move(done));
}

// Needs

OwnerId Dispatcher::add_owner(Receiver receiver) {
    receivers_[++last_owner_] = std::move(receiver);
    return last_owner_;
}

void Dispatcher::remove_owner(OwnerId id) {
    receivers_.erase(id);
    scheduler_.remove(id);
    set_timer();
}

void Dispatcher::set_demand(OwnerId id, Demand demand) {
    scheduler_.set_demand(id, std::move(demand), steady_now());
    set_timer();
}

void Dispatcher::keep_only(const std::set<Origin>& apis) {
    contacts_.keep_only(apis);
    std::erase_if(spent_, [&](const auto& entry) { return !apis.contains(entry.first); });
}

void Dispatcher::stop() {
    is_stopped_ = true;
    timer_.stop();
    connections_.clear();
    spent_.clear();
    waiting_calls_.clear();
    by_address_.reset();
}

void Dispatcher::set_timer() {
    const auto wake_up = scheduler_.next_wake_up();
    if (!wake_up || is_stopped_) {
        return timer_.stop();
    }
    const auto send_due = [this] {
        for (const Request& request : scheduler_.take_due(steady_now())) {
            if (!is_stopped_) {  // A callback of the log may destroy the Monitor.
                send(request);
                deliver(request.owner, request, Sent{});
            }
        }
        for (const CallId id : scheduler_.take_due_calls(steady_now())) {
            if (auto waiting = waiting_calls_.extract(id)) {
                waiting.mapped()();
            }
        }
        set_timer();
    };
    timer_.start(std::max(*wake_up, steady_now()), while_running(send_due));
}

void Dispatcher::send(const Request& request) {
    const auto on_overview = [this, request](Result<rest::ClusterResponse> response) {
        finish(request, rest::overview_of(std::move(response)));
    };
    const auto on_config = [this, request](Result<Value> config) {
        finish(request, std::move(config));
    };
    switch (request.need.query) {
        case Query::status:
            return send_status(request);
        case Query::overview:
            rest::get_cluster(http_, access_for(request), while_running(on_overview));
            return;
        case Query::config:
            start_read<GetConfig>(http_, access_for(request), while_running(on_config));
            return;
        case Query::connect:
            return connect(request);
        case Query::probe_gss:
            return probe(request, PortRequest::gss);
        case Query::probe_tls:
            return probe(request, PortRequest::tls);
        case Query::listing:
        case Query::keys:
            return read_source(request);
    }
}

/// A busy Patroni delays the TLS handshake as it delays a response, so both get the whole time.
rest::MemberAccess Dispatcher::access_for(const Request& request) const {
    return {.origin = request.need.server,
            .tls = member_tls_,
            .deadlines = {.total = request.deadline(),
                          .connect = Duration(0),
                          .tcp = request.need.connect_timeout,
                          .name = std::max(request.need.connect_timeout, k_short_connect_timeout)},
            .is_polling = true};
}

void Dispatcher::send_status(const Request& request) {
    const Origin& api = request.need.server;
    contacts_.on_sent(api, request.sent_at);
    rest::MemberAccess access = access_for(request);
    const Spent spent = access.spent = std::make_shared<transport::SpentConnection>();
    start_observing(http_, api, request.need.postgres, std::move(access),
                    {.for_hang = true,
                     .after_failure = request.need.checks_port,
                     .hang_time = k_hang_check_timeout},
                    while_running([this, request, spent](observe::Observation seen) {
                        on_status(request, spent, std::move(seen));
                    }));
}

void Dispatcher::on_status(const Request& request, const Spent& spent, observe::Observation seen) {
    const Origin& api = request.need.server;
    if (seen.answer) {
        if (const auto previous = spent_.extract(api); previous && !request.is_background) {
            spent->add_previous(*previous.mapped());
        }
        if (observe::runs_as_leader(*seen.answer) && !spent->is_empty() &&
            (!request.is_background || spent_.size() < k_max_spent_in_background)) {
            spent_[api] = spent;
        }
        return finish_status(request, std::move(seen), LifeSign::none);
    }
    if (seen.notes.is_postgres_hung) {  // That can block the HA loop.
        return finish_status(request, std::move(seen), LifeSign::hung);
    }
    const Error& error = seen.answer.error();
    const LifeSign sign = observe::life_sign(error);
    if (is_behind_proxy(api) && (error.http_status == 0 || sign == LifeSign::running)) {
        return finish_status(request, std::move(seen), LifeSign::none);  // It is the proxy's own.
    }
    const bool is_not_accepted = error.kind == ErrorKind::timeout && error.step == ErrorStep::tcp;
    if (!is_not_accepted || !spent_.contains(api)) {
        return finish_status(request, std::move(seen), sign);
    }
    // A hung Patroni accepts six connections. Other clients may have taken all of them.
    spent_.extract(api).mapped()->check_port(
        http_, while_running([this, request, seen = std::move(seen)](bool is_reached) mutable {
            finish_status(request, std::move(seen), is_reached ? LifeSign::hung : LifeSign::none);
        }));
}

void Dispatcher::finish_status(const Request& request, observe::Observation seen, LifeSign sign) {
    const Reach reach = reach_of(seen.answer);
    contacts_.on_result(request.need.server, std::move(seen), sign, steady_now());
    finish(request, NewContact{}, reach);
}

void Dispatcher::connect(const Request& request) {
    auto end = while_running([this, request](std::optional<ErrorKind> failure) {
        const auto ended = connections_.extract(request.need.server);  // It owns this callback.
        finish(request, Connected{failure}, Reach::not_reached);
    });
    const Duration limit = request.need.connect_timeout;
    connections_[request.need.server] =
        connect_to_port(http_, request.need.server, limit, request.sent_at + limit, end);
}

void Dispatcher::probe(const Request& request, PortRequest kind) {
    probe_port(http_, request.need.server.address, kind, request.need.connect_timeout,
               request.deadline(), while_running([this, request](Result<PortResponse> response) {
                   finish(request, response ? *response : PortResponse::unknown, Reach::reached);
               }));
}

void Dispatcher::read_source(const Request& request) {
    discovery::discover(http_, {*request.need.source, member_tls_, request.deadline(), store_},
                        while_running([this, request](Result<Discovery> found) {
                            finish(request, std::move(found));
                        }));
}

template <class Data>
void Dispatcher::finish(const Request& request, Result<Data> result) {
    const Reach reach = reach_of(result);
    finish(request, Answer(std::move(result)), reach);
}

/// Clusters can share an address. One status then meets the needs of all of them.
void Dispatcher::finish(const Request& request, const Answer& answer, Reach reach) {
    const bool is_shared =
        request.need.query == Query::status || request.need.query == Query::connect;
    for (const OwnerId id : scheduler_.on_result(request, reach, steady_now())) {
        if (is_shared || id == request.owner) {
            deliver(id, request, answer);
        }
    }
    set_timer();
}

void Dispatcher::deliver(OwnerId id, const Request& request, const Answer& answer) {
    if (const auto found = receivers_.find(id); found != receivers_.end() && !is_stopped_) {
        const Receiver receiver = found->second;  // It may remove its owner.
        receiver(request, answer);
    }
}

}  // namespace patroni::requests
