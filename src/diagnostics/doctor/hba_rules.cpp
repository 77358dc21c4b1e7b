#include "doctor/hba_rules.hpp"

#include "base/host.hpp"
#include "base/text.hpp"

#include <algorithm>
#include <cstdint>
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

/// Returns the mask and the network of an address. All are bytes, of the same size.
std::string network_key(std::string address, const std::string& mask) {
    for (std::size_t i = 0; i < address.size(); ++i) {
        address[i] = static_cast<char>(address[i] & mask[i]);
    }
    return mask + address;
}

Match match_address(const HbaRule& rule, const Login& login) {
    const std::string network = address_bytes(rule.address);
    const std::string mask = address_bytes(rule.netmask);
    const std::string client = address_bytes(login.address);
    if (network.empty() || mask.size() != network.size() || client.empty()) {
        return rule.address == "all" || rule.type == "local" ? Match::yes : Match::maybe;
    }
    return match_if(client.size() == mask.size() &&
                    network_key(client, mask) == network_key(network, mask));
}

Match match_rule(const HbaRule& rule, const Login& login) {
    return std::min({match_type(rule.type, login), match_address(rule, login),
                     match_any(rule.databases, &match_database, login),
                     match_any(rule.users, &match_user, login)});
}

/// A name that can stand for others has the empty key.
std::string name_key(std::string_view name) {
    return name == "all" || name == "sameuser" || is_indirect(name) ? "" : std::string(name);
}

}  // namespace

HbaList::HbaList(std::vector<HbaRule> rules) : rules_(std::move(rules)) {
    for (std::size_t number = 0; number < rules_.size(); ++number) {
        const HbaRule& rule = rules_[number];
        for (const std::string_view name : split(rule.databases, ',')) {
            databases_[name_key(name)].push_back(number);
        }
        for (const std::string_view name : split(rule.users, ',')) {
            users_[name_key(name)].push_back(number);
        }
        const std::string network = address_bytes(rule.address);
        const std::string mask = address_bytes(rule.netmask);
        const bool is_network = !network.empty() && mask.size() == network.size();
        networks_[is_network ? network_key(network, mask) : ""].push_back(number);
        if (is_network) {
            masks_.insert(mask);
        }
    }
}

std::vector<std::size_t> HbaList::candidates_for(const Login& login) const {
    std::vector<const std::vector<std::size_t>*> fewest;
    std::size_t least = SIZE_MAX;
    const auto try_index = [&](const Index& index, std::set<std::string> keys) {
        keys.insert("");
        std::vector<const std::vector<std::size_t>*> lists;
        std::size_t count = 0;
        for (const std::string& key : keys) {
            if (const auto found = index.find(key); found != index.end()) {
                lists.push_back(&found->second);
                count += found->second.size();
            }
        }
        if (count < least) {
            least = count;
            fewest = std::move(lists);
        }
    };
    try_index(databases_, {login.database.empty() ? "replication" : login.database});
    if (!login.user.empty()) {
        try_index(users_, {login.user});
    }
    if (const std::string client = address_bytes(login.address); !client.empty()) {
        std::set<std::string> networks;
        for (const std::string& mask : masks_) {
            if (mask.size() == client.size()) {
                networks.insert(network_key(client, mask));
            }
        }
        try_index(networks_, std::move(networks));
    }
    std::vector<std::size_t> numbers;
    for (const auto* list : fewest) {
        const auto middle = numbers.insert(numbers.end(), list->begin(), list->end());
        std::ranges::inplace_merge(numbers, middle);
    }
    numbers.erase(std::ranges::unique(numbers).begin(), numbers.end());
    return numbers;
}

Admission HbaList::admission_of(const Login& login) const {
    Admission admission;
    Match match = Match::no;
    for (const std::size_t number : candidates_for(login)) {
        match = match_rule(rules_[number], login);
        if (match != Match::no) {
            admission.rules.push_back(rules_[number]);
        }
        if (match == Match::yes) {
            break;
        }
    }
    const auto rejecting = std::ranges::count(admission.rules, "reject", &HbaRule::method);
    if (rejecting < std::ssize(admission.rules)) {
        admission.is_admitted = match == Match::yes && rejecting == 0 ? Match::yes : Match::maybe;
    }
    return admission;
}

bool HbaList::refuses(const Login& login) const {
    return !empty() && admission_of(login).is_admitted == Match::no;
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

std::vector<Login> admitted_logins(const HbaList& list) {
    std::vector<Login> logins;
    for (const HbaRule& rule : list.rules()) {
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
            !is_indirect(user) && !list.refuses(login)) {
            logins.push_back(std::move(login));
        }
    }
    return logins;
}

}  // namespace patroni::doctor
