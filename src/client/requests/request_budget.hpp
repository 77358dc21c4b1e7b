#pragma once

#include <chrono>
#include <cstddef>

namespace patroni {

/// The delay between two polls during a change. Each sends this many `requests`, so there are at
/// most two in a second.
std::chrono::milliseconds poll_interval(std::size_t requests);

/// Limits the requests of one client to the members of one cluster, as a token bucket. The rates
/// are below the documented 0.5 and 2 requests a second, which leaves room for the burst.
class RequestBudget {
public:
    using Time = std::chrono::steady_clock::time_point;

    /// `is_urgent`: a caller waits for a primary. The burst is enough to query `members` twice.
    void set(bool is_urgent, std::size_t members, Time now);
    void spend(std::size_t requests, Time now);
    /// Allows a new burst, after an event that is rare and decides where writes go.
    void refill() { tokens_ = burst_; }
    /// Forgives what has been overdrawn beyond one burst and the requests for `GET /cluster`.
    void limit_debt();
    /// When this many requests may be sent. If it is urgent, a round may overdraw the budget.
    Time ready_at(std::size_t requests = 1) const;

private:
    static constexpr double k_min_burst = 6;

    double rate() const;
    void add_tokens(Time now);

    bool is_urgent_ = false;
    double burst_ = k_min_burst;
    double tokens_ = k_min_burst;  ///< At `counted_at_`. A round can make it negative.
    Time counted_at_{};
};

}  // namespace patroni
