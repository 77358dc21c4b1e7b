// Which logins a new pg_hba list, or a new value of `ssl`, would end. Nothing here does I/O.
#pragma once

#include "change_steps/needed_logins.hpp"

#include <patroni/types/finding.hpp>
#include <patroni/types/value.hpp>

#include <vector>

namespace patroni::change_steps {

/// True if the change can alter which logins pg_hba.conf admits.
bool affects_logins(const Value& before, const Value& after);

/// Returns a refusal if replicas or Patroni are certainly locked out, and a doubt if open sessions
/// are. What cannot be decided is a warning.
std::vector<Finding> hba_lockouts(const ConfigEdit& edit);

}  // namespace patroni::change_steps
