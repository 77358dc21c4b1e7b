#pragma once

#include "doctor/server_facts.hpp"

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace patroni::doctor {

enum class Match { no, maybe, yes };

struct Admission {
    /// `maybe` if that depends on a host name, a role, a regular expression, a file, or on an
    /// unknown part of the login.
    Match is_admitted = Match::no;
    std::vector<HbaRule> rules = {};  ///< Those that can be the first to match.
};

/// The rules of one pg_hba.conf. A list can have thousands, so a login is compared only with those
/// that can match its database, its user or its address.
class HbaList {
public:
    explicit HbaList(std::vector<HbaRule> rules = {});

    const std::vector<HbaRule>& rules() const { return rules_; }
    bool empty() const { return rules_.empty(); }

    Admission admission_of(const Login& login) const;
    /// True if there are rules, and it is certain that they refuse the login.
    bool refuses(const Login& login) const;
    /// Returns the ascending numbers of some rules. No other rule can match.
    std::vector<std::size_t> candidates_for(const Login& login) const;

private:
    /// The numbers of the rules by the value of one field. The empty key is for any value.
    using Index = std::map<std::string, std::vector<std::size_t>>;

    std::vector<HbaRule> rules_;
    Index databases_;
    Index users_;
    Index networks_;
    std::set<std::string> masks_;  ///< Those of `networks_`, as bytes.
};

/// Returns "user app, database shop, from 10.0.0.7", escaped.
std::string login_text(const Login& login);

/// Returns a login for each rule that admits clients of databases from other hosts. "all" stands
/// for any other user or database.
std::vector<Login> admitted_logins(const HbaList& list);

}  // namespace patroni::doctor
