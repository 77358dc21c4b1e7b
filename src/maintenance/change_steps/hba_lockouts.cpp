#include "change_steps/hba_lockouts.hpp"

#include "base/host.hpp"
#include "base/text.hpp"
#include "change_steps/hba_list.hpp"
#include "cluster_settings/known_patroni.hpp"
#include "cluster_settings/parameter_conflicts.hpp"
#include "cluster_settings/setting_value.hpp"
#include "doctor/hba_rules.hpp"
#include "setting_checks/config_rules.hpp"
#include "setting_checks/role_settings.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

namespace patroni::change_steps {
namespace {

using doctor::Admission;
using doctor::HbaList;
using doctor::HbaRule;
using doctor::Login;
using doctor::Match;
using Purpose = NeededLogin::Purpose;

constexpr int k_named_applications = 5;
constexpr std::size_t k_ipv4_bytes = 4;
constexpr std::size_t k_ipv6_bytes = 16;

/// What decides the logins of one server.
struct Access {
    const HbaList* list;          ///< Never nullptr. Empty: unknown.
    std::optional<bool> has_tls;  ///< The parameter `ssl`.
};

std::optional<bool> ssl_in(const Value& config) {
    return cluster_settings::postgres_boolean(cluster_settings::parameter_of(config, "ssl"));
}

/// What a server does with several ways to log in.
using Admissions = std::vector<Admission>;

bool all_are(const Admissions& admissions, Match match) {
    return std::ranges::all_of(admissions,
                               [&](const Admission& one) { return one.is_admitted == match; });
}

bool admits_any(const Admissions& admissions) {
    return std::ranges::count(admissions, Match::yes, &Admission::is_admitted) > 0;
}

/// Returns the rules that can decide. A last `reject` does the same as the end of the list.
HbaRules deciding_rules(const Admissions& admissions) {
    HbaRules all;
    std::set<HbaRule> known;
    for (const Admission& admission : admissions) {
        HbaRules rules = admission.rules;
        while (!rules.empty() && rules.back().method == "reject") {
            rules.pop_back();
        }
        for (HbaRule& rule : rules) {
            if (known.insert(rule).second) {
                all.push_back(std::move(rule));
            }
        }
    }
    return all;
}

/// libpq's default tries TLS first, and then no encryption. But a client can demand either, which
/// its session does not show. Both parts are empty if the rules are unknown.
struct Attempts {
    Admissions usual;      ///< With the encryption that the client uses, or with both if unknown.
    Admissions fallbacks;  ///< With the other one.

