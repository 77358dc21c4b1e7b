#include "report/status_report.hpp"

#include "base/sort_by.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "codec/gone_members.hpp"
#include "observe/assign_responses.hpp"
#include "observe/lag.hpp"
#include "observe/member_health.hpp"
#include "observe/member_identity.hpp"
#include "observe/published_addresses.hpp"
#include "report/analysis/cluster_problems.hpp"
#include "report/analysis/failover_candidates.hpp"
#include "report/analysis/health_rules.hpp"
#include "report/analysis/severity.hpp"
#include "report/analysis/verdict.hpp"
#include "report/cluster_facts.hpp"
#include "report/commit_path.hpp"
#include "report/container_problems.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

namespace patroni::topology {
namespace {

using Overviews = std::map<std::size_t, const OverviewAnswer*>;  ///< By member.

Overviews index_by_member(const std::vector<OverviewAnswer>& overviews) {
    Overviews by_member;
    for (const auto& answer : overviews) {
        const OverviewAnswer*& kept = by_member[answer.member];
        kept = kept != nullptr && kept->overview ? kept : &answer;
    }
    return by_member;
}

/// Returns the first usable response of the group, or its last error.
const OverviewAnswer* overview_of(const Group& group, const Overviews& overviews) {
    const OverviewAnswer* usable = nullptr;
    const OverviewAnswer* failed = nullptr;
    for (const std::size_t member : group.members) {
        const auto found = overviews.find(member);
        if (found == overviews.end()) {
            continue;
        }
        const OverviewAnswer* answer = found->second;
        if (answer->overview) {
            usable = usable == nullptr ? answer : std::min(usable, answer);
        } else {
            failed = failed == nullptr ? answer : std::max(failed, answer);
        }
    }
    return usable != nullptr ? usable : failed;
}

std::map<Origin, std::string> names_by_address(const std::vector<OverviewAnswer>& overviews) {
    std::map<Origin, std::string> names;
    for (const auto& answer : overviews) {
        if (!answer.overview) {
            continue;
        }
        for (const PublishedMember& member : answer.overview->members) {
            if (member.api) {
                names.try_emplace(*member.api, member.name);
            }
        }
    }
    return names;
}

/// Returns the cluster in the DCS; nullptr: none. Of two clusters with the same scope, the DCS has
/// only the one with its system identifier.
const Cluster* stored_cluster(const Group& group, const Census& discovery) {
    const auto found = discovery.clusters.find(group.scope);
    if (found == discovery.clusters.end()) {
        return nullptr;
    }
    const auto& initialize = found->second.initialize;
    const bool is_same = !group.contested || !initialize || initialize->empty() ||
                         group.system_identifier == initialize;
    return is_same ? &found->second : nullptr;
}

/// Behind NAT, a member connects from another address than the one at which it is listed.
bool has_translated_addresses(const ClusterStatus& cluster) {
    for (const MemberHealth& upstream : cluster.members) {
        for (const ReplicationConnection& standby : upstream.replication) {
            const MemberHealth* member = find_by_name_in_patroni(cluster, standby.application_name);
            if (member != nullptr && has_address_of(*member, standby, upstream) == false) {
                return true;
            }
        }
    }
    return false;
}

/// True if a connection that belongs to no other member may come from the address of `unnamed`.
bool may_be_streaming(const MemberHealth& unnamed, const ClusterStatus& cluster) {
    const auto is_of_member = [&](const ReplicationConnection& standby) {
        return std::ranges::any_of(cluster.members, [&](const MemberHealth& member) {
            return member.role != Role::gone && has_name_of(standby, member);
        });
    };
    for (const MemberHealth& upstream : cluster.members) {
        for (const ReplicationConnection& standby : upstream.replication) {
            if (!is_of_member(standby) && (has_address_of(unnamed, standby, upstream) != false ||
                                           has_translated_addresses(cluster))) {
                return true;
            }
        }
    }
    return false;
}

class ClusterReport {
public:
    ClusterReport(const Group& group, const Census& discovery,
                  const std::vector<Observation>& observations, const Overviews& overviews)
        : group_(group), discovery_(discovery), observations_(observations) {
        if (const Cluster* cluster = stored_cluster(group, discovery)) {
            view_ = PublishedView(*cluster);
            return;
        }
        const OverviewAnswer* answer = overview_of(group, overviews);
        if (answer != nullptr && answer->overview) {
            view_ = PublishedView(*answer->overview);
            has_unknown_recent_leader_ = answer->has_unknown_recent_leader;
            names_previous_leader_ = answer->names_previous_leader;
            add_config_problem(*answer);
            return;
        }
        failed_overview_ = answer;
        if (const auto config = discovery.configs.find(group.scope);
            config != discovery.configs.end()) {
            view_ = PublishedView(config->second);
        }
    }

