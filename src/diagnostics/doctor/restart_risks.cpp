// What a running server loses at its next start.
#include "base/postgres_version.hpp"
#include "base/text.hpp"
#include "cluster_settings/known_patroni.hpp"
#include "cluster_settings/setting_value.hpp"
#include "doctor/findings.hpp"
#include "doctor/slot_owner.hpp"
#include "observe/member_kind.hpp"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <set>
#include <sstream>

namespace patroni::doctor {
namespace {

using HbaLine = std::vector<std::string>;

/// Returns the words of each line, without comments.
std::set<HbaLine> hba_lines(std::string_view text) {
    std::set<HbaLine> lines;
    for (const std::string_view line : split(text, '\n')) {
        std::istringstream words{std::string(line.substr(0, line.find('#')))};
        lines.emplace(std::istream_iterator<std::string>(words),
                      std::istream_iterator<std::string>());
    }
    lines.erase(HbaLine());
    return lines;
}

/// Since Patroni 5.0, a list for the member's role replaces the general one.
std::string hba_setting_of(const ClusterFacts& cluster, const HostFacts& host,
                           const std::string& name) {
    const MemberHealth* member = cluster.status.find(name);
    if (member != nullptr && cluster_settings::is_5_or_later(member->patroni_version)) {
        const Role role = observe::is_leader(member->role) ? member->role : Role::replica;
        std::string own = "postgresql.pg_hba_" + std::string(to_string(role));
        if (host.configured(own) != nullptr || cluster.dynamic_value(own) != nullptr) {
            return own;
        }
    }
    return "postgresql.pg_hba";
}

/// Returns the lines that Patroni writes; none if it leaves the file alone.
std::set<HbaLine> configured_hba_lines(const ClusterFacts& cluster, const HostFacts& host,
                                       const std::string& setting) {
    const bool has_own_file = host.parameter("hba_file") != nullptr ||
                              cluster.dynamic_value("postgresql.parameters.hba_file") != nullptr;
    const Value* list = host.configured(setting);
    if (list == nullptr) {
        list = cluster.dynamic_value(setting);
    }
    if (has_own_file || list == nullptr || list->if_array() == nullptr) {
        return {};
    }
    return hba_lines(joined(*list->if_array(), "\n", &cluster_settings::scalar_text));
}

/// The options after the method can have a password.
std::string without_options(HbaLine line) {
    line.erase(
        std::ranges::find_if(line, [](const std::string& word) { return contains(word, "="); }),
        line.end());
    return escape_untrusted(joined(line, " "), 200);
}

void add_edited_hba(const ClusterFacts& cluster, const ServerFacts& server,
                    std::vector<Finding>& findings) {
    const HostFacts& host = cluster.host(server.member);
    const std::string setting = hba_setting_of(cluster, host, server.member);
    const std::set<HbaLine> configured = configured_hba_lines(cluster, host, setting);
    const std::set<HbaLine> present = hba_lines(server.hba_text);
    const bool knows_file = host.config.whole() != nullptr;
    std::vector<HbaLine> added;
    std::ranges::set_difference(present, configured, std::back_inserter(added));
    const bool seems_to_have_own_list = !knows_file && added.size() > present.size() / 2 &&
                                        !std::ranges::includes(present, configured);
    if (configured.empty() || added.empty() || seems_to_have_own_list) {
        return;
    }
    Finding finding{.kind = "pg_hba_edited",
                    .cause = "has a line in pg_hba.conf that Patroni will overwrite",
                    .member = server.member,
                    .evidence = without_options(added.front()),
                    .effect = "The next restart or reload removes it",
                    .remedy = "Add it to " + setting + " with patctl edit-config"};
    if (added.size() > 1) {
        finding.evidence += ", and " + std::to_string(added.size() - 1) + " more";
    }
    if (!knows_file) {
        finding.effect += ", unless its patroni.yml has a list with that line";
    }
    if (host.configured(setting) != nullptr) {
        finding.remedy = "Add it to " + setting + " in " + host.config_file();
    }
    findings.push_back(as_risk(std::move(finding)));
}

void add_unlisted_slots(const ClusterFacts& cluster, const ServerFacts& server,
                        std::vector<Finding>& findings) {
    if (server.slots.seen() == nullptr) {
        return;
    }
    for (const Slot& slot : *server.slots.seen()) {
        const bool may_be_of_removed_member = !slot.is_logical && !slot.is_active;
        const bool is_of_postgres = slot.name.starts_with("pg_") && contains(slot.name, "_sync_");
        if (may_be_of_removed_member || is_of_postgres ||
            owner_of(slot, cluster) != SlotOwner::nobody) {
            continue;
        }
        const std::string name = shown_word(slot.name);
        // A permanent slot is also created on the leader, where it would have no consumer.
        const bool can_be_permanent =
            uses_slots(cluster) && cluster.status.is_led_by(server.member);
        const std::string section = can_be_permanent ? "slots" : "ignore_slots";
        findings.push_back(
            as_risk({.kind = "slot_not_listed",
                     .cause = "has the replication slot " + name + ", which Patroni will drop",
                     .member = server.member,
                     .evidence = uses_slots(cluster) ? "it is in neither slots nor ignore_slots"
                                                     : "use_slots is off",
                     .effect = "After a restart or a leader change, its consumer misses WAL",
                     .remedy = "Add " + name + " to " + section + " with patctl edit-config"}));
    }
}

void add_new_packages(const ServerFacts& server, std::vector<Finding>& findings) {
    if (server.was_program_replaced) {
        findings.push_back(
            as_risk({.kind = "update_pending",
                     .cause = "still runs PostgreSQL " + postgres_version(server.version) +
                              ", but other programs were installed since its start",
                     .member = server.member,
                     .effect = "Until its restart, new processes such as the WAL receiver can fail "
                               "to load their libraries",
                     .remedy = "Restart each updated member, the replicas first"}));
    }
}

void add_long_writer(const ServerFacts& server, std::vector<Finding>& findings) {
    constexpr std::chrono::minutes k_long_transaction{1};
    const auto& writer = server.oldest_writer;
    if (writer && writer->age >= k_long_transaction) {
        findings.push_back(as_risk(
            {.kind = "old_transaction",
             .cause = "has a long write transaction (pid " + std::to_string(writer->pid) + ")",
             .member = server.member,
             .evidence = description_of(*writer),
             .effect = "It is rolled back if it is still open when PostgreSQL stops",
             .remedy = "Wait for its end, or make sure that its client repeats it"}));
    }
}

}  // namespace

std::vector<Finding> restart_risks(const ClusterFacts& cluster, const ServerFacts& server) {
    std::vector<Finding> findings;
    add_edited_hba(cluster, server, findings);
    add_unlisted_slots(cluster, server, findings);
    add_new_packages(server, findings);
    add_long_writer(server, findings);
    return findings;
}

}  // namespace patroni::doctor
