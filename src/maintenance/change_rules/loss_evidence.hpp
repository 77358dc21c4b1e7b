#pragma once

#include "change_rules/catch_up.hpp"

#include <patroni/maintenance_tasks.hpp>
#include <patroni/types/history.hpp>

#include <cstdint>
#include <optional>
#include <string>

namespace patroni::change_rules {

/// Whether a leader change has lost WAL.
struct DataLoss {
    enum class Kind { none, lost, unknown };
    Kind kind = Kind::none;
    std::string message = {};  ///< Empty for `none`.
};

/// Collects the last position of the old primary and the switch point, which is the end of its
/// timeline on the new primary. No I/O.
class LossEvidence {
public:
    /// `reported` is the position of the primary before the change, if it responded.
    LossEvidence(const OperationPlan& plan, const std::optional<WalPosition>& reported);

    void on_old_primary(const MemberStatus& status);
    /// Needs every state of the DCS, because the new leader overwrites the last position.
    void on_cluster(const Cluster& now);
    void on_history(const History& history);

    /// False also if there will be none: Patroni before 1.4 reports no timelines.
    bool awaits_switch_point() const { return timeline_ && !switch_point_; }
    /// True if the last position is that of a clean shutdown.
    bool has_final_position() const { return is_final_; }

    DataLoss result(const std::string& new_leader) const;

private:
    std::string old_name_;  ///< Empty if unknown.
    bool can_shut_down_ = false;
    bool has_new_leader_ = false;
    bool is_final_ = false;
    std::optional<std::int64_t> timeline_;
    std::optional<Lsn> last_position_;
    std::optional<Lsn> switch_point_;
};

}  // namespace patroni::change_rules
