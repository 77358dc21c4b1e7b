#include "change_steps/hba_list.hpp"

#include "base/host.hpp"
#include "base/text.hpp"
#include "setting_checks/hba_lines.hpp"

#include <algorithm>
#include <arpa/inet.h>
#include <array>
#include <map>
#include <set>
#include <span>
#include <tuple>
#include <utility>
#include <vector>

namespace patroni::change_steps {
namespace {

using doctor::HbaRule;
using setting_checks::HbaField;
using setting_checks::HbaToken;

/// The name of a file, so it can stand for any user or database.
constexpr const char* k_any_name = "@";

HbaRule unknown_rule() {
    return {"include", k_any_name, k_any_name, "", "", ""};
}

/// An HbaRule has no quotes, so it cannot tell a keyword from a name with the same letters.
std::string name_of(const HbaToken& token) {
    constexpr auto k_keywords = std::to_array<std::string_view>({"all", "replication", "sameuser"});
    const bool is_ambiguous = contains(token.text, ",") ||
                              (token.is_quoted && std::ranges::count(k_keywords, token.text) > 0);
    return is_ambiguous ? k_any_name : token.text;
}

/// Returns "255.255.255.0" for an IPv4 address of 4 bytes and the length 24.
std::string netmask_of(std::size_t address_size, int length) {
    std::array<unsigned char, sizeof(in6_addr)> bytes{};
    for (unsigned char& byte : bytes) {
        const int bits = std::clamp(length, 0, 8);
        byte = static_cast<unsigned char>(0xff00U >> static_cast<unsigned>(bits));
        length -= bits;
    }
    std::array<char, INET6_ADDRSTRLEN> text{};
    ::inet_ntop(address_size == sizeof(in_addr) ? AF_INET : AF_INET6, bytes.data(), text.data(),
                text.size());
    return text.data();
}

/// Reads the address from the first fields, and returns the other ones.
std::span<const HbaField> take_address(std::span<const HbaField> fields, HbaRule& rule) {
    const std::string& text = fields.front().front().text;
    const std::size_t slash = text.find('/');
    rule.address = text.substr(0, slash);
    if (slash != std::string::npos) {
        if (const auto length = parse_integer<int>(std::string_view(text).substr(slash + 1))) {
            rule.netmask = netmask_of(address_bytes(rule.address).size(), *length);
        }
    } else if (fields.size() > 1 && !address_bytes(fields[1].front().text).empty()) {
        rule.netmask = fields[1].front().text;
        return fields.subspan(2);
    }
    return fields.subspan(1);
}

struct ListedRule {
    HbaRule rule;
    std::string options = {};  ///< Never print them: they can have a password.

    friend bool operator==(const ListedRule&, const ListedRule&) = default;
};

ListedRule rule_of(std::span<const HbaField> fields) {
    if (fields.size() < 4) {
        return {unknown_rule()};
    }
    HbaRule rule;
    rule.type = fields[0].front().text;
    rule.databases = joined(fields[1], ",", name_of);
    rule.users = joined(fields[2], ",", name_of);
    fields = rule.type == "local" ? fields.subspan(3) : take_address(fields.subspan(3), rule);
    if (fields.empty() || fields.front().front().text.starts_with('@')) {
        return {unknown_rule()};
    }
    rule.method = fields.front().front().text;
    return {rule, joined(fields.subspan(1), " ", [](const HbaField& field) {
                return joined(field, ",", [](const HbaToken& token) { return token.text; });
            })};
}

std::vector<ListedRule> listed_rules(const Value& config, std::int64_t server_version) {
    const Value* section = config.find("postgresql");
    const Value* list = section != nullptr ? section->find("pg_hba") : nullptr;
    std::vector<ListedRule> rules;
    if (list != nullptr && list->if_array() != nullptr) {
        for (const setting_checks::HbaLine& line :
             setting_checks::hba_records(*list->if_array(), server_version)) {
            rules.push_back(rule_of(line.fields));
        }
    }
    return rules;
}

/// The server reports the names in a file instead of the file, and addresses in its own notation.
bool has_rules(const HbaRules& present, const HbaRules& listed) {
    std::set<std::tuple<std::string, std::string, std::string, std::string>> keys;
    for (const HbaRule& rule : present) {
        keys.emplace(rule.type, rule.databases, rule.users, address_bytes(rule.address));
        keys.emplace(rule.type, rule.databases, rule.users, "");  // For one without an IP address.
    }
    return std::ranges::all_of(listed, [&](const HbaRule& rule) {
        return contains(rule.databases + rule.users, "@") ||
               keys.contains({rule.type, rule.databases, rule.users, address_bytes(rule.address)});
    });
}

}  // namespace

HbaRules hba_rules_of(const Value& config, std::int64_t server_version) {
    HbaRules rules;
    for (ListedRule& listed : listed_rules(config, server_version)) {
        rules.push_back(std::move(listed.rule));
    }
    return rules;
}

HbaRules new_hba_rules(const Value& before, const Value& after, std::int64_t server_version) {
    const auto old = listed_rules(before, server_version);
    const auto next = listed_rules(after, server_version);
    HbaRules rules;
    if (next == old) {
        return rules;
    }
    std::map<HbaRule, std::set<std::string>> old_options;
    for (const ListedRule& listed : old) {
        old_options[listed.rule].insert(listed.options);
    }
    for (const ListedRule& listed : next) {
        const auto options = old_options.find(listed.rule);
        rules.push_back(listed.rule);
        rules.back().has_new_options = options != old_options.end()
                                           ? !options->second.contains(listed.options)
                                           : !listed.options.empty();
    }
    return rules;
}

bool may_use_dynamic_list(const ServerLogins& server, const HbaRules& listed) {
    if (server.has_other_hba_file) {
        return false;
    }
    if (listed.empty()) {
        return !server.is_written_by_patroni;
    }
    return server.rules.empty() || has_rules(server.rules, listed);
}

}  // namespace patroni::change_steps