    ClusterStatus build() {
        status_.scope = group_.scope;
        status_.system_identifier = group_.system_identifier;
        add_members();
        set_cluster_facts(status_, view_, responses(), is_store_silent());
        add_source_problems();
        const MemberHealth* leader = find_leader(status_);
        if (leader == nullptr || (is_store_silent() && status_.failsafe != true)) {
            add_store_problem(status_, leader, is_store_silent());
        }
        check_members(leader);
        const auto due = discovery_.promotions_due.find(group_.scope);
        check_promotion(
            status_, view_,
            due == discovery_.promotions_due.end() ? std::nullopt : std::optional(due->second));
        add_cluster_problems();
        set_verdict(status_, discovery_.source != "api" || discovery_.members.size() > 1);
        // It does not affect the cluster yet, so it does not change the verdict.
        std::ranges::move(find_certificate_problems(status_), std::back_inserter(status_.problems));
        status_.succession = forecast_failover(status_).text;
        const bool has_hidden = has_hidden_primary(status_);
        for (auto& problem : status_.problems) {
            set_severity(problem, status_, has_hidden);
        }
        return std::move(status_);
    }

    /// Problems of the list of members, not of the cluster.
    std::vector<Problem> take_list_problems() { return std::move(list_problems_); }

private:
    // Members

    void add_members() {
        const auto preferred = preferred_addresses();
        std::vector<GoneMember> gone = view_.gone();
        status_.members.reserve(group_.members.size() + gone.size());
        for (const std::size_t index : group_.members) {
            const auto& member = discovery_.members[index];
            const auto& observation = observations_[index];
            if (member.seen_at && !observation.answer && !member.is_container()) {
                add_vanished(gone, member, observation);
                continue;
            }
            const auto server = server_of(observation);
            const auto& other = discovery_.members[server ? preferred.at(*server) : index];
            if (other.api < member.api) {
                list_problems_.push_back(
                    {"same_member", member.display_name(),
                     "is listed twice: the same server also responds at " + other.api->text()});
                continue;
            }
            status_.members.push_back(describe_member(member, observation, view_));
            const PublishedMember* record = view_.find(member, observation);
            records_.try_emplace(status_.members.back().name, record);
            if (record != nullptr || member.memory.patroni_name.empty()) {
                listed_.insert(record);
            }
        }
        add_gone_members(gone);
        mark_possible_former_leaders();
        sort_by(status_.members,
                [](const MemberHealth& row) { return std::tie(row.name, row.discovered.api); });
    }

    /// Returns the member with the lowest address for each server: one server can be listed under
    /// several.
    std::map<Server, std::size_t> preferred_addresses() const {
        std::map<Server, std::size_t> preferred;
        for (const std::size_t index : group_.members) {
            if (const auto server = server_of(observations_[index])) {
                const auto [entry, added] = preferred.try_emplace(*server, index);
                if (!added &&
                    discovery_.members[index].api < discovery_.members[entry->second].api) {
                    entry->second = index;
                }
            }
        }
        return preferred;
    }

    static void add_vanished(std::vector<GoneMember>& all, const RosterEntry& member,
                             const Observation& observation) {
        auto gone = std::ranges::find(all, *member.name, &GoneMember::name);
        if (gone == all.end()) {
            gone = all.insert(gone, {.name = *member.name,
                                     .named_by = codec::k_named_by_memory,
                                     .api = member.api,
                                     .postgres = member.postgres,
                                     .may_have_led = member.memory.led_by == *member.name,
                                     .named_in = NamedIn::memory});
        }
        gone->postgres_listens = observation.postgres_listens;
        gone->postgres_refuses_logins = observation.notes.postgres_refuses_logins;
        gone->postgres_addresses = observation.notes.postgres_addresses;
    }

