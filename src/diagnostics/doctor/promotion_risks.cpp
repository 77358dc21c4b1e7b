// What a promotion would break, although the candidate is healthy.
#include "base/host.hpp"
#include "base/postgres_version.hpp"
#include "base/text.hpp"
#include "doctor/findings.hpp"
#include "doctor/hba_rules.hpp"
#include "doctor/slot_owner.hpp"
#include "observe/published_addresses.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace patroni::doctor {
namespace {

std::string hba_remedy(const std::string& member) {
    return "Add a line to postgresql.pg_hba in the dynamic configuration. If the patroni.yml of " +
           escape_untrusted(member) + " has its own list, add it there, and reload Patroni";
}

/// Returns the address from which a member connects; empty if it is unknown.
std::string address_of(const MemberHealth& member, const ServerFacts& leader) {
    const auto login = std::ranges::find(leader.logins, member.name, &Login::standby);
    if (login != leader.logins.end()) {
        return login->address;
    }
    const auto postgres = observe::published_postgres(member);
    const bool has_ip = postgres && !address_bytes(postgres->host).empty();
    return has_ip ? postgres->host : "";
}

/// Empty if the rules were not read completely.
HbaList hba_list_of(const ServerFacts& server) {
    return server.hba_rules.whole() != nullptr ? HbaList(*server.hba_rules.whole()) : HbaList();
}

/// The candidate stops replicating, and the leader begins.
std::vector<Login> needed_logins(const ClusterFacts& cluster, const ServerFacts& leader,
                                 const std::string& candidate) {
    std::vector<Login> logins;
    for (Login login : leader.logins) {
        if (login.standby == candidate) {
            login.address = address_of(*cluster.status.leader(), leader);
        }
        logins.push_back(std::move(login));
    }
    const auto admitted = admitted_logins(hba_list_of(leader));
    logins.insert(logins.end(), admitted.begin(), admitted.end());
    return logins;
}

void add_lockouts(const ClusterFacts& cluster, const ServerFacts& leader,
                  const ServerFacts& candidate, std::vector<Finding>& findings) {
    const auto logins = needed_logins(cluster, leader, candidate.member);
    const HbaList list = hba_list_of(candidate);
    for (const bool is_replication : {true, false}) {
        const auto refused = std::ranges::find_if(logins, [&](const Login& login) {
            return login.database.empty() == is_replication && list.refuses(login);
        });
        if (refused != logins.end()) {
            findings.push_back(as_risk(
                {.kind = "pg_hba_lockout",
                 .cause = std::string("has a pg_hba.conf that would lock out ") +
                          (is_replication ? "a replica" : "the application"),
                 .member = candidate.member,
                 .evidence = "it refuses " + login_text(*refused),
                 .effect = is_replication ? "If it is promoted, that replica cannot follow it"
                                          : "If it is promoted, these clients cannot connect",
                 .remedy = hba_remedy(candidate.member)}));
        }
    }
}

Finding broken_rewind(const std::string& member, std::string evidence, std::string remedy) {
    return as_risk({.kind = "rewind_impossible",
                    .cause = "could not run pg_rewind after a failover",
                    .member = member,
                    .evidence = std::move(evidence),
                    .effect = "As a former primary, it may need a new copy of the data",
                    .remedy = std::move(remedy)});
}

void add_rewind(const ClusterFacts& cluster, const ServerFacts& leader,
                const ServerFacts& candidate, std::vector<Finding>& findings) {
    if (cluster.is_on(leader.member, "use_pg_rewind") != true) {
        return;
    }
    if (leader.setting("wal_log_hints") == "off" && leader.setting("data_checksums") == "off") {
        findings.push_back(
            broken_rewind(leader.member, "wal_log_hints and data checksums are off",
                          "Set wal_log_hints with patctl edit-config, and restart the members"));
    }
    const HostFacts& host = cluster.host(leader.member);
    const Login login{host.config.seen() != nullptr ? host.user("rewind") : leader.rewind_user,
                      "postgres", address_of(*cluster.status.leader(), leader)};
    if (!login.user.empty() && hba_list_of(candidate).refuses(login)) {
        findings.push_back(broken_rewind(leader.member,
                                         "pg_hba.conf of " + escape_untrusted(candidate.member) +
                                             " has no line for user " + shown_word(login.user) +
                                             " from its host",
                                         hba_remedy(candidate.member)));
    }
}

const char* remedy_for_lost_slot(SlotOwner owner) {
    if (owner == SlotOwner::postgres) {
        return "Patroni does not copy a slot with the option failover. Turn on "
               "sync_replication_slots and hot_standby_feedback";
    }
    return "List it under slots in the dynamic configuration, and not under ignore_slots";
}

/// Patroni or PostgreSQL copies each slot that survives.
void add_lost_slots(const ClusterFacts& cluster, const ServerFacts& leader,
                    const ServerFacts& candidate, std::vector<Finding>& findings) {
    if (leader.slots.seen() == nullptr || candidate.slots.whole() == nullptr) {
        return;
    }
    for (const Slot& slot : *leader.slots.seen()) {
        const SlotOwner owner = owner_of(slot, cluster);
        const bool has_own_finding = owner == SlotOwner::nobody;
        if (slot.is_logical && !slot.is_lost() && !has_own_finding &&
            std::ranges::count(*candidate.slots.whole(), slot.name, &Slot::name) == 0) {
            findings.push_back(as_risk(
                {.kind = "slot_not_copied",
                 .cause = "has the logical replication slot " + shown_word(slot.name) +
                          ", which a failover or switchover loses",
                 .member = leader.member,
                 .evidence = escape_untrusted(candidate.member) + " has no slot with this name",
                 .effect = "Its consumer then misses changes, or must begin again",
                 .remedy = remedy_for_lost_slot(owner)}));
        }
    }
}

std::set<std::string> libraries_of(const ServerFacts& server) {
    const std::string setting = server.setting("shared_preload_libraries");
    std::set<std::string> names;
    for (const std::string_view name : split(setting, ',')) {
        names.insert(shown_word(trim(name)));
    }
    names.erase("");
    return names;
}

/// Not every user may read the setting.
bool knows_libraries(const ServerFacts& server) {
    const auto* settings = server.settings.whole();
    return settings != nullptr && settings->contains("shared_preload_libraries");
}

void add_libraries(const ServerFacts& leader, const ServerFacts& candidate,
                   std::vector<Finding>& findings) {
    auto missing = libraries_of(leader);
    for (const std::string& name : libraries_of(candidate)) {
        missing.erase(name);
    }
    if (!missing.empty() && knows_libraries(candidate)) {
        findings.push_back(as_risk({.kind = "libraries_differ",
                                    .cause = "has not loaded " + joined(missing) +
                                             ", which the leader has in shared_preload_libraries",
                                    .member = candidate.member,
                                    .effect = "If it is promoted, that extension does not work",
                                    .remedy = "Install it there, use the same setting on all "
                                              "members, and restart that member"}));
    }
}

void add_version(const MemberHealth& leader, const MemberHealth& candidate,
                 std::vector<Finding>& findings) {
    if (leader.server_version && candidate.server_version &&
        leader.server_version != candidate.server_version) {
        findings.push_back(as_risk(
            {.kind = "versions_differ",
             .cause = "runs PostgreSQL " + postgres_version(*candidate.server_version) +
                      ", but the leader runs " + postgres_version(*leader.server_version),
             .member = candidate.name,
             .effect = "After a failover, clients get another version",
             .remedy = "Finish the update: install the same version on all hosts, and restart"}));
    }
}

std::string login_remedy(const RefusedLogin& login, const HostFacts& host) {
    const std::string member = escape_untrusted(host.member);
    if (contains(login.reason, "pg_hba.conf")) {
        return hba_remedy(login.target);
    }
    if (contains(login.reason, "no password supplied")) {
        return "Give that user a password on the leader, and set it in postgresql.authentication "
               "in " +
               host.config_file() + " on each host. Then reload Patroni";
    }
    if (login.reason.empty()) {
        return "On the leader, grant that user EXECUTE on these functions";
    }
    if (!contains(login.reason, "FATAL") && !contains(login.reason, "password")) {
        return "Check postgresql.connect_address of " + escape_untrusted(login.target) +
               ", and the way to it from the host of " + member;
    }
    return "On the leader, check the attributes and the expiry of that role with \\du. On the host "
           "of " +
           member + ", check postgresql.authentication in " + host.config_file();
}

/// Test logins that have failed for one cause. The first of them is the evidence.
struct FailedLogins {
    const HostFacts* host;
    const RefusedLogin* first;
    std::set<std::string> members = {};
    std::set<std::string> targets = {};
};

Finding login_risk(const FailedLogins& failed) {
    const RefusedLogin& login = *failed.first;
    std::string evidence =
        "the test login of " + escape_untrusted(failed.host->member) + " to " +
        escape_untrusted(login.target) + " has failed: " +
        (login.reason.empty()
             ? "its user may not execute pg_ls_dir, pg_stat_file or pg_read_binary_file"
             : login.reason);
    std::string remedy = login_remedy(login, *failed.host);
    Finding risk = login.is_for_rewind
                       ? broken_rewind(failed.host->member, std::move(evidence), std::move(remedy))
                       : as_risk({.kind = "replication_impossible",
                                  .cause = "could not replicate from " + joined(failed.targets) +
                                           " with a new connection",
                                  .member = failed.host->member,
                                  .evidence = std::move(evidence),
                                  .effect = "After a failover or restart, it receives no WAL",
                                  .remedy = std::move(remedy)});
    if (failed.members.size() > 1) {
        risk.cause.insert(0, "Each of " + joined(failed.members) + " ");
        risk.member.clear();
    }
    return risk;
}

}  // namespace

