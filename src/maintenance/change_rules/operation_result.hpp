#pragma once

#include "change_rules/member_statuses.hpp"

#include <patroni/maintenance_tasks.hpp>
#include <patroni/types/store_write.hpp>

#include <optional>
#include <vector>

namespace patroni::change_rules {

/// What the members reported just before a change was sent.
struct StatusesBefore {
    Statuses statuses = {};
    WallTime at = {};
};

/// The responses to the requests of a plan, before their effect is verified.
struct OperationResult {
    /// For several members, the worst of their outcomes, in this order: unknown, rejected,
    /// unsupported, scheduled, done. A refusal beside a success is `incomplete`.
    Outcome outcome;
    std::vector<RequestResult> steps;  ///< In the order of the requests.
    /// The write to the DCS, if there was one.
    std::optional<StoreOutcome> store;
    StatusesBefore before = {};  ///< Only for a ChangeConfig that is awaited.
};

}  // namespace patroni::change_rules
