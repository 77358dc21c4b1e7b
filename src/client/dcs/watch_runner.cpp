#include "dcs/watch_runner.hpp"

#include "base/clock.hpp"
#include "base/random_engine.hpp"
#include "dcs/store_reader.hpp"
#include "transport/network_error.hpp"

#include <algorithm>
#include <random>
#include <utility>

namespace patroni::dcs {
namespace {

using std::chrono::milliseconds;

/// Less than the seven seconds that etcd needs to notice a lost quorum.
constexpr milliseconds k_silence{5000};
/// Before the first snapshot, while other endpoints have not been tried yet.
constexpr milliseconds k_first_silence{2000};
/// For a request with a password. Fifty clients that log in together keep etcd busy for seconds.
constexpr milliseconds k_login_silence{30000};
/// A failed attempt that took longer has probably made etcd check the password.
constexpr milliseconds k_min_login_delay{1000};
constexpr milliseconds k_max_login_delay{20000};
constexpr milliseconds k_search_limit{10000};
constexpr milliseconds k_read_limit{60000};
constexpr milliseconds k_probe_limit{5000};
/// A probe is not repeated with less time.
constexpr milliseconds k_min_probe_time{500};
/// From the first byte of a response to the last.
constexpr milliseconds k_transfer_limit{30000};
/// Between two reads of everything. A server may forget its history as fast as it is read.
constexpr milliseconds k_read_delay{200};
constexpr milliseconds k_max_read_delay{5000};
/// Limits a single chunk, which can be as long as a line.
constexpr std::size_t k_stream_bytes = std::size_t{80} * 1024 * 1024;

/// A wrong setting is the same for all endpoints.
Refusal from_transport(Error error) {
    const bool try_next = error.kind != ErrorKind::config;
    return {std::move(error), try_next};
}

}  // namespace

WatchRunner::WatchRunner(transport::HttpClient& http, StoreAccess access,
                         std::unique_ptr<WatchDialogue> dialogue, milliseconds silence,
                         Callback<void(WatchEvent)> on_event)
    : http_(http),
      own_http_(http.another()),
      access_(std::move(access)),
      dialogue_(std::move(dialogue)),
      silence_(std::max(silence, milliseconds(100))),
      on_event_(std::move(on_event)),
      turn_timer_(http.context()),
      silence_timer_(http.context()) {}

void WatchRunner::start() {
    try_endpoint_after(milliseconds(0));
}

void WatchRunner::probe_now() {
    if (is_stream_open_ && !stopped_) {
        probe(k_probe_limit);
    }
}

void WatchRunner::reconnect(Error reason) {
    if ((served_ || is_stream_open_) && !stopped_) {
        on_failed({std::move(reason), true});
    }
}

void WatchRunner::cancel() {
    if (stopped_) {
        return;
    }
    Error error{.kind = ErrorKind::cancelled, .message = "the watch was cancelled"};
    auto& loop = http_.context();
    stopped_ = true;
    cancel_requests();
    transport::post(loop, [self = shared_from_this(), error = std::move(error)]() mutable {
        if (auto on_event = std::exchange(self->on_event_, nullptr)) {
            on_event(WatchEnded{std::move(error)});
        }
    });
}

void WatchRunner::drop() {
    stopped_ = true;
    dropped_ = true;
    on_event_ = nullptr;
    cancel_requests();
    own_http_.reset();
}

void WatchRunner::cancel_requests() {
    ++generation_;
    is_stream_open_ = false;
    probe_started_at_.reset();
    silence_timer_.stop();
    turn_timer_.stop();
    std::exchange(call_, {}).cancel();
    std::exchange(stream_, {}).cancel();
    std::exchange(probe_, {}).cancel();
}

template <class T, class Work>
Callback<void(T)> WatchRunner::while_current(Work work) {
    return [self = shared_from_this(), generation = generation_, work](T answer) {
        if (!self->stopped_ && generation == self->generation_) {
            work(*self, std::move(answer));
        }
    };
}

void WatchRunner::try_endpoint_after(milliseconds delay) {
    cancel_requests();
    turn_timer_.start(delay, [self = shared_from_this()] { self->try_endpoint(); });
}

void WatchRunner::try_endpoint() {
    if (stopped_) {
        return;
    }
    if (std::exchange(was_rejected_, false)) {
        access_.renew_credentials(credentials_);  // The file may have changed during the delay.
    }
    credentials_ = access_.current_credentials();
    if (access_.endpoints.empty()) {
        access_.endpoints = access_.search->known();
    }
    if (access_.endpoints.empty()) {
        return find_endpoints();
    }
    const bool is_other_untried = failures_ + 1 < access_.endpoints.size();
    access_.silence = !has_snapshot_ && is_other_untried ? k_first_silence : k_silence;
    if (access_.has_password) {
        return check_liveness();
    }
    handle(dialogue_->start(access_.endpoints[index_].text()));
}

/// Tells a hung endpoint from a busy one, before the long wait for a login.
void WatchRunner::check_liveness() {
    transport::Call call = access_.call(index_, liveness_request(false));
    call.deadlines.total = steady_now() + k_transfer_limit;
    call.keep_alive = true;
    call_ =
        http_.start(std::move(call),
                    while_current<Result<http_protocol::Response>>(
                        [](WatchRunner& self, Result<http_protocol::Response> response) {
                            if (is_dead_or_hung(response)) {
                                return self.on_failed(from_transport(std::move(response).error()));
                            }
                            self.start_login();
                        }));
}

void WatchRunner::start_login() {
    access_.silence = k_login_silence;
    login_started_at_ = steady_now();
    handle(dialogue_->start(access_.endpoints[index_].text()));
}

void WatchRunner::find_endpoints() {
    cancel_requests();
    call_ = access_.search->start(
        steady_now() + k_search_limit,
        while_current<Result<std::vector<Origin>>>(
            [](WatchRunner& self, Result<std::vector<Origin>> found) {
                if (!found) {
                    return self.on_failed(from_transport(std::move(found).error()));
                }
                self.access_.endpoints = *std::move(found);
                self.try_endpoint();
            }));
}

void WatchRunner::handle(WatchStep step) {
    if (step.served && !served_) {
        served_ = true;
        login_started_at_.reset();
        reported_losses_.clear();
        if (access_.nodes && access_.is_configured(index_)) {
            access_.endpoints.resize(access_.nodes->configured().size());
        }
        notify(WatchConnected{access_.endpoints[index_].text()});
    }
    for (WatchEvent& event : step.events) {
        if (stopped_) {
            return;
        }
        has_snapshot_ = has_snapshot_ || std::holds_alternative<WatchSnapshot>(event);
        failures_ = 0;
        login_delay_ = milliseconds(0);
        notify(std::move(event));
    }
    if (stopped_) {
        return;
    }
    if (std::holds_alternative<Read>(step.next)) {
        schedule_read();
    } else if (auto* query = std::get_if<Ask>(&step.next)) {
        schedule_query(std::move(*query));
    } else if (auto* opened = std::get_if<Open>(&step.next)) {
        open_stream(std::move(opened->request));
    } else if (auto* refusal = std::get_if<Refusal>(&step.next)) {
        on_failed(std::move(*refusal));
    } else if (step.probe_now) {
        probe(k_transfer_limit);  // It may read all keys.
    }
}

void WatchRunner::notify(WatchEvent event) {
    if (stopped_) {
        return;
    }
    // The callback may cancel the watch or destroy this object.
    const auto self = shared_from_this();
    auto on_event = std::move(on_event_);
    on_event(std::move(event));
    if (!dropped_) {
        on_event_ = std::move(on_event);
    }
}

// The first read starts immediately. The delay before further ones grows while each watch fails
// early.
void WatchRunner::schedule_read() {
    cancel_requests();
    const auto now = steady_now();
    const bool is_calm = now - next_read_ > k_max_read_delay;
    read_delay_ = is_calm ? k_read_delay : std::min(2 * read_delay_, k_max_read_delay);
    turn_timer_.start(std::exchange(next_read_, std::max(now, next_read_) + read_delay_),
                      [self = shared_from_this()] { self->read(); });
}

void WatchRunner::read() {
    if (stopped_) {
        return;
    }
    call_ = try_read_store(
        http_, access_.only(index_), dialogue_->reader(), steady_now() + k_read_limit,
        while_current<ReadResult>([](WatchRunner& self, ReadResult now) {
            if (auto* refusal = std::get_if<Refusal>(&now)) {
                return self.on_failed(std::move(*refusal));
            }
            self.handle(self.dialogue_->on_read(std::get<Snapshot>(std::move(now))));
        }));
}

void WatchRunner::schedule_query(Ask query) {
    cancel_requests();
    if (query.delay == milliseconds(0)) {
        return send_query(std::move(query));
    }
    const milliseconds delay = query.delay;
    turn_timer_.start(delay, [self = shared_from_this(), query = std::move(query)]() mutable {
        if (!self->stopped_) {
            self->send_query(std::move(query));
        }
    });
}

void WatchRunner::send_query(Ask query) {
    if (query.request.is_login) {
        query.limit = k_login_silence;
    }
    transport::Call call = access_.call(index_, std::move(query.request));
    call.deadlines.total = steady_now() + query.limit + k_transfer_limit;
    call.deadlines.first_byte = query.limit;
    call.limits.body_bytes = k_answer_bytes;
    call.keep_alive = true;
    call.idempotent = true;
    call_ = own_http_->start(
        std::move(call),
        while_current<Result<http_protocol::Response>>(
            [](WatchRunner& self, Result<http_protocol::Response> response) {
                if (!response) {
                    return self.on_failed(from_transport(std::move(response).error()));
                }
                self.handle(self.dialogue_->on_response(*response));
            }));
}

void WatchRunner::open_stream(http_protocol::Request request) {
    cancel_requests();
    transport::Call call = access_.call(index_, std::move(request));
    // Without changes a stream is silent for hours. The silence timer probes the server.
    call.deadlines.total = transport::SteadyTime::max();
    call.deadlines.next_byte = milliseconds(0);
    call.limits.body_bytes = k_stream_bytes;
    call.sink = std::make_shared<transport::BodySink>();
    call.sink->head = while_current<const http_protocol::Response&>(
        [](WatchRunner& self, const http_protocol::Response& head) {
            self.last_data_at_ = steady_now();
            self.is_stream_open_ = true;
            self.start_silence_timer();
            self.handle(self.dialogue_->on_opened(head));
        });
    call.sink->body =
        while_current<std::string_view>([](WatchRunner& self, std::string_view bytes) {
            self.last_data_at_ = steady_now();
            self.handle(self.dialogue_->on_received(bytes));
        });
    stream_ = own_http_->start(std::move(call),
                               while_current<Result<http_protocol::Response>>(
                                   [](WatchRunner& self, Result<http_protocol::Response> result) {
                                       self.on_stream_ended(std::move(result));
                                   }));
}

void WatchRunner::on_stream_ended(Result<http_protocol::Response> result) {
    if (!result) {
        return on_failed(from_transport(std::move(result).error()));
    }
    handle(result->status == 200 ? dialogue_->on_ended() : dialogue_->on_response(*result));
}

void WatchRunner::start_silence_timer() {
    silence_timer_.start(last_data_at_ + silence_, [weak = weak_from_this()] {
        if (const auto self = weak.lock()) {
            self->on_silence_timer();
        }
    });
}

void WatchRunner::on_silence_timer() {
    if (steady_now() - last_data_at_ >= silence_) {
        probe(k_probe_limit);
        last_data_at_ = steady_now();
    }
    start_silence_timer();
}

void WatchRunner::probe(milliseconds limit) {
    if (!probe_started_at_) {
        probe_started_at_ = steady_now();
        send_probe(limit);
    }
}

void WatchRunner::send_probe(milliseconds limit) {
    // The token may have expired, and the silence does not limit a login.
    StoreAccess access = access_.only(index_);
    access.silence = k_silence;
    access.has_alternatives = access.has_alternatives || repeats_probes_;
    if (access.has_password) {
        limit = std::max(limit, k_login_silence);
    }
    const auto on_result = [limit](WatchRunner& self, Result<Snapshot> now) {
        if (!now) {
            return self.on_probe_failed(std::move(now).error(), limit);
        }
        self.probe_started_at_.reset();
        self.handle(self.dialogue_->on_probed(*now));
    };
    probe_ = read_store(http_, std::move(access), dialogue_->probe(), *probe_started_at_ + limit,
                        while_current<Result<Snapshot>>(on_result));
}

void WatchRunner::on_probe_failed(Error error, milliseconds limit) {
    const bool is_unconnected =
        error.kind == ErrorKind::timeout && error.delivery == Delivery::not_sent;
    if (repeats_probes_ && is_unconnected &&
        steady_now() - *probe_started_at_ < k_probe_limit - k_min_probe_time) {
        return send_probe(limit);
    }
    on_failed(from_transport(std::move(error)));
}

void WatchRunner::on_failed(Refusal refusal) {
    cancel_requests();
    was_rejected_ = refusal.error.kind == ErrorKind::unauthorized;
    if (was_rejected_ && access_.renew_credentials(credentials_)) {
        was_rejected_ = false;
        return try_endpoint_after(retry_delay());
    }
    const bool is_configured = access_.endpoints.empty() || access_.is_configured(index_);
    if (!access_.endpoints.empty()) {
        transport::locate(refusal.error, access_.endpoints[index_].text());
    }
    if (is_configured) {
        other_services_ = refusal.is_other_service ? other_services_ + 1 : 0;
    }
    if (is_configured && is_final(refusal)) {
        return end(std::move(refusal.error));
    }
    served_ = false;
    const milliseconds delay = std::max(retry_delay(), login_delay(refusal.error));
    select_next_endpoint();
    if (is_configured) {
        notify_lost(refusal.error);
    }
    if (!stopped_) {
        try_endpoint_after(delay);
    }
}

/// True if the watch can never succeed. After the first snapshot, missing rights may be granted
/// again.
bool WatchRunner::is_final(const Refusal& refusal) const {
    const std::size_t configured =
        access_.nodes ? access_.nodes->configured().size() : access_.endpoints.size();
    if (refusal.try_next || (refusal.is_other_service && other_services_ < configured)) {
        return false;
    }
    const ErrorKind kind = refusal.error.kind;
    return kind == ErrorKind::config || kind == ErrorKind::unsupported ||
           (kind == ErrorKind::unauthorized && !has_snapshot_);
}

void WatchRunner::select_next_endpoint() {
    if (++index_ < access_.endpoints.size()) {
        return;
    }
    index_ = 0;
    if (access_.search) {
        access_.search->forget();
        access_.endpoints.clear();
    }
    // The reported servers are only for endpoints that stay unreachable. They would bypass a proxy
    // that has just closed a connection.
    if (access_.nodes && failures_ > access_.nodes->configured().size()) {
        const std::size_t tried = access_.endpoints.size();
        access_.nodes->add_to(access_.endpoints);
        index_ = tried < access_.endpoints.size() ? tried : 0;
    }
}

/// Reports each reason once, until an endpoint serves the watch again.
void WatchRunner::notify_lost(const Error& error) {
    auto [known, is_new] = reported_losses_.try_emplace(error.endpoint.raw(), error.message);
    if (is_new || known->second != error.message) {
        known->second = error.message;
        notify(WatchLost{error});
    }
}

/// The first round through all endpoints has nearly no delay. Further rounds wait up to
/// `max_retry_`; the random part spreads the reconnects of many clients.
milliseconds WatchRunner::retry_delay() {
    const std::size_t round = std::max<std::size_t>(access_.endpoints.size(), 1);
    const std::size_t rounds = failures_++ / round;
    if (rounds == 0) {
        return milliseconds(failures_ == 1 ? 0 : 5);
    }
    const auto limit = std::min(max_retry_, first_retry_ * (1 << std::min<std::size_t>(rounds, 6)));
    std::uniform_int_distribution<milliseconds::rep> some(limit.count() / 2, limit.count());
    return milliseconds(some(random_engine()));
}

/// The delay after an attempt in which etcd may have checked the password; otherwise 0. It is at
/// least about as long as the attempt, and doubles.
milliseconds WatchRunner::login_delay(const Error& error) {
    const auto started_at = std::exchange(login_started_at_, std::nullopt);
    const auto elapsed =
        started_at ? std::chrono::ceil<milliseconds>(steady_now() - *started_at) : milliseconds(0);
    const bool was_rejected = access_.has_password && error.kind == ErrorKind::unauthorized;
    if (!was_rejected && elapsed < k_min_login_delay) {
        return milliseconds(0);
    }
    login_delay_ =
        std::clamp(std::max(2 * login_delay_, elapsed), k_min_login_delay, k_max_login_delay);
    return login_delay_ * std::uniform_int_distribution(50, 150)(random_engine()) / 100;
}

void WatchRunner::end(Error error) {
    stopped_ = true;
    if (auto on_event = std::exchange(on_event_, nullptr)) {
        on_event(WatchEnded{std::move(error)});
    }
}

}  // namespace patroni::dcs
