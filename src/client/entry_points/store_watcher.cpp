#include "entry_points/store_watcher.hpp"

#include "base/clock.hpp"

#include <utility>

namespace patroni {

/// Only in etcd v3 is the check so cheap that it can be more frequent than usual.
std::chrono::milliseconds close_watch_silence(Seeds::Kind kind) {
    return kind == Seeds::Kind::etcd3 ? std::chrono::seconds(3) : WatchOptions().silence;
}

StoreWatcher::StoreWatcher(boost::asio::io_context& context, std::weak_ptr<const void> store,
                           discovery::ClusterMirror mirror, std::chrono::milliseconds silence,
                           Callback<void(const StoreEvent&)> on_event)
    : context_(context),
      store_(std::move(store)),
      mirror_(std::move(mirror)),
      silence_(silence),
      on_event_(std::move(on_event)),
      timer_(context) {}

void StoreWatcher::start(dcs::Backend& backend, dcs::Resumption resumption) {
    if (is_cancelled_) {
        return;
    }
    is_started_ = true;
    operation_ = backend.start_watch({mirror_.prefix(), silence_, resumption},
                                     [self = shared_from_this()](dcs::WatchEvent event) {
                                         self->on_watch_event(std::move(event));
                                     });
}

void StoreWatcher::cancel() {
    if (std::exchange(is_cancelled_, true)) {
        return;
    }
    timer_.stop();
    if (is_started_) {
        return operation_.cancel();
    }
    Error error{.kind = ErrorKind::cancelled, .message = "cancelled before anything was sent"};
    transport::post(context_, [self = shared_from_this(), error = std::move(error)]() mutable {
        self->on_watch_event(dcs::WatchEnded{std::move(error)});
    });
}

void StoreWatcher::on_watch_event(dcs::WatchEvent event) {
    const bool is_end = std::holds_alternative<dcs::WatchEnded>(event);
    if (has_ended_ || (is_cancelled_ && !is_end)) {
        return;
    }
    publish(mirror_.on_event(std::move(event), steady_now()));
    if (has_ended_ && !is_end) {
        operation_.cancel();  // The mirror has reached its limit.
    }
    if (has_ended_ || store_.expired()) {
        timer_.stop();
    } else if (!is_cancelled_) {
        start_timer();
    }
}

/// The callback may cancel this watch, and even destroy its store.
void StoreWatcher::publish(const std::vector<StoreEvent>& events) {
    const auto self = shared_from_this();
    for (const StoreEvent& event : events) {
        if (store_.expired()) {
            is_cancelled_ = true;
            return;
        }
        has_ended_ = event.kind == StoreEvent::Kind::ended;
        if (!is_cancelled_ || has_ended_) {
            on_event_(event);
        }
        if (has_ended_) {
            return;
        }
    }
}

void StoreWatcher::start_timer() {
    const auto due = mirror_.due();
    if (!due) {
        return timer_.stop();
    }
    timer_.start(*due, [weak = weak_from_this()] {
        if (const auto self = weak.lock(); self && !self->is_cancelled_) {
            self->publish(self->mirror_.release_removals(steady_now()));
            if (!self->is_cancelled_) {
                self->start_timer();
            }
        }
    });
}

}  // namespace patroni
