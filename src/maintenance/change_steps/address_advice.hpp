// If a task fails because no published address works, its result names `Seeds::addresses`.
#pragma once

#include "change_rules/operation_result.hpp"
#include "change_steps/session.hpp"

#include <patroni/maintenance_tasks.hpp>

#include <string>

namespace patroni::change_steps {

/// Reads a status if a request has not reached its member, and the task has not read one.
void check_addresses(Session& session, const std::string& cluster,
                     const Result<change_rules::OperationResult>& sent);

void add_address_advice(const Session& session, std::string& message);
void add_address_advice(const Session& session, ChangeReport& report);
void add_address_advice(const Session& session, StepsReport& report);

}  // namespace patroni::change_steps
