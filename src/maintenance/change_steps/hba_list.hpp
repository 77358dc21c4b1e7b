// The list `postgresql.pg_hba`, in the form in which PostgreSQL reports its rules.
#pragma once

#include "change_steps/server_logins.hpp"

#include <patroni/types/value.hpp>

#include <cstdint>

namespace patroni::change_steps {

/// Returns the rules that Patroni writes for a dynamic configuration; none if it leaves the file
/// alone. A line that cannot be read without its host becomes a rule that may match any login.
HbaRules hba_rules_of(const Value& config, std::int64_t server_version);

/// Returns the rules that a change makes Patroni write; none if it writes no new ones.
HbaRules new_hba_rules(const Value& before, const Value& after, std::int64_t server_version);

/// False if the server shows that its pg_hba.conf does not come from the dynamic configuration,
/// whose present rules are `listed`. Its patroni.yml then has a list, or sets `hba_file`.
bool may_use_dynamic_list(const ServerLogins& server, const HbaRules& listed);

}  // namespace patroni::change_steps