std::vector<Finding> promotion_risks(const ClusterFacts& cluster, std::string_view candidate) {
    std::vector<Finding> findings;
    const MemberHealth* member = cluster.status.find(candidate);
    if (member == nullptr || cluster.status.leader() == nullptr) {
        return findings;
    }
    const ServerFacts* leader = cluster.leader();
    const ServerFacts* server = cluster.server(candidate);
    if (leader != nullptr && server != nullptr) {
        add_lockouts(cluster, *leader, *server, findings);
        add_lost_slots(cluster, *leader, *server, findings);
        add_rewind(cluster, *leader, *server, findings);
        add_libraries(*leader, *server, findings);
    }
    add_version(*cluster.status.leader(), *member, findings);
    return findings;
}

std::vector<Finding> login_risks(const std::vector<HostFacts>& hosts) {
    // The members share their pg_hba list, but each host has its own passwords and routes.
    std::map<std::pair<bool, std::string>, FailedLogins> by_cause;
    for (const HostFacts& host : hosts) {
        if (host.refused_logins.seen() == nullptr) {
            continue;
        }
        for (const RefusedLogin& login : *host.refused_logins.seen()) {
            const std::string place = contains(login.reason, "pg_hba.conf") ? "" : host.member;
            FailedLogins& failed =
                by_cause.try_emplace({login.is_for_rewind, place}, FailedLogins{&host, &login})
                    .first->second;
            failed.members.insert(escape_untrusted(host.member));
            failed.targets.insert(escape_untrusted(login.target));
        }
    }
    std::vector<Finding> findings;
    for (const auto& [cause, failed] : by_cause) {
        findings.push_back(login_risk(failed));
    }
    return findings;
}

}  // namespace patroni::doctor
