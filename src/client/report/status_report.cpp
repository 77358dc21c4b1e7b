#include "report/status_report.hpp"

#include "cluster_settings/dynamic_config.hpp"
#include "observe/member_health.hpp"
#include "observe/member_identity.hpp"
#include "observe/published_addresses.hpp"
#include "report/analysis/cluster_problems.hpp"
#include "report/analysis/failover_candidates.hpp"
#include "report/analysis/health_rules.hpp"
#include "report/analysis/partial_view.hpp"
#include "report/analysis/severity.hpp"
#include "report/analysis/verdict.hpp"
#include "report/cluster_facts.hpp"
#include "report/commit_path.hpp"
#include "report/container_problems.hpp"

#include <patroni/seeds.hpp>

#include <algorithm>
#include <iterator>
#include <utility>

namespace patroni::report {
namespace {

/// Behind NAT, a member connects from another address than the one at which it is listed.
bool has_translated_addresses(const ClusterStatus& cluster) {
    for (const MemberHealth& upstream : cluster.members) {
        for (const ReplicationConnection& standby : upstream.replication) {
            const MemberHealth* member =
                observe::find_by_name_in_patroni(cluster, standby.application_name);
            if (member != nullptr && observe::has_address_of(*member, standby, upstream) == false) {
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
            return member.role != Role::gone && observe::has_name_of(standby, member);
        });
    };
    for (const MemberHealth& upstream : cluster.members) {
        for (const ReplicationConnection& standby : upstream.replication) {
            if (!is_of_member(standby) &&
                (observe::has_address_of(unnamed, standby, upstream) != false ||
                 has_translated_addresses(cluster))) {
                return true;
            }
        }
    }
    return false;
}

class ClusterReport {
public:
    ClusterReport(const observe::ObservedSource& source, const observe::Group& group,
                  bool is_contested)
        : source_(source),
          group_(group),
          is_contested_(is_contested),
          discovery_(source.census()),
          observations_(source.observations()),
          described_(source.describe(group)),
          view_(described_.published) {}