    void add_gone_members(const std::vector<GoneMember>& all) {
        for (const auto& gone : all) {
            const auto member = std::ranges::find_if(status_.members, [&](const MemberHealth& one) {
                return one.patroni_name == gone.name ||
                       (one.name == gone.name && !is_container(one.discovered));
            });
            if (member != status_.members.end()) {
                // The source can list addresses that are not those of members.
                member->may_have_led = gone.may_have_led && member->error.has_value();
            } else {
                MemberHealth row = describe_gone(gone, group_.scope, view_);
                row.name = name_beside_containers(status_, row.name);
                status_.members.push_back(std::move(row));
            }
        }
    }

    /// A list or registrator keeps the address of a member whose key has expired. Unless the roster
    /// has its name in Patroni, it can be any former leader that is not accounted for.
    void mark_possible_former_leaders() {
        const bool lists_all = std::ranges::all_of(
            view_.members(), [&](const PublishedMember& one) { return listed_.contains(&one); });
        if (view_.source() != FactSource::cluster) {
            return;
        }
        const bool has_leader_without_address =
            std::ranges::any_of(status_.members, [](const MemberHealth& one) {
                return one.role == Role::gone && one.may_have_led && !one.postgres &&
                       !is_container(one.discovered);
            });
        for (MemberHealth& member : status_.members) {
            if (!member.error || member.role_source != FactSource::none) {
                continue;
            }
            member.may_have_led |= memory_of(member.discovered).was_primary;
            if (!lists_all || memory_of(member.discovered).led_by == view_.lock_holder()) {
                continue;
            }
            if (!member.patroni_name.empty()) {
                member.may_have_led |= has_unknown_recent_leader_;
            } else if (has_unknown_recent_leader_ || has_leader_without_address) {
                member.may_have_led |= !may_be_streaming(member, status_);
            }
        }
    }

    void check_members(const MemberHealth* leader) {
        for (auto& member : status_.members) {
            const auto record = records_.find(member.name);
            fill_lag(member, leader, record != records_.end() ? record->second : nullptr, view_,
                     status_);
        }
        const auto max_lag = settings::maximum_lag_on_failover(view_.config());
        for (auto& member : status_.members) {
            check_health(member, leader, status_, view_.config(), status_.problems);
        }
        check_candidates(status_, view_, max_lag);
    }

    std::vector<const MemberStatus*> responses() const {
        std::vector<const MemberStatus*> responses;
        for (const std::size_t index : group_.members) {
            if (const auto& answer = observations_[index].answer) {
                responses.push_back(&*answer);
            }
        }
        return responses;
    }

    // Problems

    void add_source_problems() {
        if (view_.cluster() != nullptr) {
            for (const auto& problem : view_.cluster()->problems) {
                status_.problems.push_back(
                    {problem.kind, "", problem.where + ": " + problem.message});
            }
            std::ranges::move(find_initialize_problems(status_, view_),
                              std::back_inserter(status_.problems));
        }
        const std::string ignored =
            view_.source() == FactSource::cluster ? settings::ignored_reason(view_.config()) : "";
        if (!ignored.empty()) {
            status_.problems.push_back({problem_kind::bad_value, "", "GET /config: " + ignored});
        }
        add_group_problems();
        if (failed_overview_ != nullptr) {
            const auto& member = discovery_.members[failed_overview_->member];
            const std::string& error = failed_overview_->overview.error().message;
            const std::string request = "GET /cluster";
            status_.problems.push_back(
                {problem_kind::cluster_unread, member.display_name(),
                 error.starts_with(request) ? error : request + ": " + error});
        }
        if (status_.failsafe == true) {
            status_.problems.push_back(
                {problem_kind::failsafe, "",
                 "failsafe mode is active: Patroni cannot reach the DCS, and the leader "
                 "keeps its role only while every member responds to it"});
        }
        for (const std::string& name : unlisted_members()) {
            status_.problems.push_back(
                {problem_kind::unlisted_member, name,
                 "is a member of the cluster, but the source does not list it"});
        }
    }

    void add_config_problem(const OverviewAnswer& answer) {
        // not_found: the DCS has no config key.
        if (answer.config_error && answer.config_error->kind != ErrorKind::not_found) {
            list_problems_.push_back(
                {"config_unread", discovery_.members[answer.member].display_name(),
                 answer.config_error->message + ". The verdict may miss problems that depend on "
                                                "settings, such as synchronous_mode"});
        }
    }

