#include "dcs/zookeeper/zookeeper_backend.hpp"

#include "base/clock.hpp"
#include "base/operation_of.hpp"
#include "base/text.hpp"
#include "dcs/write_judge.hpp"
#include "dcs/zookeeper/zookeeper_session.hpp"
#include "transport/loop_timer.hpp"

#include <random>

namespace patroni::dcs::zookeeper {
namespace {

constexpr std::chrono::milliseconds k_read_limit{30000};
/// After the DCS has refused a read.
constexpr std::chrono::milliseconds k_retry_delay{2000};

Result<Snapshot> result_of(const TreeReader& reader) {
    return reader.refusal() ? Result<Snapshot>(*reader.refusal())
                            : Result<Snapshot>(reader.snapshot());
}

bool is_denied(const TreeReader& reader) {
    return reader.refusal() && reader.refusal()->kind == ErrorKind::unauthorized;
}

/// One watch. `self_` keeps it alive until it has ended.
class Watching final : public SessionListener, public std::enable_shared_from_this<Watching> {
public:
    Watching(transport::HttpClient& http, std::shared_ptr<Session> session,
             const WatchRequest& request, Callback<void(WatchEvent)> on_event)
        : http_(http),
          session_(std::move(session)),
          watch_(request.prefix),
          timer_(http.context()),
          on_event_(std::move(on_event)) {}

    void start() {
        self_ = shared_from_this();
        session_->add(*this);
    }

    void cancel() {
        if (!self_) {
            return;
        }
        stop();
        transport::post(http_.context(), [self = std::exchange(self_, nullptr)] {
            self->on_event_(
                WatchEnded{Error{.kind = ErrorKind::cancelled, .message = "cancelled"}});
        });
    }

    void on_ready(const std::string& endpoint) override {
        watch_.on_ready(endpoint);
        advance();
    }
    void on_lost(const Error& error) override {
        watch_.on_lost(error);
        advance();
    }
    void on_event(const NodeEvent& event) override {
        watch_.on_event(event);
        advance();
    }
    void on_dropped() override {
        const auto self = shared_from_this();
        stop();
        self_.reset();
    }

private:
    // A callback may cancel the watch, which resets `self_`.
    void advance() {
        const auto self = shared_from_this();
        for (auto& event : watch_.take_events()) {
            if (!self_) {
                return;
            }
            on_event_(std::move(event));
        }
        if (watch_.has_ended() && self_) {
            stop();
            self_.reset();
        }
        if (!self_) {
            return;
        }
        if (watch_.is_waiting() && !std::exchange(is_timer_set_, true)) {
            timer_.start(k_retry_delay, [weak = weak_from_this()] {
                if (const auto alive = weak.lock()) {
                    alive->is_timer_set_ = false;
                    alive->watch_.retry();
                    alive->advance();
                }
            });
        }
        if (watch_.wants_read()) {
            read();
        }
    }

    void read() {
        watch_.on_started();
        const auto deadline = steady_now() + k_read_limit;
        task_ = session_->run(watch_.reader(), deadline,
                              [weak = weak_from_this()](const Result<void>& result) {
                                  if (const auto self = weak.lock(); self && self->self_) {
                                      self->on_read(result);
                                  }
                              });
    }

    void on_read(const Result<void>& result) {
        task_ = 0;
        if (result && is_denied(*watch_.reader()) && session_->renew_credentials()) {
            watch_.reader()->forget();
            return read();
        }
        watch_.on_read(result);
        advance();
    }

    void stop() {
        timer_.stop();
        session_->remove(*this);
        if (task_ != 0) {
            session_->cancel(std::exchange(task_, 0));
        }
    }

