#include "monitor/store_warning.hpp"

#include <chrono>

namespace patroni::monitor {
namespace {

constexpr std::chrono::milliseconds k_wait_for_reason{2000};

bool rejects_client(const Error& error) {
    return error.kind == ErrorKind::unauthorized || error.kind == ErrorKind::tls;
}

}  // namespace

void StoreWarning::add(const std::shared_ptr<Listener>& listener) {
    std::erase_if(listeners_, [](const auto& one) { return one.expired(); });
    listeners_.push_back(listener);
}

bool StoreWarning::is_rejection() const noexcept {
    return reason_ && rejects_client(*reason_);
}

void StoreWarning::on_lost(const Error& error) {
    if (is_rejection()) {
        return;  // The failure of another endpoint must not hide it.
    }
    const bool is_first = !reason_;
    reason_ = error;
    if (is_rejection()) {
        timer_.start(std::chrono::milliseconds(0), [this] { warn(); });
    } else if (is_first) {
        timer_.start(k_wait_for_reason, [this] { warn(); });
    }
}

void StoreWarning::on_connected() {
    timer_.stop();
    reason_.reset();
    if (!text_.empty()) {
        text_.clear();
        notify();
    }
}

void StoreWarning::stop() {
    timer_.stop();
    listeners_.clear();
}

void StoreWarning::warn() {
    if (!has_cluster_()) {
        return timer_.start(k_wait_for_reason, [this] { warn(); });
    }
    text_ = "the DCS cannot be read, so the members are queried instead: " + to_line(*reason_);
    notify();
}

/// A listener may destroy the Monitor, and with it this object.
void StoreWarning::notify() const {
    const std::string text = text_;
    for (const auto& weak : std::vector(listeners_)) {
        if (const auto listener = weak.lock()) {
            (*listener)(text);
        }
    }
}

}  // namespace patroni::monitor
