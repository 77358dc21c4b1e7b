#include "requests/dispatcher.hpp"

#include "base/clock.hpp"
#include "base/proxy.hpp"
#include "discovery/discover.hpp"
#include "requests/port_probe.hpp"
#include "rest/member_api.hpp"
#include "rest/member_caller.hpp"

#include <utility>

namespace patroni::monitoring {
namespace {

using Reach = Scheduler::Reach;
using topology::StopSign;

/// Limits the descriptors for leaders without sessions. A source can have thousands.
constexpr std::size_t k_max_spent_in_background = 16;

template <class Data>
Reach reach_of(const Result<Data>& result) {
    const bool is_reached = result || result.error().delivery != Delivery::not_sent ||
                            result.error().step == ErrorStep::tls;
    return is_reached ? Reach::reached : Reach::not_reached;
}

}  // namespace

Dispatcher::Dispatcher(transport::HttpClient& http, dcs::Backend* store,
                       std::shared_ptr<const TlsSettings> member_tls)
    : http_(http), store_(store), member_tls_(std::move(member_tls)), timer_(http.context()) {}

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
        set_timer();
    };
    timer_.start(std::max(*wake_up, steady_now()), while_running(send_due));
}

void Dispatcher::send(const Request& request) {
    const auto on_overview = [this, request](Result<rest::ClusterResponse> response) {
        finish(request, rest::overview_of(std::move(response)));
    };
    const auto on_config = [this, request](Result<Reply<Value>> reply) {
        finish(request, reply ? Result<Value>(std::move(reply->data)) : std::move(reply).error());
    };
    switch (request.need.query) {
        case Query::status:
            return get_status(request);
        case Query::overview:
            rest::get_cluster(http_, access_for(request), while_running(on_overview));
            return;
        case Query::config:
            rest::MemberCaller(http_, access_for(request))
                .start(GetConfig{}, request.deadline(), while_running(on_config));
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

void Dispatcher::get_status(const Request& request) {
    const Origin& api = request.need.server;
    contacts_.on_sent(api, request.sent_at);
    rest::MemberAccess access = access_for(request);
    const Spent spent = access.spent = std::make_shared<transport::SpentConnection>();
    observe_member(http_, api, request.need.postgres, std::move(access),
                   {.for_hang = !unchecked_.contains(api),
                    .after_failure = request.need.checks_port,
                    .hang_time = k_hang_check_timeout},
                   while_running([this, request, spent](topology::Observation seen) {
                       on_status(request, spent, std::move(seen));
                   }));
}

void Dispatcher::on_status(const Request& request, const Spent& spent, topology::Observation seen) {
    const Origin& api = request.need.server;
    unchecked_.note(api, seen.answer);
    if (seen.answer) {
        if (const auto previous = spent_.extract(api); previous && !request.is_background) {
            spent->add_previous(*previous.mapped());
        }
        if (topology::runs_as_leader(*seen.answer) && !spent->is_empty() &&
            (!request.is_background || spent_.size() < k_max_spent_in_background)) {
            spent_[api] = spent;
        }
        return finish_status(request, std::move(seen), StopSign::none);
    }
    if (seen.notes.is_postgres_hung) {  // That can block the HA loop.
        return finish_status(request, std::move(seen), StopSign::no_response);
    }
    const Error& error = seen.answer.error();
    if (is_behind_proxy(api) && error.http_status == 0) {  // The proxy itself has failed.
        return finish_status(request, std::move(seen), StopSign::none);
    }
    const StopSign sign = topology::stop_sign(error);
    const bool is_not_accepted = error.kind == ErrorKind::timeout && error.step == ErrorStep::tcp;
    if (!is_not_accepted || !spent_.contains(api)) {
        return finish_status(request, std::move(seen), sign);
    }
    // A hung Patroni accepts six connections. Other clients may have taken all of them.
    spent_.extract(api).mapped()->check_port(
        http_, while_running([this, request, seen = std::move(seen)](bool is_reached) mutable {
            finish_status(request, std::move(seen),
                          is_reached ? StopSign::no_response : StopSign::none);
        }));
}

void Dispatcher::finish_status(const Request& request, topology::Observation seen, StopSign sign) {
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
    connections_[request.need.server] = std::make_unique<transport::RawConnection>(
        http_, request.need.server, nullptr, limit, request.sent_at + limit,
        transport::RawConnection::Handlers{
            .opened = [end]() mutable { end(std::nullopt); },
            .received = [](std::string_view) {},
            .ended = [end](const Error& error) mutable { end(error.kind); }});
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

}  // namespace patroni::monitoring