    transport::HttpClient& http_;
    std::shared_ptr<Session> session_;
    TreeWatch watch_;
    transport::LoopTimer timer_;
    Callback<void(WatchEvent)> on_event_;
    std::uint64_t task_ = 0;
    bool is_timer_set_ = false;
    std::shared_ptr<Watching> self_;
};

/// One write; its running task keeps it alive. If the response is lost, the DCS is read on the next
/// connection. That read can be trusted: when a session moves to another server, the ensemble
/// refuses the pending requests of the previous one.
class Writing final : public std::enable_shared_from_this<Writing> {
public:
    Writing(std::shared_ptr<Session> session, StoreWrite write, std::vector<Permission> permissions,
            transport::SteadyTime deadline, Callback<void(Result<StoreOutcome>)> done)
        : session_(std::move(session)),
          judge_(std::move(write)),
          permissions_(std::move(permissions)),
          deadline_(deadline),
          done_(std::move(done)) {}

    void start() {
        const auto now = steady_now();
        // Half of the time is reserved for reading the DCS if the response is lost.
        const auto end = now + (deadline_ - now) / 2;
        if (removes_cluster()) {
            run(std::make_shared<RemoveTree>(judge_.write().key), end);
        } else {
            run(std::make_shared<WriteKey>(judge_.write(), permissions_), end);
        }
    }

    void cancel() {
        judge_.cancel();
        session_->cancel(task_);
    }

private:
    bool removes_cluster() const { return judge_.write().kind == StoreWrite::Kind::remove_prefix; }

    template <class Writer>
    void run(const std::shared_ptr<Writer>& writer, transport::SteadyTime end) {
        task_ = session_->run(writer, end,
                              [self = shared_from_this(), writer](const Result<void>& result) {
                                  if (result) {
                                      return self->done_(self->judge_.settle(writer->outcome()));
                                  }
                                  Error error = result.error();
                                  if (!writer->is_writing()) {
                                      error.delivery = Delivery::not_sent;  // Of the write.
                                  }
                                  self->on_failed(std::move(error));
                              });
    }

    void on_failed(Error error) {
        if (error.delivery != Delivery::not_sent) {
            judge_.on_lost(std::move(error));
            if (judge_.is_cancelled()) {
                return done_(judge_.unknown("it was given up after it was sent"));
            }
            return read();
        }
        if (judge_.has_lost()) {
            return done_(judge_.unknown("the answer was lost, and it could not be sent again"));
        }
        done_(std::move(error));
    }

    void read() {
        if (removes_cluster()) {
            const auto reader = std::make_shared<TreeReader>(judge_.write().key);
            read_with(reader, [reader] { return result_of(*reader); });
        } else {
            const auto reader = std::make_shared<KeyReader>(judge_.write().key);
            read_with(reader, [reader] { return reader->result(); });
        }
    }

    template <class GetResult>
    void read_with(std::shared_ptr<Dialogue> reader, const GetResult& get_result) {
        task_ = session_->run(
            std::move(reader), deadline_,
            [self = shared_from_this(), get_result](const Result<void>& result) {
                self->on_read(result ? get_result() : Result<Snapshot>(result.error()));
            });
    }

    void on_read(const Result<Snapshot>& now) {
        if (!now) {
            return done_(judge_.unknown("the response was lost, and the DCS could not be read: " +
                                        now.error().message));
        }
        if (auto outcome = judge_.judge(*now)) {
            return done_(*std::move(outcome));
        }
        start();
    }

    std::shared_ptr<Session> session_;
    WriteJudge judge_;
    std::vector<Permission> permissions_;
    transport::SteadyTime deadline_;
    Callback<void(Result<StoreOutcome>)> done_;
    std::uint64_t task_ = 0;
};

class ZookeeperBackend final : public Backend {
public:
    ZookeeperBackend(transport::HttpClient& http, std::shared_ptr<Session> session,
                     std::vector<Permission> permissions)
        : http_(http), session_(std::move(session)), permissions_(std::move(permissions)) {}
    ~ZookeeperBackend() override { session_->drop(); }