    bool is_known() const { return !usual.empty() || !fallbacks.empty(); }
    bool is_refused() const {
        return is_known() && all_are(usual, Match::no) && all_are(fallbacks, Match::no);
    }
    std::set<std::string> methods() const {
        std::set<std::string> all;
        for (const Admissions* admissions : {&usual, &fallbacks}) {
            for (const HbaRule& rule : deciding_rules(*admissions)) {
                all.insert(rule.method);
            }
        }
        return all;
    }
};

Attempts attempts_of(const NeededLogin& needed, const Access& access) {
    Attempts attempts;
    if (access.list->empty()) {
        return attempts;
    }
    for (const Login& route : needed.routes) {
        for (const bool uses_tls : {true, false}) {
            if (uses_tls && (access.has_tls == false || route.address == doctor::k_unix_socket)) {
                continue;
            }
            Login login = route;
            login.uses_tls = uses_tls;
            const bool is_usual = route.uses_tls.value_or(uses_tls) == uses_tls;
            (is_usual ? attempts.usual : attempts.fallbacks)
                .push_back(access.list->admission_of(login));
        }
    }
    return attempts;
}

bool refuses_route(const Access& access, const Login& route) {
    return attempts_of({.client = "", .routes = {route}}, access).is_refused();
}

/// A client that logs in now uses none of the routes that are refused now.
NeededLogin without_closed_routes(const NeededLogin& needed, const Access& before) {
    NeededLogin open = needed;
    std::erase_if(open.routes, [&](const Login& route) { return refuses_route(before, route); });
    return open.routes.empty() || needed.changes_route ? needed : open;
}

/// Returns the rules for clients whose addresses have this many bytes, with "all" for a mask of 0.
HbaRules rules_of_family(HbaRules rules, std::size_t address_size) {
    std::erase_if(rules, [&](const HbaRule& rule) {
        const std::string network = address_bytes(rule.address);
        return !network.empty() && network.size() != address_size;
    });
    for (HbaRule& rule : rules) {
        if (address_bytes(rule.netmask) == std::string(address_size, '\0')) {
            rule.address = "all";
        }
    }
    return rules;
}

/// True if it is certain that no user can log in to any database over TCP.
bool refuses_network_clients(const Access& access) {
    std::set<std::string> databases;
    for (const HbaRule& rule : access.list->rules()) {
        for (const std::string_view database : split(rule.databases, ',')) {
            databases.emplace(database);
        }
    }
    const auto refuses_family = [&](std::size_t address_size) {
        const HbaList list(rules_of_family(access.list->rules(), address_size));
        return list.empty() || std::ranges::all_of(databases, [&](const std::string& database) {
                   return refuses_route({&list, access.has_tls}, {.database = database});
               });
    };
    return !access.list->empty() && refuses_family(k_ipv4_bytes) && refuses_family(k_ipv6_bytes);
}

enum class Fate { unharmed, locked_out, other_method, other_encryption, undecided };

Fate fate_of(const NeededLogin& needed, const Access& before, const Access& after) {
    const Attempts old = attempts_of(needed, before);
    const Attempts next = attempts_of(needed, after);
    if (old.is_refused()) {
        return Fate::unharmed;
    }
    if (next.is_refused()) {
        // Nothing but the present rules shows that pg_rewind can log in now.
        const bool works_now = needed.purpose != Purpose::rewind || admits_any(old.usual);
        return works_now ? Fate::locked_out : Fate::undecided;
    }
    const bool may_lose_tls = before.has_tls == true && !after.has_tls.has_value();
    if (may_lose_tls && attempts_of(needed, {after.list, false}).is_refused()) {
        return Fate::undecided;
    }
    const HbaRules rules = deciding_rules(next.usual);
    if (old.is_known() && rules == deciding_rules(old.usual)) {
        return Fate::unharmed;
    }
    if (all_are(next.usual, Match::no)) {
        return admits_any(next.fallbacks) ? Fate::other_encryption : Fate::undecided;
    }
    if (!all_are(next.usual, Match::yes)) {
        return Fate::undecided;
    }
    const std::set<std::string> old_methods = old.methods();
    const auto has_new_method = [&](const HbaRule& rule) {
        return rule.has_new_options ||
               (old.is_known() && rule.method != "trust" && !old_methods.contains(rule.method));
    };
    return std::ranges::any_of(rules, has_new_method) ? Fate::other_method : Fate::unharmed;
}

/// Logins with the members that they concern, in the order of their importance.
class LoginList {
public:
    /// `member` is escaped.
    void add(const NeededLogin& needed, const std::string& member) {
        std::string text = needed.client;
        const Login& login = needed.routes.front();
        if (needed.routes.size() == 1 && !(login.user.empty() && login.address.empty())) {
            text += " (" + doctor::login_text(login) + ")";
        }
        members_[{needed.purpose, std::move(text)}].insert(member);
    }

    bool empty() const { return members_.empty(); }

    /// Names the first login of each purpose and a few applications, and counts the others.
    std::string text() const {
        std::vector<std::string> parts;
        std::map<Purpose, int> counts;
        for (const auto& [login, members] : members_) {
            const int limit = login.first == Purpose::application ? k_named_applications : 1;
            if (++counts[login.first] <= limit) {
                parts.push_back(login.second + " on " + joined(members));
            }
        }
        if (const std::size_t others = members_.size() - parts.size(); others > 0) {
            parts.push_back("and " + std::to_string(others) + " more");
        }
        return joined(parts, "; ");
    }

private:
    std::map<std::pair<Purpose, std::string>, std::set<std::string>> members_;
};

bool has_role_list(const Value& config, Role role) {
    const Value* section = config.find("postgresql");
    return section != nullptr &&
           section->find(setting_checks::section_for_role("pg_hba", role)) != nullptr;
}

/// What the dynamic configuration sets for one role, as one version of PostgreSQL reads it.
struct DynamicAccess {
    HbaList before;
    HbaList after;  ///< Empty if the rules stay.
    std::optional<bool> ssl_before;
    std::optional<bool> ssl_after;
    std::string hba_file;  ///< After the change, like the following fields.
    bool has_list = false;
    bool has_role_settings = false;
};

/// Without a role, it ignores the settings for one role, as Patroni before 5.0 does.
DynamicAccess dynamic_access(const ConfigEdit& edit, std::int64_t version,
                             std::optional<Role> role) {
    const Value before = role ? setting_checks::config_for_role(edit.before, *role) : edit.before;
    const Value after = role ? setting_checks::config_for_role(edit.after, *role) : edit.after;
    return {.before = HbaList(hba_rules_of(before, version)),
            .after = HbaList(new_hba_rules(before, after, version)),
            .ssl_before = ssl_in(before),
            .ssl_after = ssl_in(after),
            .hba_file = cluster_settings::parameter_of(after, "hba_file"),
            .has_list = !hba_rules_of(after, version).empty(),
            .has_role_settings = after != edit.after};
}

/// A value in patroni.yml or from ALTER SYSTEM overrides the dynamic one.
std::optional<bool> tls_after(const DynamicAccess& dynamic, std::optional<bool> now) {
    const bool is_overridden = dynamic.ssl_before && dynamic.ssl_before != now;
    return dynamic.ssl_before == dynamic.ssl_after || is_overridden ? now : dynamic.ssl_after;
}

void add_once(std::vector<std::string>& names, const MemberHealth& member) {
    if (std::string name = shown_word(member.name); !std::ranges::contains(names, name)) {
        names.push_back(std::move(name));
    }
}

class LockoutSearch {
public:
    explicit LockoutSearch(const ConfigEdit& edit) : edit_(edit) {
        for (std::size_t index = 0; index < edit.servers.size(); ++index) {
            const MemberHealth& member = edit.status.members[index];
            for (const Role role : possible_roles(edit, member)) {
                check(member, edit.servers[index], role);
            }
        }
    }

