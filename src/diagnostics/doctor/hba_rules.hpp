#pragma once

#include "doctor/server_facts.hpp"

#include <vector>

namespace patroni::doctor {

enum class Match { no, maybe, yes };

struct Admission {
    /// `maybe` if that depends on a host name, a role, a regular expression, a file, or on an
    /// unknown part of the login.
    Match is_admitted = Match::no;
    std::vector<HbaRule> rules = {};  ///< Those that can be the first to match.
};

Admission admission_of(const std::vector<HbaRule>& rules, const Login& login);

/// True if there are rules, and it is certain that they refuse the login.
bool refuses(const std::vector<HbaRule>& rules, const Login& login);

/// Returns "user app, database shop, from 10.0.0.7", escaped.
std::string login_text(const Login& login);

/// Returns a login for each rule that admits clients of databases from other hosts. "all" stands
/// for any other user or database.
std::vector<Login> admitted_logins(const std::vector<HbaRule>& rules);

}  // namespace patroni::doctor