    void add_group_problems() {
        if (group_.contested) {
            status_.problems.push_back({problem_kind::two_system_identifiers, "",
                                        "another cluster has the same name \"" + group_.scope +
                                            "\". This one has the system identifier " +
                                            group_.system_identifier.value_or("")});
        }
        if (group_.ambiguous) {
            status_.problems.push_back({problem_kind::ambiguous_cluster, "",
                                        group_.scope.empty()
                                            ? "the cluster of these members is unknown"
                                            : "without a system identifier, these members can "
                                              "belong to any cluster named \"" +
                                                  group_.scope + "\""});
        }
    }

    /// Members in `GET /cluster` that the source does not list. A listed member without a known
    /// name (nullptr) could be any of them.
    std::vector<std::string> unlisted_members() const {
        std::vector<std::string> names;
        if (view_.source() != FactSource::cluster || listed_.contains(nullptr)) {
            return names;
        }
        for (const auto& published : view_.members()) {
            if (!listed_.contains(&published)) {
                names.push_back(name_beside_containers(status_, published.name));
            }
        }
        return names;
    }

    void find_commit_path() {
        CommitPath commits(status_, view_.config());
        if (!status_.sync && commits.is_synchronous_mode() &&
            commits.state() == CommitPath::State::unknown) {
            status_.sync = sync_without_standbys(view_.config());
        }
        set_commit_path(status_, std::move(commits));
    }

    void add_cluster_problems() {
        const auto add = [this](auto find) {
            std::ranges::move(find(status_, view_), std::back_inserter(status_.problems));
        };
        add(find_fencing_problems);
        if (has_unknown_recent_leader_ && !names_previous_leader_ && discovery_.source == "api") {
            std::ranges::move(find_unnamed_former_leader(status_),
                              std::back_inserter(status_.problems));
        }
        add(find_schedule_problems);
        add(find_write_problems);
        if (status_.leader() != nullptr) {
            find_commit_path();
            add(find_sync_problems);
            add(find_candidate_problems);
            add(find_config_problems);
            add(find_slot_problems);
            add(find_service_problems);
        }
    }

    /// True if the source is Patroni's DCS and does not respond to this host.
    bool is_store_silent() const {
        return discovery_.is_remembered && discovery_.source != "api" &&
               discovery_.source != "registrator";
    }

    const Group& group_;
    const Census& discovery_;
    const std::vector<Observation>& observations_;
    PublishedView view_;
    const OverviewAnswer* failed_overview_ = nullptr;
    bool has_unknown_recent_leader_ = false;
    bool names_previous_leader_ = false;
    std::map<std::string, const PublishedMember*> records_;  ///< By the name in `status_`.
    std::set<const PublishedMember*> listed_;  ///< By the source; nullptr: without a record.
    ClusterStatus status_;
    std::vector<Problem> list_problems_;
};

}  // namespace

StatusReport assemble_report(const Census& discovery, const std::vector<Observation>& observations,
                             const std::vector<OverviewAnswer>& overviews,
                             const ReportOptions& options) {
    StatusReport report;
    report.source = discovery.source;
    report.is_remembered = discovery.is_remembered;
    report.problems = discovery.problems;
    const auto named = set_names_by_address(discovery, observations, names_by_address(overviews));
    const auto& members = named ? *named : discovery;
    const auto assigned = assign_responses(members, observations);
    const auto& responses = assigned ? *assigned : observations;
    const auto by_member = index_by_member(overviews);
    std::string contested;
    for (Group& group : group_members(members, responses, options.has_other_clusters)) {
        if (is_unplaced(group, members, responses)) {
            for (const std::size_t index : group.members) {
                add_unplaced(members.members[index], responses[index], report.problems);
            }
            continue;
        }
        if (!options.system_identifier.empty()) {
            if (group.system_identifier != options.system_identifier) {
                continue;
            }
            group.contested = false;
        }
        ClusterReport cluster(group, members, responses, by_member);
        report.clusters.push_back(cluster.build());
        std::ranges::move(cluster.take_list_problems(), std::back_inserter(report.problems));
        if (std::string advice = address_advice(report.clusters.back()); !advice.empty()) {
            report.problems.push_back({"addresses_unreachable", group.scope, std::move(advice)});
        }
        if (group.contested && contested != group.scope) {
            contested = group.scope;
            report.problems.push_back({problem_kind::two_system_identifiers, group.scope,
                                       "two clusters with different system identifiers have "
                                       "this name"});
        }
    }
    add_unlisted_containers(report);
    return report;
}

}  // namespace patroni::topology