    std::vector<Finding> findings() const {
        std::vector<Finding> found;
        const auto add = [&](Finding::Severity severity, std::string message) {
            found.push_back({.kind = Finding::Kind::server_files,
                             .severity = severity,
                             .message = std::move(message)});
        };
        if (!cluster_logins_.empty()) {
            add(Finding::Severity::refusal, lockout_text(cluster_logins_));
        }
        if (!applications_.empty()) {
            add(Finding::Severity::doubt, lockout_text(applications_));
        }
        if (!own_logins_.empty()) {
            // With this kind, the effect counts as announced when it is seen after the change.
            add(Finding::Severity::doubt, lockout_text(own_logins_));
            found.back().kind = Finding::Kind::risk;
        }
        for (const auto& [fate, logins] : unchecked_logins_) {
            add(Finding::Severity::warning,
                "not checked against pg_hba, because " + reason_for(fate) + ": " + logins.text());
        }
        for (const auto& [reason, members] : unread_) {
            add(Finding::Severity::warning, "the open sessions of " + joined(members) +
                                                " were not checked against pg_hba: " + reason);
        }
        if (!with_own_rules_.empty()) {
            add(Finding::Severity::warning,
                "the new pg_hba list was not checked for " + joined(with_own_rules_) +
                    ", whose rules do not come from the dynamic configuration. A pg_hba list in "
                    "patroni.yml takes precedence, and so does hba_file");
        }
        return found;
    }

private:
    static std::string reason_for(Fate fate) {
        if (fate == Fate::other_method) {
            return "the authentication method or its options change";
        }
        if (fate == Fate::other_encryption) {
            return "the client would have to turn TLS on or off";
        }
        return "that depends on a host name, a group, a pattern or a file, or on a user, an "
               "address or a setting that is unknown";
    }

    std::string lockout_text(const LoginList& logins) const {
        return "pg_hba would lock out " + logins.text() + ". " +
               (lacks_tls_
                    ? "No hostssl rule matches while ssl is off"
                    : "The list replaces all of pg_hba.conf, and the first matching rule decides") +
               ". Correct the change";
    }

    const DynamicAccess& dynamic_of(const MemberHealth& member, Role role) {
        const std::pair key(member.server_version.value_or(setting_checks::k_newest_postgres),
                            cluster_settings::is_5_or_later(member.patroni_version)
                                ? std::optional(role)
                                : std::nullopt);
        if (!dynamic_.contains(key)) {
            dynamic_.emplace(key, dynamic_access(edit_, key.first, key.second));
        }
        return dynamic_.at(key);
    }

