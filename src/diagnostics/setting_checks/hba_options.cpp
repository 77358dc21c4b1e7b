#include "setting_checks/hba_options.hpp"

#include "base/text.hpp"

#include <algorithm>
#include <array>
#include <initializer_list>
#include <map>

namespace patroni::setting_checks {
namespace {

using Options = std::map<std::string, std::string, std::less<>>;

/// Some options, and the methods that have them. Both are separated by blanks.
struct OptionRule {
    std::string_view names;
    std::string_view methods;  ///< Empty: all.
    std::int64_t since = 0;
};

constexpr std::array k_option_rules = {
    OptionRule{"map", "ident peer gss sspi cert oauth"},
    OptionRule{"clientcert", ""},
    OptionRule{"clientname", "", 140000},
    OptionRule{"pamservice pam_use_hostname", "pam"},
    OptionRule{"ldapurl ldaptls ldapscheme ldapserver ldapport ldapbinddn ldapbindpasswd "
               "ldapsearchattribute ldapsearchfilter ldapbasedn ldapprefix ldapsuffix",
               "ldap"},
    OptionRule{"krb_realm include_realm", "gss sspi"},
    OptionRule{"compat_realm upn_username", "sspi"},
    OptionRule{"radiusservers radiussecrets radiusports radiusidentifiers", "radius", 100000},
    OptionRule{"issuer scope validator delegate_ident_mapping", "oauth", 180000},
};

bool has_word(std::string_view words, std::string_view word) {
    return std::ranges::count(split(words, ' '), word) > 0;
}

bool has_any(const Options& options, std::initializer_list<std::string_view> names) {
    return std::ranges::any_of(names, [&](auto name) { return options.contains(name); });
}

std::string certificate_fault(const HbaMethod& method, std::string_view name,
                              std::string_view value, std::int64_t version) {
    if (method.connection_type != "hostssl") {
        return "has " + std::string(name) + ", which needs the connection type hostssl";
    }
    if (name == "clientname") {
        return has_word("CN DN", value) ? "" : "needs CN or DN as clientname";
    }
    if (version < 120000) {
        return {};
    }
    // The method cert always verifies the name.
    std::string_view values;
    if (version >= 140000) {
        values = method.name == "cert" ? "verify-full" : "verify-ca verify-full";
    } else {
        values = method.name == "cert" ? "verify-ca verify-full 1 2"
                                       : "verify-ca verify-full no-verify 0 1 2";
    }
    if (has_word(values, value)) {
        return {};
    }
    return "needs one of these values of clientcert: " + std::string(values);
}

std::string option_fault(const HbaMethod& method, const std::string& name, std::string_view value,
                         std::int64_t version) {
    const auto* rule = std::ranges::find_if(k_option_rules, [&](const OptionRule& one) {
        return version >= one.since && has_word(one.names, name);
    });
    if (rule == k_option_rules.end()) {
        return "has the unknown option " + in_quotes(name);
    }
    if (rule->methods.empty()) {
        return certificate_fault(method, name, value, version);
    }
    if (!has_word(rule->methods, method.name)) {
        return "has the option " + name + ", which the method " + std::string(method.name) +
               " does not take";
    }
    return {};
}

/// LDAP either binds with a prefix or suffix, or searches for the user first.
std::string ldap_fault(const Options& options) {
    const bool binds = has_any(options, {"ldapprefix", "ldapsuffix"});
    if (binds && has_any(options, {"ldapbasedn", "ldapbinddn", "ldapbindpasswd",
                                   "ldapsearchattribute", "ldapsearchfilter"})) {
        return "has ldapprefix or ldapsuffix together with an option for a search";
    }
    if (!binds && !has_any(options, {"ldapbasedn", "ldapurl"})) {
        return "needs ldapbasedn, ldapprefix or ldapsuffix";
    }
    if (options.contains("ldapsearchattribute") && options.contains("ldapsearchfilter")) {
        return "has both ldapsearchattribute and ldapsearchfilter";
    }
    return {};
}

std::string missing_option(const Options& options, std::initializer_list<std::string_view> names) {
    for (const std::string_view name : names) {
        if (!options.contains(name)) {
            return "needs the option " + std::string(name);
        }
    }
    return {};
}

}  // namespace

std::string hba_option_fault(const HbaMethod& method, std::int64_t version) {
    if (method.name == "radius" && version < 100000) {  // Its options had other names.
        return {};
    }
    Options options;
    for (const HbaToken& option : method.options) {
        const std::size_t equals = option.text.find('=');
        if (equals == std::string::npos) {
            return "has a word after its method that is not NAME=VALUE";
        }
        const std::string name = option.text.substr(0, equals);
        options[name] = option.text.substr(equals + 1);
        if (auto fault = option_fault(method, name, options[name], version); !fault.empty()) {
            return fault;
        }
    }
    if (method.name == "ldap") {
        return ldap_fault(options);
    }
    if (method.name == "radius") {
        return missing_option(options, {"radiusservers", "radiussecrets"});
    }
    if (method.name == "oauth") {
        return missing_option(options, {"issuer", "scope"});
    }
    return {};
}

}  // namespace patroni::setting_checks