    ClusterStatus build() {
        take_observed_facts();
        add_list_problems();
        mark_possible_former_leaders();
        set_cluster_facts(status_, view_, responses(), is_store_silent());
        add_source_problems();
        const MemberHealth* leader = described_.leader;
        const std::string why_partial =
            leader == nullptr && status_.primaries_seen.empty()
                ? why_view_is_partial(status_, described_.cluster.unlisted_members, source_, group_)
                : "";
        if (leader == nullptr || (is_store_silent() && status_.failsafe != true)) {
            add_store_problem(status_, leader, is_store_silent());
        }
        if (discovery_.alarm != StoreAlarm::none && !is_store_silent()) {
            status_.problems.push_back(alarm_problem(discovery_.alarm));
        }
        check_members(leader);
        if (!why_partial.empty()) {
            for (MemberHealth& member : status_.members) {
                member.takes_over = false;  // There may be a primary, or a better candidate.
            }
        }
        const auto due = discovery_.promotions_due.find(group_.scope);
        check_promotion(
            status_, view_,
            due == discovery_.promotions_due.end() ? std::nullopt : std::optional(due->second));
        add_cluster_problems();
        set_verdict(status_, why_partial, is_in_kubernetes());
        // It does not affect the cluster yet, so it does not change the verdict.
        std::ranges::move(find_certificate_problems(status_), std::back_inserter(status_.problems));
        status_.succession =
            why_partial.empty()
                ? forecast_failover(status_).text
                : "the next leader is unknown, because the other members are not listed";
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

    /// The rows keep their addresses, so `described_.leader` stays valid.
    void take_observed_facts() {
        observe::ObservedCluster& observed = described_.cluster;
        status_.scope = std::move(observed.scope);
        status_.system_identifier = std::move(observed.system_identifier);
        status_.members = std::move(observed.members);
        status_.primary = std::move(observed.primary);
        status_.standby_leader = std::move(observed.standby_leader);
        status_.primaries_seen = std::move(observed.primaries_seen);
        status_.lock_source = observed.lock_source;
        status_.lock_holder = std::move(observed.lock_holder);
        status_.scheduled_switchover = std::move(observed.scheduled_switchover);
    }

    /// A list or registrator keeps the address of a member whose key has expired. Unless the roster
    /// has its name in Patroni, it can be any former leader that is not accounted for.
    void mark_possible_former_leaders() {
        if (view_.source() != FactSource::cluster) {
            return;
        }
        const bool has_leader_without_address =
            std::ranges::any_of(status_.members, [](const MemberHealth& one) {
                return one.role == Role::gone && observe::notes_of(one).may_have_led &&
                       !one.postgres && !observe::is_container(one);
            });
        for (MemberHealth& member : status_.members) {
            if (!member.error || member.role_source != FactSource::none) {
                continue;
            }
            if (observe::memory_of(member).was_primary ||
                may_be_unknown_leader(member, has_leader_without_address)) {
                observe::set_may_have_led(member, true);
            }
        }
    }

    bool may_be_unknown_leader(const MemberHealth& member, bool has_leader_without_address) const {
        if (!described_.lists_all_published ||
            observe::memory_of(member).led_by == view_.lock_holder()) {
            return false;
        }
        if (!member.patroni_name.empty()) {
            return has_unknown_recent_leader();
        }
        return (has_unknown_recent_leader() || has_leader_without_address) &&
               !may_be_streaming(member, status_);
    }

    bool is_in_kubernetes() const {
        return discovery_.source == to_string(Seeds::Kind::kubernetes);
    }

    void check_members(const MemberHealth* leader) {
        const auto max_lag = cluster_settings::maximum_lag_on_failover(view_.config());
        for (auto& member : status_.members) {
            check_health(member, leader, status_, view_.config(), is_in_kubernetes(),
                         status_.problems);
        }
        check_candidates(status_, view_, max_lag);
    }

    std::vector<const MemberStatus*> responses() const {
        std::vector<const MemberStatus*> responses;
        responses.reserve(group_.members.size());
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
        const std::string ignored = view_.source() == FactSource::cluster
                                        ? cluster_settings::ignored_reason(view_.config())
                                        : "";
        if (!ignored.empty()) {
            status_.problems.push_back({problem_kind::bad_value, "", "GET /config: " + ignored});
        }
        add_group_problems();
        if (described_.cluster.lacks_overview) {
            const auto& member = discovery_.members[described_.overview->member];
            const std::string& error = described_.overview->overview.error().message;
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
        for (const std::string& name : described_.cluster.unlisted_members) {
            status_.problems.push_back(
                {problem_kind::unlisted_member, name,
                 "is a member of the cluster, but the source does not list it"});
        }
    }

    void add_list_problems() {
        if (described_.overview != nullptr && described_.overview->overview) {
            add_config_problem(*described_.overview);
        }
        for (const auto& [dropped, kept] : described_.duplicates) {
            list_problems_.push_back(
                {"same_member", dropped->display_name(),
                 "is listed twice: the same server also responds at " + kept->api->text()});
        }
    }

    void add_config_problem(const observe::OverviewAnswer& answer) {
        // not_found: the DCS has no config key.
        if (answer.config_error && answer.config_error->kind != ErrorKind::not_found) {
            list_problems_.push_back(
                {"config_unread", discovery_.members[answer.member].display_name(),
                 answer.config_error->message + ". The verdict may miss problems that depend on "
                                                "settings, such as synchronous_mode"});
        }
    }

    void add_group_problems() {
        if (is_contested_) {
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
        if (has_unknown_recent_leader() && !described_.overview->names_previous_leader &&
            discovery_.source == "api") {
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

    bool has_unknown_recent_leader() const {
        const observe::OverviewAnswer* answer = described_.overview;
        return answer != nullptr && answer->overview && answer->has_unknown_recent_leader;
    }

    /// True if the source is Patroni's DCS and does not respond to this host.
    bool is_store_silent() const {
        return discovery_.is_remembered && discovery_.source != "api" &&
               discovery_.source != "registrator";
    }

    const observe::ObservedSource& source_;
    const observe::Group& group_;
    bool is_contested_;  ///< Another cluster of the report has the same scope.
    const Census& discovery_;
    const std::vector<observe::Observation>& observations_;
    observe::ClusterDescription described_;
    const observe::PublishedView& view_;
    ClusterStatus status_;
    std::vector<Problem> list_problems_;
};

}  // namespace

StatusReport assemble_report(const Census& discovery,
                             const std::vector<observe::Observation>& observations,
                             const std::vector<observe::OverviewAnswer>& overviews,
                             const ReportOptions& options) {
    StatusReport report;
    report.source = discovery.source;
    report.is_remembered = discovery.is_remembered;
    report.problems = discovery.problems;
    const observe::ObservedSource source(discovery, observations, overviews,
                                         options.has_other_clusters);
    report.clusters.reserve(source.groups().size());
    std::string contested;
    for (const observe::Group& group : source.groups()) {
        if (source.is_unplaced(group)) {
            for (const std::size_t index : group.members) {
                add_unplaced(source.census().members[index], source.observations()[index],
                             report.problems);
            }
            continue;
        }
        const bool is_chosen = !options.system_identifier.empty();
        if (is_chosen && group.system_identifier != options.system_identifier) {
            continue;
        }
        const bool is_contested = group.contested && !is_chosen;
        ClusterReport cluster(source, group, is_contested);
        report.clusters.push_back(cluster.build());
        std::ranges::move(cluster.take_list_problems(), std::back_inserter(report.problems));
        if (std::string advice = observe::address_advice(report.clusters.back()); !advice.empty()) {
            report.problems.push_back({"addresses_unreachable", group.scope, std::move(advice)});
        }
        if (is_contested && contested != group.scope) {
            contested = group.scope;
            report.problems.push_back({problem_kind::two_system_identifiers, group.scope,
                                       "two clusters with different system identifiers have "
                                       "this name"});
        }
    }
    add_unlisted_containers(report);
    return report;
}

}  // namespace patroni::report