    void check(const MemberHealth& member, const ServerLogins& server, Role role) {
        const Role now = present_role(member);
        const DynamicAccess& present = dynamic_of(member, now);
        const DynamicAccess& dynamic = dynamic_of(member, role);
        // A role without a list keeps the file of the previous role.
        const Role list_role = dynamic.has_list ? role : now;
        const DynamicAccess& lists = dynamic_of(member, list_role);
        const bool uses_list = uses_dynamic_list(member, server, list_role);
        const HbaList reported(server.rules);
        const bool is_reported =
            !reported.empty() &&
            (lists.before.empty() || lists.before.rules() == present.before.rules());
        Access before{uses_list && !is_reported ? &lists.before : &reported, dynamic.ssl_before};
        // The file of the member can turn it on.
        if (dynamic.ssl_before == present.ssl_before &&
            (server.has_tls || before.has_tls == false)) {
            before.has_tls = server.has_tls;
        }
        Access after{before.list, tls_after(dynamic, before.has_tls)};
        if (!lists.after.empty()) {
            if (uses_list) {
                after.list = &lists.after;
            } else {
                add_once(with_own_rules_, member);
            }
        }
        if (after.list->rules() == before.list->rules() && after.has_tls == before.has_tls) {
            return;
        }
        std::string name = shown_word(member.name);
        if (role != now && (dynamic.has_role_settings || present.has_role_settings)) {
            name += " as " + std::string(to_string(role));
        }
        if (!server.gap.empty()) {
            add_once(unread_[server.gap], member);
            if (role == now) {
                check_unread_sessions(name, before, after);
            }
        }
        for (const NeededLogin& needed : needed_logins(edit_, member, role)) {
            add_login(without_closed_routes(needed, before), name, before, after);
        }
    }

    /// Whichever sessions there are, they are lost if the list no longer admits any client.
    void check_unread_sessions(const std::string& member, const Access& before,
                               const Access& after) {
        if (!before.list->empty() && refuses_network_clients(after) &&
            !refuses_network_clients(before)) {
            applications_.add({Purpose::application,
                               "every client that connects to a database over TCP",
                               {Login()}},
                              member);
            lacks_tls_ = lacks_tls_ || !refuses_network_clients({after.list, true});
        }
    }

    bool uses_dynamic_list(const MemberHealth& member, const ServerLogins& server, Role role) {
        // Only the server shows whether `hba_file` is Patroni's usual file.
        const std::string& file = dynamic_of(member, role).hba_file;
        if (!file.empty() && file != server.hba_file) {
            return false;
        }
        const Role now = present_role(member);
        // A list for one role also replaces the general list of patroni.yml.
        const bool replaces_local_list = cluster_settings::is_5_or_later(member.patroni_version) &&
                                         has_role_list(edit_.after, role) &&
                                         !has_role_list(edit_.before, now);
        return replaces_local_list
                   ? !server.has_other_hba_file
                   : may_use_dynamic_list(server, dynamic_of(member, now).before.rules());
    }

    void add_login(const NeededLogin& needed, const std::string& member, const Access& before,
                   const Access& after) {
        const Fate fate = fate_of(needed, before, after);
        if (fate == Fate::locked_out) {
            lockouts_of(needed.purpose).add(needed, member);
            lacks_tls_ = lacks_tls_ || !attempts_of(needed, {after.list, true}).is_refused();
        } else if (fate != Fate::unharmed) {
            unchecked_logins_[fate].add(needed, member);
        }
    }

    LoginList& lockouts_of(Purpose purpose) {
        if (purpose == Purpose::own) {
            return own_logins_;
        }
        return purpose == Purpose::application ? applications_ : cluster_logins_;
    }

    const ConfigEdit& edit_;
    /// By the version of PostgreSQL and the role.
    std::map<std::pair<std::int64_t, std::optional<Role>>, DynamicAccess> dynamic_;
    LoginList cluster_logins_;  ///< Locked out: replicas, Patroni and pg_rewind.
    LoginList applications_;    ///< Locked out.
    LoginList own_logins_;      ///< Locked out.
    bool lacks_tls_ = false;    ///< With `ssl`, one of these would be admitted.
    std::map<Fate, LoginList> unchecked_logins_;
    std::map<std::string, std::vector<std::string>> unread_;  ///< Members by the reason.
    std::vector<std::string> with_own_rules_;
};

}  // namespace

bool affects_logins(const Value& before, const Value& after) {
    const auto differ = [](const Value& old, const Value& next) {
        return ssl_in(old) != ssl_in(next) ||
               !new_hba_rules(old, next, setting_checks::k_newest_postgres).empty();
    };
    return differ(before, after) || std::ranges::any_of(setting_checks::k_roles, [&](Role role) {
               return differ(setting_checks::config_for_role(before, role),
                             setting_checks::config_for_role(after, role));
           });
}

std::vector<Finding> hba_lockouts(const ConfigEdit& edit) {
    return LockoutSearch(edit).findings();
}

}  // namespace patroni::change_steps
