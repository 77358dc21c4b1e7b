#pragma once

#include "change_rules/member_statuses.hpp"

#include <chrono>
#include <map>
#include <optional>
#include <string>

namespace patroni::change_rules {

/// Decides when a cluster may be read from its members again. No I/O.
///
/// That read sends `GET /cluster`, `/config` and `/history`. If a member has lost its DCS, each of
/// them occupies one of its five threads for `retry_timeout`, and failsafe mode stops working. So
/// `GET /patroni` must first show a change, or a new contact with the DCS.
class ReadSchedule {
public:
    using Time = std::chrono::steady_clock::time_point;

    void on_statuses(const Statuses& statuses);
    void on_read(bool is_complete, Time now);
    bool is_due(Time now) const;

private:
    static constexpr std::chrono::seconds k_first_delay{10};

    Statuses last_;
    bool has_changed_ = false;      ///< Since the last read.
    bool has_reached_dcs_ = false;  ///< Since the last read.
    std::optional<Time> read_at_;
    std::optional<std::chrono::seconds> delay_;  ///< After a read that has failed.
};

}  // namespace patroni::change_rules
