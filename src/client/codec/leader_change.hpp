#pragma once

#include <patroni/maintenance_tasks.hpp>

#include <variant>

namespace patroni::codec {

/// True for a switchover or failover.
inline bool changes_leader(const OperationPlan& plan) {
    return std::holds_alternative<Switchover>(plan.action) ||
           std::holds_alternative<Failover>(plan.action);
}

}  // namespace patroni::codec
