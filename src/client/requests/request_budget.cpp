#include "requests/request_budget.hpp"

#include <algorithm>

namespace patroni {

std::chrono::milliseconds poll_interval(std::size_t requests) {
    constexpr std::chrono::milliseconds k_per_request{500};
    return k_per_request * static_cast<int>(std::max<std::size_t>(1, requests));
}

void RequestBudget::set(bool is_urgent, std::size_t members, Time now) {
    add_tokens(now);
    is_urgent_ = is_urgent;
    const double burst = std::max(burst_, 2 * static_cast<double>(members));
    tokens_ += burst - burst_;
    burst_ = burst;
}

void RequestBudget::spend(std::size_t requests, Time now) {
    add_tokens(now);
    tokens_ -= static_cast<double>(requests);
}

void RequestBudget::limit_debt() {
    constexpr double k_overview_requests = 8;
    tokens_ = std::max(tokens_, -burst_ - k_overview_requests);
}

RequestBudget::Time RequestBudget::ready_at(std::size_t requests) const {
    const double needed = is_urgent_ ? 1 : std::clamp(static_cast<double>(requests), 1.0, burst_);
    const std::chrono::duration<double> wait(std::max(0.0, needed - tokens_) / rate());
    return counted_at_ + std::chrono::ceil<std::chrono::milliseconds>(wait);
}

double RequestBudget::rate() const {
    constexpr double k_per_second = 0.4;
    constexpr double k_urgent_per_second = 1.6;
    return is_urgent_ ? k_urgent_per_second : k_per_second;
}

void RequestBudget::add_tokens(Time now) {
    const std::chrono::duration<double> elapsed = now - counted_at_;
    tokens_ = std::min(burst_, tokens_ + elapsed.count() * rate());
    counted_at_ = now;
}

}  // namespace patroni
