#include "base/cluster_name.hpp"
#include "base/deadline_after.hpp"
#include "base/logging.hpp"
#include "base/start_thread.hpp"
#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "codec/roster_types.hpp"
#include "dcs/find_endpoints.hpp"
#include "entry_points/shared_store.hpp"
#include "monitor/blocked_call.hpp"
#include "monitor/monitor_impl.hpp"
#include "monitor/until_stopped.hpp"
#include "roster/listing.hpp"

#include <future>

namespace patroni {
namespace {

std::unique_ptr<dcs::Backend> store_of(CallLoop& loop, const Seeds& seeds) {
    if (seeds.endpoints.empty() && !dcs::must_find_endpoints(seeds)) {
        throw Failure(Error{.kind = ErrorKind::config, .message = "the seeds have no endpoint"});
    }
    return is_store(seeds.kind) ? open_store(loop, seeds).value() : nullptr;
}

void log_event(const Log& log, const TopologyEvent& event) {
    using Kind = TopologyEvent::Kind;
    const bool is_warning =
        event.kind == Kind::cut || event.kind == Kind::split || event.kind == Kind::ended;
    std::string message(to_string(event.kind));
    if (!event.now->scope.empty()) {
        message.insert(0, escape_untrusted(event.now->scope) + ": ");
    }
    if (!event.member.empty()) {
        message += " " + escape_untrusted(event.member);
    }
    if (!event.why.empty()) {
        message += ": " + event.why;
    }
    write_log(log, is_warning ? LogLevel::warning : LogLevel::info, std::move(message));
}

Log log_until(const std::stop_token& stop, const Log& log) {
    return {log.level, until_stopped(stop, log.write)};
}

/// After the Monitor, another thread can destroy its loop at any time.
Operation cancellable_until(std::stop_token stop, Operation operation) {
    return Operation([stop = std::move(stop), operation = std::move(operation)]() mutable {
        if (!stop.stop_requested()) {
            operation.cancel();
        }
    });
}

}  // namespace

Monitor::Impl::Impl(Runtime* runtime, Seeds seeds, MonitorOptions options)
    : source_{seeds, options.member_tls},
      own_(runtime == nullptr ? std::make_unique<Runtime>() : nullptr),
      runtime_(runtime == nullptr ? *own_ : *runtime),
      loop_(&runtime_, {.log = log_until(user_detached(), options.log)}) {
    if (own_) {
        impl_of(*own_).awaits_logins = true;
    }
    store_ = store_of(loop_, seeds);
    watcher_ = std::make_shared<ClusterWatcher>(
        loop_.http(), std::move(seeds), store_.get(),
        std::make_shared<const TlsSettings>(std::move(options.member_tls)), options.known,
        routing::LiveCluster::Options{{options.lock_grace, options.early_hold},
                                      {options.planned_hold, options.hold_limit}});
    hang_watch_ = std::make_shared<HangWatch>(loop_.http().context(), watcher_, store_ != nullptr);
    identity_checks_ =
        std::make_shared<monitor::IdentityChecks>(loop_.http().context(), watcher_, loop_.log());
    status_calls_ = std::make_shared<monitor::StatusCalls>(
        loop_, watcher_->dispatcher(), store_.get(), source_.seeds, source_.member_tls, roster());
    if (options.log.is_enabled(LogLevel::warning)) {
        const Log log = log_until(user_detached(), options.log);
        watcher_->add(
            user_callback(runtime_, ClusterWatcher::Listener(std::bind_front(log_event, log))));
    }
    Log warnings = log_until(user_detached(), options.log);
    warnings.write = user_callback(runtime_, std::move(warnings.write));
    store_log_ =
        std::make_shared<monitor::StoreWarning::Listener>([warnings](const std::string& text) {
            if (!text.empty()) {
                write_log(warnings, LogLevel::warning, text);
            }
        });
    watcher_->store_warning().add(store_log_);
    watcher_->set_warning_log(warnings);
    notice_log_ = std::make_shared<monitor::NoticeLog>(warnings);
    post([warnings](ClusterWatcher& watcher) { watcher.start(warnings); });
    if (own_) {
        impl_of(*own_).on_discarded_exception = [this, is_logging = false]() mutable {
            // The log itself may throw, which leads here again.
            if (!std::exchange(is_logging, true)) {
                write_log(loop_.log(), LogLevel::warning,
                          "a callback has thrown an exception, and the Monitor continues");
                is_logging = false;
            }
        };
        thread_ = start_thread([this] { runtime_.run_until_stopped(); });
    }
}

Monitor::Impl::~Impl() {
    closed_.request_stop();
    if (thread_.joinable()) {
        // Posted, so that the selections that were started before are ended too.
        runtime_.post([this] { runtime_.stop(); });
        thread_.join();
    }
    if (own_) {
        impl_of(*own_).on_discarded_exception = nullptr;  // It uses `loop_`, which ends first.
    }
    status_calls_.reset();
    identity_checks_->stop();
    hang_watch_->stop();
    watcher_->stop();
}

void Monitor::Impl::destroy(Impl* impl) {
    std::unique_ptr<Impl> owned(impl);
    abandon_if_inherited(owned);
    // Unlike a Monitor, a pool may be destroyed while another thread runs the user's loop.
    if (owned && !impl->own_ && impl->user_detached_.stop_requested()) {
        impl_of(impl->runtime_).destroy_later(std::move(owned));
    }
}

void Monitor::Impl::detach_user() {
    if (!own_ || runtime_.running_in_this_thread()) {
        user_detached_.request_stop();
        return;
    }
    run_and_wait([this] { user_detached_.request_stop(); });
}

void Monitor::Impl::run_and_wait(const std::function<void()>& work) {
    // ThreadSanitizer reports a false race for promise<void>, whose code is inside libc++.so.
    std::promise<bool> done;
    const std::future<bool> is_done = done.get_future();
    runtime_.post([&work, done = std::move(done)]() mutable {
        work();
        done.set_value(true);
    });
    is_done.wait();
}

void Monitor::Impl::close() {
    closed_.request_stop();
    post([](ClusterWatcher& watcher) { watcher.refuse_selections(); });
}

void Monitor::Impl::forget(std::string scope) {
    auto forget_cluster = [scope = std::move(scope),
                           calls = std::weak_ptr(status_calls_)](ClusterWatcher& watcher) {
        if (const auto statuses = calls.lock()) {
            statuses->on_cluster_forgotten(watcher.resolve(scope));
        }
        watcher.forget(scope);
    };
    if (own_ && !runtime_.running_in_this_thread()) {
        run_and_wait([&] { forget_cluster(*watcher_); });
    } else {
        post(std::move(forget_cluster));
    }
    const std::lock_guard lock(observed_mutex_);
    observed_.clear();  // The next call of `observe` states its interest again.
}

void Monitor::Impl::report_change(const Cluster& before,
                                  const std::optional<Outcome>& outcome) const {
    const PublishedMember* leader = before.find(before.leader.value_or(""));
    if (leader == nullptr || !outcome ||
        outcome->new_leader.value_or(leader->name) == leader->name) {
        return;
    }
    const Selector cluster{.scope = ClusterName::parse(before.scope).scope, .group = before.group};
    post([cluster, former = *leader](ClusterWatcher& watcher) {
        watcher.report_former_leader(cluster, former);
    });
}

void Monitor::Impl::log_notice(const HostPort& postgres, monitor::Notice notice) const {
    if (notice_log_->admit(notice)) {
        post([log = notice_log_, server = postgres.text(),
              notice = std::move(notice)](ClusterWatcher&) { log->write(server, notice); });
    }
}

void Monitor::Impl::report_session_opened(const HostPort& postgres) const {
    post([log = notice_log_, server = postgres.text()](ClusterWatcher&) {
        log->on_session_opened(server);
    });
}

template <class Start>
Operation Monitor::Impl::start_on_loop(Start start) const {
    const auto running = std::make_shared<Operation>();
    const std::weak_ptr<monitor::StatusCalls> weak = status_calls_;
    runtime_.post([weak, running, start = std::move(start)]() mutable {
        if (const auto calls = weak.lock()) {
            *running = start(*calls);
        }
    });
    const auto cancel = [&runtime = runtime_, weak, running] {
        if (weak.expired()) {
            return;
        }
        runtime.post([weak, running] {
            if (!weak.expired()) {
                running->cancel();
            }
        });
    };
    return only_for(owner(), Operation(cancel));
}

Operation Monitor::Impl::start_status(std::string scope, std::chrono::milliseconds timeout,
                                      Callback<void(Result<StatusReport>)> done) const {
    return start_on_loop(
        [scope = std::move(scope), limit = or_default(timeout, Client::default_timeout),
         done = user_callback(runtime_, std::move(done))](monitor::StatusCalls& calls) mutable {
            return calls.status(std::move(scope), limit, std::move(done));
        });
}

Operation Monitor::Impl::start_discover(std::chrono::milliseconds timeout,
                                        Callback<void(Result<Discovery>)> done) const {
    return start_on_loop(
        [limit = or_default(timeout, Client::default_timeout),
         done = user_callback(runtime_, std::move(done))](monitor::StatusCalls& calls) mutable {
            return calls.discover(limit, std::move(done));
        });
}

template <class T, class Start>
T Monitor::Impl::block(std::string_view name, Start start) const {
    refuse_if_inherited(owner());
    if (runtime_.running_in_this_thread()) {
        throw Failure(Error{.kind = ErrorKind::config,
                            .message = "Monitor::" + std::string(name) +
                                       " cannot wait in a callback: use start_" +
                                       std::string(name)});
    }
    const auto blocked = std::make_shared<BlockedCall<T>>();
    const auto end = [&] { blocked->end(monitor_closed()); };
    const std::stop_callback on_close(closed_.get_token(), end);
    const std::stop_callback on_gone(user_detached(), end);
    start([blocked](Result<T> result) { blocked->end(std::move(result)); });
    return blocked->wait().value();
}

void Monitor::Impl::watch_for_hangs(std::weak_ptr<ReadPool> pool) const {
    runtime_.post([weak = std::weak_ptr(hang_watch_), pool = std::move(pool)] {
        if (const auto watch = weak.lock()) {
            watch->add(pool);
        }
    });
}

void Monitor::Impl::start_identity_check(monitor::ConnectedServer server,
                                         Callback<void(Result<void>)> done) const {
    runtime_.post([weak = std::weak_ptr(identity_checks_), server = std::move(server),
                   done = user_callback(runtime_, std::move(done))]() mutable {
        if (const auto checks = weak.lock()) {
            checks->add(std::move(server), std::move(done));
        }
    });
}

/// The watcher assigns the number on the loop, after the Operation was returned.
template <class... Arguments>
Operation Monitor::Impl::add(Arguments... arguments) const {
    struct State {
        int number = 0;
        bool cancelled = false;
    };
    const auto state = std::make_shared<State>();
    post([state, ... arguments = std::move(arguments)](ClusterWatcher& watcher) mutable {
        state->number = watcher.add(std::move(arguments)...);
        if (state->cancelled) {
            watcher.remove(state->number);
        }
    });
    const auto cancel = [&runtime = runtime_, weak = std::weak_ptr(watcher_), state] {
        if (weak.expired()) {
            return;
        }
        runtime.post([weak, state] {
            state->cancelled = true;
            if (const auto watcher = weak.lock(); watcher && state->number != 0) {
                watcher->remove(state->number);
            }
        });
    };
    return only_for(owner(), Operation(cancel));
}

std::shared_ptr<const Topology> Monitor::Impl::topology(std::string_view scope,
                                                        std::optional<int> group) const {
    if (owner().is_inherited()) {
        return nullptr;
    }
    return watcher_->topology(std::string(scope), group);
}

void Monitor::Impl::observe(std::string_view scope) {
    if (owner().is_inherited()) {
        return;
    }
    const std::lock_guard lock(observed_mutex_);
    if (!observed_.contains(scope)) {
        post([scope = *observed_.emplace(scope).first](ClusterWatcher& watcher) {
            watcher.add_interest(scope, {.is_observed = true});
        });
    }
}

/// A selection of the primary ends when the leader has responded after a freeze.
bool Monitor::Impl::await_write_permission(const Selector& pool) const {
    if (watcher_->may_write(pool.scope, pool.group)) {
        return true;
    }
    if (runtime_.running_in_this_thread()) {
        return false;
    }
    constexpr std::chrono::milliseconds k_wait = observe::k_late_response;
    const auto blocked = std::make_shared<BlockedCall<void>>();
    add(pool, k_wait,
        ClusterWatcher::SelectionCallback([blocked](const auto&) { blocked->end({}); }));
    blocked->wait_for(k_wait);
    return watcher_->may_write(pool.scope, pool.group);
}

Selection Monitor::Impl::select_until(std::stop_token stop, Selector selector,
                                      std::chrono::milliseconds wait,
                                      std::stop_token caller_gone) const {
    if (runtime_.running_in_this_thread()) {
        throw Failure(Error{.kind = ErrorKind::config,
                            .message = "Monitor::select cannot wait in a callback: use "
                                       "start_select"});
    }
    const auto blocked = std::make_shared<BlockedCall<Selection>>();
    const auto end = [&] { blocked->end(monitor_closed()); };
    const std::stop_callback on_close(closed_.get_token(), end);
    const std::stop_callback on_gone(std::move(caller_gone), end);
    Callback<void(Result<Selection>)> done = [blocked](Result<Selection> result) {
        blocked->end(std::move(result));
    };
    Operation selection = add(std::move(selector), wait, user_callback(runtime_, std::move(done)));
    const std::stop_callback on_stop(std::move(stop), [&] {
        blocked->end(selection_cancelled());
        selection.cancel();
    });
    return blocked->wait().value();
}

Operation Monitor::Impl::start_events(ClusterWatcher::Listener listener) const {
    return add(user_callback(runtime_, std::move(listener)));
}

Monitor::Monitor(std::string_view source, MonitorOptions options)
    : Monitor(Seeds::from_url(source).value(), std::move(options)) {}
Monitor::Monitor(Seeds seeds, MonitorOptions options)
    : impl_(new Impl(nullptr, std::move(seeds), std::move(options)), &Impl::destroy) {}
Monitor::Monitor(Runtime& runtime, Seeds seeds, MonitorOptions options)
    : impl_(new Impl(&runtime, std::move(seeds), std::move(options)), &Impl::destroy) {}

Monitor::~Monitor() {
    // Otherwise it ends right here, on the thread of its callbacks.
    const bool may_still_call = impl_->has_own_thread() || impl_.use_count() > 1;
    if (may_still_call && !impl_->owner().is_inherited()) {
        impl_->detach_user();
    }
}

std::shared_ptr<const Topology> Monitor::topology(std::string_view scope,
                                                  std::optional<int> group) const {
    impl_->observe(scope);
    return impl_->topology(scope, group);
}

Known Monitor::known() const {
    refuse_if_inherited(impl_->owner());
    return to_known(impl_->roster()->known());
}

void Monitor::remember(const Known& known) {
    refuse_if_inherited(impl_->owner());
    impl_->roster()->remember(roster::adopt(known, impl_->source().seeds.kind));
}

bool Monitor::forget_member(std::string_view member, std::string_view scope) {
    refuse_if_inherited(impl_->owner());
    return impl_->roster()->forget(member, scope, wall_now()).value();
}

StatusReport Monitor::status(std::string_view scope, std::chrono::milliseconds timeout) {
    return impl_->block<StatusReport>("status", [&](Callback<void(Result<StatusReport>)> done) {
        impl_->start_status(std::string(scope), timeout, std::move(done));
    });
}

Discovery Monitor::discover(std::chrono::milliseconds timeout) {
    return impl_->block<Discovery>("discover", [&](Callback<void(Result<Discovery>)> done) {
        impl_->start_discover(timeout, std::move(done));
    });
}

Operation Monitor::start_status(std::string_view scope, std::chrono::milliseconds timeout,
                                Callback<void(Result<StatusReport>)> done) {
    refuse_if_inherited(impl_->owner());
    refuse_if_empty(done);
    done = until_stopped(impl_->user_detached(), std::move(done));
    return cancellable_until(impl_->user_detached(),
                             impl_->start_status(std::string(scope), timeout, std::move(done)));
}

Operation Monitor::start_discover(std::chrono::milliseconds timeout,
                                  Callback<void(Result<Discovery>)> done) {
    refuse_if_inherited(impl_->owner());
    refuse_if_empty(done);
    done = until_stopped(impl_->user_detached(), std::move(done));
    return cancellable_until(impl_->user_detached(),
                             impl_->start_discover(timeout, std::move(done)));
}

void Monitor::forget_cluster(std::string_view scope) {
    refuse_if_inherited(impl_->owner());
    impl_->forget(std::string(scope));
}

Selection Monitor::select(Selector selector, std::chrono::milliseconds wait) {
    return select_until(std::stop_token(), std::move(selector), wait);
}

Selection Monitor::select_until(std::stop_token stop, Selector selector,
                                std::chrono::milliseconds wait) {
    refuse_if_inherited(impl_->owner());
    return impl_->select_until(std::move(stop), std::move(selector), wait, impl_->user_detached());
}

Operation Monitor::start_select(Selector selector, std::chrono::milliseconds wait,
                                Callback<void(Result<Selection>)> done) {
    refuse_if_inherited(impl_->owner());
    refuse_if_empty(done);
    done = until_stopped(impl_->user_detached(), std::move(done));
    Operation operation =
        impl_->add(std::move(selector), wait, user_callback(impl_->runtime(), std::move(done)));
    return cancellable_until(impl_->user_detached(), std::move(operation));
}

Operation Monitor::start_events(Callback<void(const TopologyEvent&)> listener) {
    refuse_if_inherited(impl_->owner());
    refuse_if_empty(listener);
    listener = until_stopped(impl_->user_detached(), std::move(listener));
    Operation operation =
        impl_->add(ClusterWatcher::Observer{user_callback(impl_->runtime(), std::move(listener))});
    return cancellable_until(impl_->user_detached(), std::move(operation));
}

void Monitor::close() {
    if (!impl_->owner().is_inherited()) {
        impl_->close();
    }
}

}  // namespace patroni