    Operation start_read(std::string prefix, transport::SteadyTime deadline,
                         Callback<void(Result<Snapshot>)> done) override {
        const auto reader = std::make_shared<TreeReader>(std::move(prefix));
        const std::weak_ptr session = session_;
        const auto task =
            session_->run(reader, deadline,
                          [reader, session, done = std::move(done)](Result<void> result) mutable {
                              if (!result) {
                                  return done(std::move(result).error());
                              }
                              auto snapshot = result_of(*reader);
                              if (const auto alive = session.lock(); alive && !snapshot) {
                                  snapshot.error().endpoint = alive->endpoint();
                                  if (is_denied(*reader)) {
                                      alive->renew_credentials();  // For the next call.
                                  }
                              }
                              done(std::move(snapshot));
                          });
        return Operation([session, task] {
            if (const auto alive = session.lock()) {
                alive->cancel(task);
            }
        });
    }

    Operation start_write(StoreWrite write, transport::SteadyTime deadline,
                          Callback<void(Result<StoreOutcome>)> done) override {
        const auto writing = std::make_shared<Writing>(session_, std::move(write), permissions_,
                                                       deadline, std::move(done));
        writing->start();
        return operation_of(writing);
    }

    Operation start_watch(WatchRequest request, Callback<void(WatchEvent)> on_event) override {
        const auto watching =
            std::make_shared<Watching>(http_, session_, request, std::move(on_event));
        watching->start();
        return operation_of(watching);
    }

    void choose_random_endpoint() override { session_->choose_random_endpoint(); }

    /// When Patroni releases the leader lock, it opens a new session, and its member key disappears
    /// for a moment.
    RemovalHold removal_hold() const override {
        return {.leader = std::chrono::milliseconds(0), .member = std::chrono::milliseconds(2000)};
    }

private:
    transport::HttpClient& http_;
    std::shared_ptr<Session> session_;
    std::vector<Permission> permissions_;  ///< Of created keys.
};

/// `set_acls` has letters of "rwcda" (read, write, create, delete, admin) for each "scheme:id".
Result<std::vector<Permission>> permissions_of(const Seeds& seeds) {
    constexpr std::string_view k_letters = "rwcda";
    const auto config_error = [](std::string message) {
        return Error{.kind = ErrorKind::config, .message = std::move(message)};
    };
    std::vector<Permission> permissions;
    for (const auto& [user, letters] : seeds.zookeeper_options.acl) {
        const auto colon = user.find(':');
        if (colon == std::string::npos) {
            return config_error("zookeeper: '" + user + "' is not SCHEME:ID");
        }
        Permission permission{0, user.substr(0, colon), user.substr(colon + 1)};
        for (const char letter : letters) {
            const auto bit = k_letters.find(letter);
            if (bit == std::string_view::npos) {
                return config_error("zookeeper: permissions must be letters of rwcda, not '" +
                                    letters + "'");
            }
            permission.permissions |= 1 << bit;
        }
        permissions.push_back(std::move(permission));
    }
    return permissions;
}

SessionSetup complete(SessionSetup setup, const Seeds& seeds) {
    if (must_find_endpoints(seeds)) {
        setup.endpoints = {first_endpoint(seeds)};  // For errors, until the search has ended.
    } else {
        for (const Origin& origin : seeds.endpoints) {
            setup.endpoints.push_back(origin.address.text());
        }
    }
    setup.chroot = seeds.zookeeper_options.chroot;
    if (!setup.random) {
        setup.random = [generator = std::mt19937_64(std::random_device()())]() mutable {
            return generator();
        };
    }
    return setup;
}

}  // namespace

Result<std::shared_ptr<Backend>> make_backend(transport::HttpClient& http, const Seeds& seeds,
                                              SessionSetup setup) {
    for (const auto& [scheme, credential] : seeds.zookeeper_options.auth_data) {
        if (equals_ignoring_case(scheme, "sasl")) {
            return Error{.kind = ErrorKind::unsupported,
                         .message =
                             "zookeeper: SASL is not supported. Use digest (auth_data) or a "
                             "client certificate"};
        }
    }
    auto permissions = permissions_of(seeds);
    if (!permissions) {
        return std::move(permissions).error();
    }
    auto session = Session::create(http, seeds, complete(std::move(setup), seeds));
    return std::shared_ptr<Backend>(
        std::make_shared<ZookeeperBackend>(http, std::move(session), *std::move(permissions)));
}

}  // namespace patroni::dcs::zookeeper
