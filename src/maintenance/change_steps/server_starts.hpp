// The evidence that a failed change has had no effect.
#pragma once

#include "change_rules/operation_result.hpp"
#include "change_steps/requests.hpp"

#include <map>
#include <optional>
#include <string>

namespace patroni::change_steps {

/// When PostgreSQL was started on the members that a change would stop. Patroni stops PostgreSQL to
/// demote a leader, so a server that still has the same start was neither demoted nor restarted.
class ServerStarts {
public:
    /// For a leader change, `primary_started` is that of the server that it replaces. For a
    /// restart, the starts are in the steps of `sent`.
    ServerStarts(const OperationPlan& plan, const change_rules::OperationResult& sent,
                 const std::optional<Timestamp>& primary_started);

    /// Queries the members. False if one of them has stopped since, or if that is unknown.
    bool are_unchanged(Requests& requests) const;

private:
    const OperationPlan& plan_;
    std::map<std::string, std::optional<Timestamp>> starts_;  ///< By member.
};

}  // namespace patroni::change_steps
