#include "doctor/findings.hpp"

#include "advice/cluster_state.hpp"
#include "advice/words.hpp"
#include "base/byte_size.hpp"
#include "base/text.hpp"
#include "cluster_settings/member_tags.hpp"
#include "cluster_settings/setting_value.hpp"
#include "doctor/doctor.hpp"
#include "doctor/host_commands.hpp"
#include "doctor/log_errors.hpp"
#include "doctor/log_evidence.hpp"
#include "doctor/log_records.hpp"
#include "report/commit_path.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <iterator>
#include <map>
#include <utility>

namespace patroni::doctor {
namespace {

using Blanks = std::map<std::string, std::string, std::less<>>;

/// Replaces "{name}" by its word.
std::string filled(std::string_view text, const Blanks& words) {
    std::string result;
    for (std::size_t open = text.find('{'); open != std::string_view::npos; open = text.find('{')) {
        const std::size_t close = text.find('}', open);
        const auto word = words.find(text.substr(open + 1, close - open - 1));
        result += std::string(text.substr(0, open)) + (word != words.end() ? word->second : "");
        text.remove_prefix(close + 1);
    }
    return result + std::string(text);
}

}  // namespace

const Value* value_at(const Value& document, std::string_view key) {
    const Value* value = &document;
    for (const std::string_view part : split(key, '.')) {
        value = value != nullptr ? value->find(part) : nullptr;
    }
    return value;
}

const ServerFacts* ClusterFacts::server(std::string_view member) const {
    const auto found = std::ranges::find(servers, member, &ServerFacts::member);
    return found != servers.end() ? &*found : nullptr;
}

const ServerFacts* ClusterFacts::leader() const {
    const auto* leader = status.leader();
    const ServerFacts* found = leader != nullptr ? server(leader->name) : nullptr;
    return found != nullptr && !found->failure ? found : nullptr;
}

bool ClusterFacts::has_waiting_commits() const {
    const ServerFacts* server = leader();
    return server != nullptr && server->commit_wait.is_blocked();
}

bool ClusterFacts::is_blocked_by_strict_mode() const {
    if (report::commit_path(status).is_blocked_by_strict_mode()) {
        return true;
    }
    // After a host has failed, the leader lists its connection for wal_sender_timeout.
    const bool is_alone = std::ranges::all_of(status.members, [this](const MemberHealth& member) {
        return status.is_led_by(member.name) || member.error || member.role == Role::gone;
    });
    return is_alone && status.sync && status.sync->strict && has_waiting_commits();
}

const HostFacts& ClusterFacts::host(std::string_view member) const {
    static const HostFacts unknown;
    const auto found = std::ranges::find(hosts, member, &HostFacts::member);
    return found != hosts.end() ? *found : unknown;
}

const HostFacts* ClusterFacts::any_configured_host() const {
    const auto found = std::ranges::find_if(
        hosts, [](const HostFacts& one) { return one.config.whole() != nullptr; });
    return found != hosts.end() ? &*found : nullptr;
}

const Value* ClusterFacts::dynamic_value(std::string_view key) const {
    return value_at(dynamic, key);
}

std::optional<bool> ClusterFacts::is_on(std::string_view member, const std::string& key) const {
    if (const Value* own = host(member).configured("postgresql." + key)) {
        return cluster_settings::is_set(own);
    }
    const Value& shared = host(member).dynamic_or_copy(dynamic);
    if (shared.is_null()) {
        return std::nullopt;
    }
    return cluster_settings::is_set(value_at(shared, "postgresql." + key));
}

const LogSummary* ClusterFacts::postgres_log(std::string_view member) const {
    const Read<LogSummary>& on_host = host(member).postgres_log;
    const ServerFacts* found = server(member);
    if (on_host.whole() == nullptr && found != nullptr && found->log.seen() != nullptr) {
        return found->log.seen();
    }
    return on_host.seen();
}

std::vector<LogError> ClusterFacts::log_of(std::string_view member) const {
    std::vector<LogError> errors;
    for (const LogSummary* log : {postgres_log(member), host(member).patroni_log.seen()}) {
        if (log != nullptr) {
            errors.insert(errors.end(), log->known.begin(), log->known.end());
        }
    }
    return errors;
}

bool ClusterFacts::is_down(std::string_view member) const {
    const HostFacts& own = host(member);
    const DataDirectory* data = own.data.whole();
    if (own.running() != nullptr ||
        (own.is_stopped() && data != nullptr && !data->version.empty())) {
        return own.is_stopped();
    }
    const ServerFacts* reached = server(member);
    const MemberHealth* found = status.find(member);
    if ((reached != nullptr && !reached->failure) ||
        (found != nullptr && found->postgres_listens == true)) {
        return false;
    }
    return found == nullptr || found->error || found->role == Role::gone ||
           found->has_reason(problem_kind::not_running);
}

bool ClusterFacts::lacks_patroni(const HostFacts& host) const {
    const MemberHealth* member = status.find(host.member);
    return host.config.whole() != nullptr && host.config.whole()->pid.empty() &&
           (member == nullptr ||
            (!member->observed_at &&
             (!member->error || member->error->kind == ErrorKind::connect_refused)));
}

std::string ClusterFacts::upstream_of(std::string_view member) const {
    const MemberHealth* found = status.find(member);
    const std::string tagged =
        found != nullptr ? cluster_settings::replicates_from(found->tags) : "";
    if (!tagged.empty()) {
        return escape_untrusted(tagged);
    }
    if (status.is_led_by(member)) {
        return status.upstream.empty() ? "its upstream server" : escape_untrusted(status.upstream);
    }
    const MemberHealth* leader = status.leader();
    return leader != nullptr ? escape_untrusted(leader->name) : "the leader";
}

std::string ClusterFacts::command(std::string_view name, std::string_view arguments) const {
    return advice::command_text(name, source, status.scope) + (arguments.empty() ? "" : " ") +
           std::string(arguments);
}

void ClusterFacts::add_psql(const ServerFacts& server, const std::string& statement,
                            Finding& finding) const {
    // The superuser is often admitted only on its own host.
    if (std::string own = psql_command(host(server.member), statement);
        !own.empty() && !has_libpq_user) {
        finding.remedy += ". Run this on the host of " + escape_untrusted(server.member);
        finding.command = std::move(own);
        return;
    }
    const auto* member = status.find(server.member);
    if (member != nullptr && member->postgres) {
        const std::string& ip = member->postgres->ip;
        finding.command = (ip.empty() ? "" : "PGHOSTADDR=" + shell_word(ip) + " ") + "psql -h " +
                          shell_word(member->postgres->host) + " -p " +
                          std::to_string(member->postgres->port) + " -U " +
                          (server.is_superuser ? shell_word(server.user) : "postgres") +
                          " -d postgres -c '" + statement + "'";
    }
}

bool is_cause(const Finding& finding) {
    constexpr std::array<std::string_view, 15> k_others = {
        "archiving_fails",  "certificate_expires", "checksum_failures",    "clock_differs",
        "invalid_setting",  "old_transaction",     "prepared_transaction", "process_killed",
        "slot_keeps_wal",   "wraparound",          "login_refused",        "certificate_expired",
        "failsafe_refused", "disk_almost_full",    "statement_refused"};
    return finding.severity && std::ranges::count(k_others, finding.kind) == 0;
}

Finding* first_cause_of(std::string_view member, std::vector<Finding>& findings) {
    const auto found = std::ranges::find_if(
        findings, [&](const Finding& one) { return one.member == member && is_cause(one); });
    return found != findings.end() ? &*found : nullptr;
}

Finding as_risk(Finding finding) {
    finding.severity.reset();
    finding.is_risk = true;
    return finding;
}

bool is_recent(const LogError& error, const ServerFacts& server, std::chrono::minutes time) {
    const auto age = time_between(error.time, server.log_read_at);
    return age && *age < time;
}

void add_evidence_line(const std::string& line, Finding& finding) {
    if (!contains(finding.evidence, line)) {
        finding.evidence += (finding.evidence.empty() ? "" : std::string(k_between_lines)) + line;
    }
}

std::string quoted_error(std::string_view log, const LogError& error) {
    return quoted(log, error.time, error.zone, error.text);
}

std::string description_of(const Transaction& transaction) {
    return "user " + escape_untrusted(transaction.user) +
           (transaction.application.empty()
                ? ""
                : ", application " + escape_untrusted(transaction.application)) +
           ", database " + escape_untrusted(transaction.database) + ", " +
           escape_untrusted(transaction.state) + ", open for " + duration_text(transaction.age);
}

namespace {

Blanks words_for(const LogError& error, std::string_view member, const ClusterFacts& cluster) {
    const ServerFacts* leader = cluster.leader();
    const bool knows_size = leader != nullptr && leader->database_bytes > 0;
    Blanks words{{"member", escape_untrusted(member)},
                 {"upstream", cluster.upstream_of(member)},
                 {"file", cluster.host(member).config_file()},
                 {"size", knows_size ? byte_size_text(leader->database_bytes) : "it"}};
    for (std::size_t i = 0; i < error.values.size(); ++i) {
        words.emplace(std::to_string(i + 1), shown_word(error.values[i]));
    }
    return words;
}

/// Returns a timeline in the error that is newer than that of the leader; 0 if there is none.
std::int64_t unknown_timeline(const LogError& error, const ClusterStatus& status) {
    const MemberHealth* leader = status.leader();
    for (const std::string& value : error.values) {
        const std::int64_t timeline = parse_integer<std::int64_t>(value).value_or(0);
        if (error.known->kind == "diverged" && leader != nullptr && leader->timeline &&
            std::cmp_greater(timeline, *leader->timeline)) {
            return timeline;
        }
    }
    return 0;
}

/// These errors also have causes outside the member, which a new copy would meet again.
std::optional<Finding> other_explanation(const LogError& error, const ClusterFacts& cluster,
                                         Finding finding) {
    const std::string upstream = cluster.upstream_of(finding.member);
    if (const std::int64_t timeline = unknown_timeline(error, cluster.status)) {
        finding.kind = "unknown_timeline";
        finding.cause = "follows timeline " + std::to_string(timeline) + ", which " + upstream +
                        " does not have";
        finding.remedy =
            "If this member was promoted, save its data directory: it may have the only copy of "
            "commits. Otherwise another server has put that .history file into the archive. Move "
            "it out of the archive and out of pg_wal, and restart the member";
        return finding;
    }
    // Patroni exits if the data is that of another cluster.
    const MemberHealth* member = cluster.status.find(finding.member);
    const DataDirectory* data = cluster.host(finding.member).data.seen();
    const std::string own = data != nullptr ? data->system_identifier : "";
    const bool has_right_data = own.empty() ? member != nullptr && member->observed_at
                                            : own == cluster.status.system_identifier;
    if (finding.kind == "other_system_identifier" && has_right_data) {
        finding.cause = "has the right data, but connects to a server of another cluster";
        finding.remedy = "Check where the address of " + upstream +
                         " leads on its host: postgresql.connect_address, DNS and /etc/hosts";
        return finding;
    }
    return std::nullopt;
}

/// Its upstream is no member, and has no `connect_address`.
void adapt_to_standby_leader(Finding& finding) {
    if (finding.kind == "replication_network" || finding.kind == "replication_name" ||
        finding.kind == "upstream_is_standby") {
        finding.remedy =
            "Check that standby_cluster.host and port in the dynamic configuration lead to the "
            "present primary of the other cluster. The host can be a list of all its members";
    }
}

/// Patroni refuses to reinitialize a leader. A member on a newer timeline may have the only copy of
/// some commits.
std::string reason_against_reinit(std::string_view member, const ClusterStatus& status) {
    const auto* found = status.find(member);
    const auto* leader = status.leader();
    if (leader == nullptr) {
        return "Save its data directory: it may be the newest copy. First the cluster needs "
               "another leader";
    }
    if (status.is_led_by(member)) {
        return "The standby cluster needs a new base backup";
    }
    if (found == nullptr || !found->observed_at) {
        return "Start its Patroni, which must be running for patctl reinit";
    }
    return found->timeline > leader->timeline
               ? "It may have commits that no other member has. Save its data directory before you "
                 "reinitialize it"
               : "";
}

}  // namespace

std::vector<Finding> findings_of(const ClusterFacts& cluster) {
    constexpr std::array k_groups = {&pod_findings,         &startup_findings, &patroni_findings,
                                     &replication_findings, &replay_findings,  &client_findings,
                                     &login_findings,       &tls_findings,     &disk_findings,
                                     &capacity_findings,    &error_findings,   &setting_findings,
                                     &bootstrap_findings,   &risk_findings};
    std::vector<Finding> findings;
    for (const auto group : k_groups) {
        std::ranges::move(group(cluster), std::back_inserter(findings));
    }
    // The highest severity first. Causes stand before the problems that they may have caused.
    std::ranges::stable_sort(findings, std::greater(), &Finding::severity);
    add_status_findings(cluster, findings);
    excuse_advancing_copies(cluster, findings);
    add_other_side(cluster, findings);
    for (Finding& finding : findings) {
        finding.scope = cluster.status.scope;
        adapt_to_pod(cluster, finding);
    }
    return findings;
}

Finding finding_of(const LogError& error, std::string_view member, const ClusterFacts& cluster) {
    const KnownError& known = *error.known;
    const Blanks words = words_for(error, member, cluster);
    Finding finding{
        .kind = std::string(known.kind),
        .cause = filled(known.cause, words),
        .member = std::string(member),
        .evidence = quoted_error(
            known.area == LogArea::client ? "log of " + cluster.upstream_of(member) : "log", error),
        .remedy = filled(known.remedy, words)};
    if (known.area == LogArea::replication && cluster.status.is_led_by(member)) {
        adapt_to_standby_leader(finding);
    }
    if (known.repair == Repair::by_hand) {
        return finding;
    }
    if (auto other = other_explanation(error, cluster, finding)) {
        return *std::move(other);
    }
    if (known.repair == Repair::copy_with_loss) {
        finding.effect = "It may have the only copy of some commits, which a new copy deletes";
    }
    if (std::string reason = reason_against_reinit(member, cluster.status); !reason.empty()) {
        finding.remedy = std::move(reason);
    } else {
        finding.command = cluster.command("reinit", shell_word(member) + " --dry-run");
    }
    return finding;
}

}  // namespace patroni::doctor
