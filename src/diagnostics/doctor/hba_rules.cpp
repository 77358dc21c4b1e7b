#include "doctor/hba_rules.hpp"

#include "base/host.hpp"
#include "base/text.hpp"

#include <algorithm>
#include <utility>

namespace patroni::doctor {
namespace {

enum class Match { no, maybe, yes };

Match match_if(bool is_true) {
    return is_true ? Match::yes : Match::no;
}

bool is_indirect(std::string_view name) {
    return name.find_first_of("+/@") == 0 || name == "samerole" || name == "samegroup";
}

Match match_type(const std::string& type, const Login& login) {
    if (type == "hostssl" || type == "hostnossl") {
        return login.uses_tls ? match_if(*login.uses_tls == (type == "hostssl")) : Match::maybe;
    }
    return type == "host" ? Match::yes : type == "local" ? Match::no : Match::maybe;
}

/// "all" does not include physical replication.
Match match_database(std::string_view name, const Login& login) {
    if (login.database.empty() || name == "replication") {
        return match_if(login.database.empty() && name == "replication");
    }
    return is_indirect(name) ? Match::maybe
                             : match_if(name == "all" || name == login.database ||
                                        (name == "sameuser" && login.user == login.database));
}

Match match_user(std::string_view name, const Login& login) {
    return is_indirect(name) ? Match::maybe : match_if(name == "all" || name == login.user);
}

Match match_any(const std::string& names, Match (*match)(std::string_view, const Login&),
                const Login& login) {
    Match best = Match::no;
    for (const std::string_view name : split(names, ',')) {
        best = std::max(best, match(name, login));
    }
    return best;
}

Match match_address(const HbaRule& rule, const Login& login) {
    const std::string network = address_bytes(rule.address);
    const std::string mask = address_bytes(rule.netmask);
    const std::string client = address_bytes(login.address);
    if (network.empty() || mask.size() != network.size() || client.empty()) {
        return rule.address == "all" ? Match::yes : Match::maybe;
    }
    bool is_inside = client.size() == network.size();
    for (std::size_t i = 0; is_inside && i < client.size(); ++i) {
        is_inside = (client[i] & mask[i]) == (network[i] & mask[i]);
    }
    return match_if(is_inside);
}

}  // namespace

bool refuses(const std::vector<HbaRule>& rules, const Login& login) {
    for (const HbaRule& rule : rules) {
        const Match match = std::min({match_type(rule.type, login), match_address(rule, login),
                                      match_any(rule.databases, &match_database, login),
                                      match_any(rule.users, &match_user, login)});
        if (rule.method == "reject" ? match == Match::yes : match != Match::no) {
            return rule.method == "reject";
        }
    }
    return !rules.empty();
}

std::vector<Login> admitted_logins(const std::vector<HbaRule>& rules) {
    std::vector<Login> logins;
    for (const HbaRule& rule : rules) {
        // A rule for one address is often for a member, and differs between the hosts.
        const bool is_single = address_bytes(rule.netmask).ends_with('\xff');
        if (!rule.type.starts_with("host") || rule.method == "reject" || is_single ||
            rule.address.starts_with("127.")) {
            continue;
        }
        const std::string_view database = split(rule.databases, ',').front();
        const std::string_view user = split(rule.users, ',').front();
        Login login{std::string(user), std::string(database), rule.address};
        if (database != "replication" && database != "sameuser" && !is_indirect(database) &&
            !is_indirect(user) && !refuses(rules, login)) {
            logins.push_back(std::move(login));
        }
    }
    return logins;
}

}  // namespace patroni::doctor
