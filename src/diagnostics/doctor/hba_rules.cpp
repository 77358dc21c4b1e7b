#include "doctor/hba_rules.hpp"

#include "base/host.hpp"
#include "base/text.hpp"

#include <algorithm>
#include <utility>

namespace patroni::doctor {
namespace {

Match match_if(bool is_true) {
    return is_true ? Match::yes : Match::no;
}

bool is_indirect(std::string_view name) {
    return name.find_first_of("+/@") == 0 || name == "samerole" || name == "samegroup";
}

Match match_type(const std::string& type, const Login& login) {
    const bool is_local = login.address == k_unix_socket;
    if (type == "local" || (is_local && type.starts_with("host"))) {
        return match_if(is_local && type == "local");
    }
    if (type == "hostssl" || type == "hostnossl") {
        return login.uses_tls ? match_if(*login.uses_tls == (type == "hostssl")) : Match::maybe;
    }
    return type == "host" ? Match::yes : Match::maybe;
}

/// "all" does not include physical replication. A file can contain any keyword.
Match match_database(std::string_view name, const Login& login) {
    if ((login.database.empty() && !name.starts_with('@')) || name == "replication") {
        return match_if(login.database.empty() && name == "replication");
    }
    if (is_indirect(name) || (name == "sameuser" && login.user.empty())) {
        return Match::maybe;
    }
    return match_if(name == "all" || name == login.database ||
                    (name == "sameuser" && login.user == login.database));
}

Match match_user(std::string_view name, const Login& login) {
    if (name == "all") {
        return Match::yes;
    }
    return is_indirect(name) || login.user.empty() ? Match::maybe : match_if(name == login.user);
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
        return rule.address == "all" || rule.type == "local" ? Match::yes : Match::maybe;
    }
    bool is_inside = client.size() == network.size();
    for (std::size_t i = 0; is_inside && i < client.size(); ++i) {
        is_inside = (client[i] & mask[i]) == (network[i] & mask[i]);
    }
    return match_if(is_inside);
}

}  // namespace

Admission admission_of(const std::vector<HbaRule>& rules, const Login& login) {
    Admission admission;
    Match match = Match::no;
    for (auto rule = rules.begin(); rule != rules.end() && match != Match::yes; ++rule) {
        match = std::min({match_type(rule->type, login), match_address(*rule, login),
                          match_any(rule->databases, &match_database, login),
                          match_any(rule->users, &match_user, login)});
        if (match != Match::no) {
            admission.rules.push_back(*rule);
        }
    }
    const auto rejecting = std::ranges::count(admission.rules, "reject", &HbaRule::method);
    if (rejecting < std::ssize(admission.rules)) {
        admission.is_admitted = match == Match::yes && rejecting == 0 ? Match::yes : Match::maybe;
    }
    return admission;
}

bool refuses(const std::vector<HbaRule>& rules, const Login& login) {
    return !rules.empty() && admission_of(rules, login).is_admitted == Match::no;
}

std::string login_text(const Login& login) {
    std::string text = login.user.empty() ? "any user" : "user " + shown_word(login.user);
    text +=
        login.database.empty() ? " for replication" : ", database " + shown_word(login.database);
    if (login.address == k_unix_socket) {
        return text + ", on the Unix socket";
    }
    return login.address.empty() ? text : text + ", from " + shown_word(login.address);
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
