#include "dcs/zookeeper/zookeeper_session.hpp"

#include <algorithm>
#include <utility>

namespace patroni::dcs::zookeeper {
namespace {

/// For each step of connecting (name, address, TLS), and for all together.
constexpr std::chrono::milliseconds k_connect_step{1000};
constexpr std::chrono::milliseconds k_connect_total{3000};
constexpr std::chrono::milliseconds k_search_limit{10000};

std::vector<AuthPacket> logins_of(const DcsCredentials& credentials) {
    std::vector<AuthPacket> logins;
    for (const auto& [scheme, credential] : credentials.auth_data) {
        logins.push_back({scheme, credential});
    }
    if (!credentials.user.empty()) {
        logins.push_back(
            {"digest", Secret(credentials.user + ":" + credentials.password.reveal())});
    }
    return logins;
}

SessionSetup with_logins(SessionSetup setup, const DcsCredentials& credentials) {
    setup.logins = logins_of(credentials);
    return setup;
}

}  // namespace

std::shared_ptr<Session> Session::create(transport::HttpClient& http, const Seeds& seeds,
                                         SessionSetup setup) {
    std::shared_ptr<Session> session(new Session(http, seeds, std::move(setup)));
    // The HttpClient reports its end to the session.
    http.add(session);
    return session;
}

Session::Session(transport::HttpClient& http, const Seeds& seeds, SessionSetup setup)
    : http_(http),
      endpoints_(seeds.endpoints),
      search_(must_find_endpoints(seeds) ? std::make_shared<EndpointSearch>(http, seeds) : nullptr),
      tls_(std::make_shared<TlsSettings>(seeds.tls)),
      credential_file_(CredentialFile::of(seeds)),
      credentials_(credential_file_ ? credential_file_->current() : DcsCredentials::of(seeds)),
      machine_(with_logins(std::move(setup), credentials_)),
      timer_(http.context()) {}

// Otherwise the server keeps the session for its whole timeout.
Session::~Session() {
    if (!is_dropped_) {
        machine_.close(now());
        execute_orders();
    }
}

std::uint64_t Session::run(std::shared_ptr<Dialogue> dialogue, transport::SteadyTime deadline,
                           Callback<void(Result<void>)> done) {
    if (is_dropped_) {
        return 0;
    }
    if (http_.log().is_enabled(LogLevel::warning)) {
        done = with_log(dialogue, std::move(done));
    }
    const std::uint64_t task = machine_.run(std::move(dialogue), deadline, now());
    waiting_.emplace(task, std::move(done));
    pump_later();
    return task;
}

Callback<void(Result<void>)> Session::with_log(std::shared_ptr<const Dialogue> dialogue,
                                               Callback<void(Result<void>)> done) {
    return [this, dialogue = std::move(dialogue), started_at = now(),
            done = std::move(done)](Result<void> result) mutable {
        RequestEvent event{
            .endpoint = result ? UntrustedText(endpoint_) : result.error().endpoint,
            .method = dialogue->is_writing() ? "write" : "read",
            .duration = std::chrono::duration_cast<std::chrono::microseconds>(now() - started_at)};
        if (!result) {
            event.error = result.error();
        }
        http_.log_request(std::move(event));
        done(std::move(result));
    };
}

void Session::cancel(std::uint64_t task) {
    if (!is_dropped_) {
        machine_.cancel(task, now());
        pump_later();
    }
}

bool Session::renew_credentials() {
    if (!credential_file_ || is_dropped_) {
        return false;
    }
    credential_file_->read_again();  // Another session may have found the change before.
    if (credential_file_->current() == credentials_) {
        return false;
    }
    credentials_ = credential_file_->current();
    machine_.set_logins(logins_of(credentials_), now());
    pump_later();
    return true;
}

void Session::add(SessionListener& listener) {
    listeners_.push_back(&listener);
    if (!is_dropped_) {
        machine_.keep(true, now());
        pump_later();
    }
    // The session does not report again that it is ready.
    if (!endpoint_.empty()) {
        transport::post(http_.context(), [weak = weak_from_this(), added = &listener] {
            const auto self = weak.lock();
            if (self && !self->endpoint_.empty() &&
                std::count(self->listeners_.begin(), self->listeners_.end(), added) != 0) {
                added->on_ready(self->endpoint_);
            }
        });
    }
}

void Session::remove(SessionListener& listener) {
    std::erase(listeners_, &listener);
    if (!is_dropped_ && listeners_.empty()) {
        machine_.keep(false, now());
        pump_later();
    }
}

void Session::pump_later() {
    execute_orders();
    transport::post(http_.context(), [weak = weak_from_this()] {
        if (const auto self = weak.lock()) {
            self->pump();
        }
    });
}

// A callback can start or cancel an operation, so this repeats until there are no notices.
void Session::pump() {
    const auto self = shared_from_this();
    while (!is_dropped_) {
        execute_orders();
        auto notices = machine_.take_notices();
        if (notices.empty()) {
            break;
        }
        for (auto& notice : notices) {
            if (!is_dropped_) {
                handle(notice);
            }
        }
    }
    if (is_dropped_) {
        return;
    }
    const Time next = machine_.next_tick();
    if (next == Time::max()) {
        return timer_.stop();
    }
    timer_.start(next, [weak = weak_from_this()] {
        const auto alive = weak.lock();
        if (alive && !alive->is_dropped_) {
            alive->machine_.tick(now());
            alive->pump();
        }
    });
}

void Session::execute_orders() {
    auto orders = machine_.take_orders();
    if (channel_) {
        for (const auto& step : orders.steps) {
            channel_->trace(step);
        }
        if (!orders.output.empty()) {
            channel_->send(orders.output);
        }
    }
    if (orders.close) {
        std::exchange(searching_, {}).cancel();
        channel_.reset();
        ++channel_number_;
        endpoint_.clear();
    }
    if (orders.open) {
        open(*orders.open);
    }
}

template <class Work>
auto Session::while_current(Work work) {
    return [weak = weak_from_this(), number = channel_number_, work](auto... values) {
        const auto self = weak.lock();
        if (self && !self->is_dropped_ && self->channel_number_ == number) {
            work(*self, std::move(values)...);
            self->pump();
        }
    };
}

void Session::open(std::size_t endpoint) {
    ++channel_number_;
    if (!search_) {
        return connect(endpoint);
    }
    endpoints_ = search_->known();
    if (endpoints_.empty()) {
        return find_endpoints();
    }
    connect(endpoint);
}

void Session::find_endpoints() {
    searching_ = search_->start(
        now() + k_search_limit, while_current([](Session& self, Result<std::vector<Origin>> found) {
            if (!found) {
                return self.machine_.on_ended(std::move(found).error(), now());
            }
            self.endpoints_ = *std::move(found);
            std::vector<std::string> names;
            for (const Origin& origin : self.endpoints_) {
                names.push_back(origin.address.text());
            }
            self.connect(self.machine_.set_endpoints(std::move(names), now()));
        }));
}

void Session::connect(std::size_t endpoint) {
    transport::RawConnection::Handlers handlers;
    handlers.opened = while_current([](Session& self) { self.machine_.on_opened(now()); });
    handlers.received = while_current(
        [](Session& self, std::string_view bytes) { self.machine_.on_received(bytes, now()); });
    handlers.ended = while_current([endpoint](Session& self, Error error) {
        self.endpoint_.clear();
        self.channel_.reset();
        // All servers were tried, and the ensemble may have moved.
        if (self.search_ && endpoint + 1 == self.endpoints_.size()) {
            self.search_->forget();
        }
        self.machine_.on_ended(std::move(error), now());
    });
    channel_ = std::make_unique<transport::RawConnection>(http_, endpoints_[endpoint], tls_,
                                                          k_connect_step, now() + k_connect_total,
                                                          std::move(handlers));
}

void Session::handle(SessionMachine::Notice& notice) {
    if (auto* finished = std::get_if<SessionMachine::Finished>(&notice)) {
        const auto found = waiting_.find(finished->task);
        if (found != waiting_.end()) {
            auto done = std::move(found->second);
            waiting_.erase(found);
            done(std::move(finished->result));
        }
        return;
    }
    if (const auto* ready = std::get_if<SessionMachine::Ready>(&notice)) {
        endpoint_ = endpoints_[ready->endpoint].address.text();
        if (channel_) {
            channel_->trace(ready->is_resumed ? "the session was resumed" : "a session was opened");
        }
        return notify_listeners([this](SessionListener& to) { to.on_ready(endpoint_); });
    }
    if (const auto* lost = std::get_if<SessionMachine::Lost>(&notice)) {
        if (lost->error.kind == ErrorKind::unauthorized) {
            renew_credentials();
        }
        return notify_listeners([&](SessionListener& to) { to.on_lost(lost->error); });
    }
    notify_listeners([&](SessionListener& to) { to.on_event(std::get<NodeEvent>(notice)); });
}

/// A listener can remove itself or others.
template <class Notify>
void Session::notify_listeners(Notify notify) {
    const auto listeners = listeners_;
    for (auto* listener : listeners) {
        if (std::count(listeners_.begin(), listeners_.end(), listener) != 0) {
            notify(*listener);
        }
    }
}

// A callback may own this object.
void Session::drop() {
    if (is_dropped_) {
        return;
    }
    const auto self = shared_from_this();
    machine_.close(now());
    execute_orders();
    is_dropped_ = true;
    timer_.stop();
    channel_.reset();
    searching_.cancel();
    std::exchange(waiting_, {}).clear();
    notify_listeners([](SessionListener& to) { to.on_dropped(); });
}

}  // namespace patroni::dcs::zookeeper
