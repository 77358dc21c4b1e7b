#include "transport/deadline.hpp"

#include "base/clock.hpp"

#include <algorithm>
#include <utility>

namespace patroni::transport {

Deadline::Deadline(boost::asio::io_context& context, Time total, std::function<void()> expired)
    : timer_(context), total_(total), expired_(std::move(expired)) {}

void Deadline::begin_phase(Milliseconds limit) {
    phase_start_ = steady_now();
    due_ = limit.count() > 0 ? std::min(total_, phase_start_ + limit) : total_;
    if (!is_stopped_ && !timer_.reschedule(due_)) {
        timer_.start(due_, [this] {
            const auto expired = expired_;  // It may destroy this object.
            expired();
        });
    }
}

void Deadline::stop() {
    is_stopped_ = true;
    timer_.stop();
}

bool Deadline::is_total_over() const {
    return steady_now() >= total_;
}

Deadline::Milliseconds Deadline::phase_limit() const {
    return std::max(Milliseconds(0), std::chrono::round<Milliseconds>(due_ - phase_start_));
}

}  // namespace patroni::transport
