#pragma once

#include "doctor/server_facts.hpp"

#include <vector>

namespace patroni::doctor {

/// True if it is certain that these rules refuse the login. A rule with a host name, a role, a
/// regular expression or a file may admit it.
bool refuses(const std::vector<HbaRule>& rules, const Login& login);

/// Returns a login for each rule that admits clients of databases from other hosts. "all" stands
/// for any other user or database.
std::vector<Login> admitted_logins(const std::vector<HbaRule>& rules);

}  // namespace patroni::doctor
