#include "change_steps/site_check.hpp"

#include "advice/cluster_state.hpp"
#include "base/byte_size.hpp"
#include "base/text.hpp"
#include "change_rules/accepted_risks.hpp"
#include "change_rules/plan_parts.hpp"
#include "change_steps/catch_up_wait.hpp"
#include "change_steps/commit_check.hpp"
#include "change_steps/findings.hpp"
#include "change_steps/read_partners.hpp"
#include "cluster_settings/parameter_conflicts.hpp"
#include "cluster_settings/setting_value.hpp"
#include "cluster_settings/upstream.hpp"
#include "observe/cluster_request.hpp"
#include "observe/member_kind.hpp"
#include "observe/member_notes.hpp"
#include "observe/wal_position.hpp"
#include "requests/request_budget.hpp"

#include <algorithm>
#include <utility>

namespace patroni::change_steps {
namespace {

using observe::has_caught_up;
using observe::last_position;
using observe::position_of;
using observe::WalPosition;
using report::Partner;
using std::chrono::steady_clock;

/// The end of the WAL that any responding member has, with the timeline of the leader.
std::optional<WalPosition> end_of_wal(const ClusterStatus& cluster) {
    std::optional<Lsn> end;
    for (const MemberHealth& member : cluster.members) {
        if (advice::is_responding(member)) {
            end = std::max(end, last_position(member));
        }
    }
    const MemberHealth* leader = cluster.leader();
    return position_of(end, leader != nullptr ? leader->timeline : std::nullopt);
}

/// The dynamic configuration after the change.
Value config_after(const OperationPlan& plan) {
    Value config = plan.seen.config.is_null() ? Value::object() : plan.seen.config;
    if (const auto* demote = std::get_if<DemoteCluster>(&plan.action)) {
        cluster_settings::patch_config(config, change_rules::standby_patch(demote->source, config));
    } else if (std::holds_alternative<PromoteCluster>(plan.action)) {
        cluster_settings::patch_config(config, Value::object({{"standby_cluster", Value()}}));
    } else if (const auto* edit = std::get_if<ChangeConfig>(&plan.action)) {
        if (edit->replaces) {
            return edit->patch;
        }
        cluster_settings::patch_config(config, edit->patch);
    }
    return config;
}

/// The upstream of the cluster after a demotion, or before a promotion.
std::string upstream_in(const OperationPlan& plan) {
    return cluster_settings::upstream_of(plan.seen.standby_cluster ? plan.seen.config
                                                                   : config_after(plan));
}

/// True if another promotion has begun this timeline in each history; nullopt if one lacks it.
std::optional<bool> has_begun_differently(std::int64_t timeline,
                                          const std::vector<HistoryEntry>& one,
                                          const std::vector<HistoryEntry>& other) {
    const auto first = std::ranges::find(one, timeline - 1, &HistoryEntry::timeline);
    const auto second = std::ranges::find(other, timeline - 1, &HistoryEntry::timeline);
    if (first == one.end() || second == other.end()) {
        return std::nullopt;
    }
    return first->lsn != second->lsn ||
           (first->new_leader && second->new_leader && first->new_leader != second->new_leader);
}

/// Before version 4.1, Patroni demotes a cluster with an immediate shutdown. That loses the commits
/// that are not flushed yet.
bool is_demoted_cleanly(const ClusterStatus& site) {
    const MemberHealth* leader = site.leader();
    return leader != nullptr && Version::parse(leader->patroni_version) >= Version{4, 1, 0};
}

/// The scope alone would be ambiguous, because both sites can have the same one.
std::string name_of(const Partner& partner) {
    return "the partner " + in_quotes(partner.status.scope);
}

/// The other site must not get the password of this one.
Requests requests_without_login(Session& session) {
    Seeds seeds;
    seeds.kind = Seeds::Kind::members;
    MemberOptions options;
    options.tls = session.options().member.tls;
    return Requests(session.loop(), std::move(seeds), options, {});
}

class SiteChecker {
public:
    SiteChecker(Session& session, const OperationPlan& plan, const ClusterStatus& own)
        : session_(session), plan_(plan), own_(own), requests_(requests_without_login(session)) {}

    SiteCheck take_result() { return std::move(result_); }

    void warn(Finding::Kind kind, std::string message) {
        result_.findings.push_back(make_warning(kind, "", std::move(message)));
    }

    void check_pause() {
        if (own_.paused == true) {
            refuse(Finding::Kind::paused,
                   "the cluster is paused, so Patroni would change its role only when it is "
                   "resumed. Resume it first",
                   Harm::downtime);
        }
    }

    void check_promotion(const std::vector<Partner>& partners) {
        const report::CommitPath commits(own_, config_after(plan_));
        if (own_.standby_leader && !commits.with_primary(*own_.standby_leader).is_open()) {
            result_.findings.push_back(
                blocked_commits(Finding::Severity::doubt, "after the promotion", commits));
        }
        for (const Partner& partner : partners) {
            if (partner.link == Partner::Link::unknown) {
                warn_of_copy(partner);
            } else if (partner.link != Partner::Link::other_data) {
                check_old_site(partner);
            }
        }
        if (!result_.loses_wal && !has_all_wal_ && find_refusal(result_.findings) == nullptr) {
            warn(Finding::Kind::not_checked,
                 "it is unknown whether commits are lost, because no partner that has stopped its "
                 "writes reports its WAL. If the other site is running, demote it, and name it as "
                 "the partner");
        }
    }

    void check_demotion(const std::vector<Partner>& partners) {
        check_shutdown();
        for (const Partner& partner : partners) {
            if (partner.link == Partner::Link::upstream ||
                partner.link == Partner::Link::other_data) {
                return check_new_site(partner);
            }
        }
        // The new upstream can be a proxy of the only standby cluster, or else of the only
        // remembered partner.
        const bool has_standby =
            std::ranges::contains(partners, Partner::Link::downstream, &Partner::link);
        const auto link = has_standby ? Partner::Link::downstream : Partner::Link::former;
        if (std::ranges::count(partners, link, &Partner::link) == 1) {
            return check_new_site(*std::ranges::find(partners, link, &Partner::link));
        }
        refuse(Finding::Kind::not_checked,
               "commits can be lost, because the cluster of the new upstream was not found. Name "
               "it as the partner (demote-cluster --partner in patctl)");
    }

private:
    enum class Harm { loss, downtime };

    void refuse(Finding::Kind kind, std::string message, Harm harm = Harm::loss) {
        Finding finding = make_warning(kind, "", std::move(message));
        finding.loses_data = harm == Harm::loss;
        finding.stops_cluster = harm == Harm::downtime;
        if (finding.loses_data) {
            change_rules::refuse_unless_accepted(finding, plan_.accept);
        } else if (!plan_.accept.downtime) {
            finding.severity = Finding::Severity::refusal;
            finding.message += ", or accept the downtime (--anyway in patctl)";
        }
        result_.findings.push_back(std::move(finding));
    }

    void check_shutdown() {
        if (!own_.primary || is_demoted_cleanly(own_)) {
            return;
        }
        std::string text =
            "Patroni before 4.1 stops PostgreSQL in immediate mode, which loses the last commits "
            "that were made with synchronous_commit=off";
        const std::string level =
            cluster_settings::parameters_of(plan_.seen.config)["synchronous_commit"];
        if (cluster_settings::parse_bool(level) == false) {
            return refuse(Finding::Kind::candidate_behind, text + ". Turn that setting on first");
        }
        result_.findings.push_back(make_note(Finding::Kind::not_checked, "", std::move(text)));
    }

    void warn_of_copy(const Partner& copy) {
        if (!copy.status.primaries_seen.empty()) {
            warn(Finding::Kind::old_primary,
                 in_quotes(copy.status.scope) +
                     " has the same system identifier and accepts writes. If it is the other "
                     "site, demote it first");
        }
    }

    void check_old_site(const Partner& old) {
        const ClusterStatus& site = old.status;
        if (!site.primaries_seen.empty()) {
            return refuse(Finding::Kind::old_primary,
                          name_of(old) + " still accepts writes on " +
                              in_quotes(site.primaries_seen.front()) +
                              ", and this cluster would lack all later WAL. Demote it first");
        }
        const auto end = end_of_wal(site);
        const auto reached = end ? await_wal(own_, *end) : std::nullopt;
        if (!reached) {
            return;
        }
        if (reached->lsn < end->lsn) {
            result_.loses_wal = true;
            return refuse(Finding::Kind::candidate_behind,
                          "this cluster lacks " +
                              byte_size_text(lag_bytes(end->lsn, reached->lsn)) +
                              " of the WAL of " + name_of(old) + ". Repair its replication first");
        }
        // A site that is ahead can have another history with the same timeline number.
        const bool is_at_same_end =
            end->timeline && reached->timeline == end->timeline && reached->lsn == end->lsn;
        if (!was_demoted(old) || !is_at_same_end || result_.loses_wal) {
            return;
        }
        has_all_wal_ = true;
        std::string text = "this cluster has all WAL of " + name_of(old);
        if (is_demoted_cleanly(site)) {
            result_.loses_wal = false;
        } else {
            text +=
                ". With Patroni before 4.1, its demotion may have lost commits that were made "
                "with synchronous_commit=off";
        }
        result_.findings.push_back(make_note(Finding::Kind::candidate_behind, "", std::move(text)));
    }

    /// Only then is its WAL complete. Another standby cluster proves nothing about a lost primary.
    bool was_demoted(const Partner& old) const {
        return old.link == Partner::Link::upstream && old.status.standby_leader &&
               report::follows(old.status, own_);
    }

    void check_new_site(const Partner& next) {
        const ClusterStatus& site = next.status;
        if (next.link == Partner::Link::other_data) {
            return refuse(Finding::Kind::ineligible_candidate,
                          "the new upstream is in the cluster " + in_quotes(site.scope) +
                              ", which has another system identifier. Name another server");
        }
        const std::string upstream = upstream_in(plan_);
        if (!upstream.empty() && !report::has_server(site, upstream)) {
            warn(Finding::Kind::not_checked, "no member of " + name_of(next) +
                                                 " publishes the address " + in_quotes(upstream) +
                                                 ". Make sure that it leads there");
        }
        if (site.primary) {
            return check_second_primary(next);
        }
        // The last segment is archived only when the primary stops. A site with an upstream reads
        // the archive because its stream is broken, so it is judged by its position.
        if (site.standby_leader && site.upstream.empty() &&
            observe::kind_of(*site.leader(), site).wal_source == observe::WalSource::archive) {
            return warn(Finding::Kind::not_streaming,
                        name_of(next) + " gets the last WAL from the archive, after the demotion");
        }
        const auto end = end_of_wal(own_);
        const auto reached = end ? await_wal(site, *end) : std::nullopt;
        const auto is_ahead = reached ? is_ahead_of_primary(*reached) : std::nullopt;
        const bool is_behind = reached && reached->lsn < end->lsn;
        if (!is_ahead && !is_behind) {
            refuse(Finding::Kind::not_checked,
                   "it is unknown whether " + name_of(next) +
                       " has all WAL, because a leader does not report its position. Check the "
                       "status of both sites");
        } else if (is_ahead == true) {
            refuse(Finding::Kind::newer_timeline,
                   name_of(next) +
                       " has WAL that this cluster has not written, so their histories "
                       "differ. Rebuild it from this cluster first");
        } else if (is_behind) {
            refuse(Finding::Kind::candidate_behind,
                   name_of(next) + " lacks " + byte_size_text(lag_bytes(end->lsn, reached->lsn)) +
                       " of the WAL of this cluster. Repair its replication first");
        } else if (!has_caught_up(reached, *end)) {
            refuse(Finding::Kind::not_checked,
                   "it is unknown whether " + name_of(next) +
                       " has all WAL, because it is on another timeline. Check its replication");
        }
    }

    void check_second_primary(const Partner& next) {
        check_rewind(next.status);
        refuse(Finding::Kind::was_primary, name_of(next) +
                                               " accepts writes too. Save the commits that only "
                                               "this cluster has, because they are discarded");
    }

    /// Patroni compares only the numbers of timelines. If two of them are equal, it does not
    /// rewind, and PostgreSQL replays the WAL of another history. Each such demotion needs
    /// `AcceptedRisks::data_loss`, so that field must not accept the damage too.
    void check_rewind(const ClusterStatus& site) {
        const auto collides = has_colliding_timeline(site);
        if (collides == false) {
            return;
        }
        if (collides) {
            warn(Finding::Kind::newer_timeline,
                 "both sites have a timeline " + std::to_string(*own_.leader()->timeline) +
                     " of their own. Patroni would not rewind this cluster, and its data would "
                     "be damaged. Switch over in it until its timeline is above " +
                     std::to_string(*site.leader()->timeline) + ", or rebuild it");
        } else {
            warn(Finding::Kind::not_checked,
                 "it is unknown whether Patroni will rewind this cluster, because a timeline or a "
                 "history was not read. Without a rewind, its data would be damaged. Compare the "
                 "histories of both sites, and then use --anyway (accept.failed_checks in C++)");
        }
        if (!plan_.accept.failed_checks) {
            result_.findings.back().severity = Finding::Severity::refusal;
        }
    }

    /// True if the other site has a timeline of its own with the number of this one.
    std::optional<bool> has_colliding_timeline(const ClusterStatus& site) {
        const MemberHealth* own = own_.leader();
        const MemberHealth* other = site.leader();
        if (own == nullptr || !own->timeline || !other->timeline) {
            return std::nullopt;
        }
        if (*own->timeline == *other->timeline) {
            return true;
        }
        // All copies share the first timeline.
        if (*own->timeline > *other->timeline || *own->timeline == 1) {
            return false;
        }
        return has_begun_differently(*own->timeline, history_of(own_), history_of(site));
    }

    /// Empty if it was not read.
    std::vector<HistoryEntry> history_of(const ClusterStatus& site) {
        const Result<Origin> recipient = observe::choose_recipient(site);
        if (!recipient) {
            return {};
        }
        auto history = requests_.get_history(*recipient);
        return history ? std::move(history->entries) : std::vector<HistoryEntry>();
    }

    /// The primary is queried after the standby, which cannot be ahead of that position.
    /// nullopt if the primary does not report it.
    std::optional<bool> is_ahead_of_primary(const WalPosition& standby) {
        const MemberHealth* primary = own_.leader();
        if (primary == nullptr || !primary->discovered.api) {
            return std::nullopt;
        }
        if (standby.lsn <= primary->lsn) {
            return false;
        }
        const auto now = requests_.get_status(*primary->discovered.api);
        if (!now || !now->location) {
            return std::nullopt;
        }
        return standby.lsn > *now->location;
    }

    /// Waits until the standby leader has the WAL up to `end`. Patroni reports its new timeline
    /// one HA loop late. Returns its last position; nullopt if it reports none.
    std::optional<WalPosition> await_wal(const ClusterStatus& standby, const WalPosition& end) {
        const MemberHealth* leader = standby.standby_leader ? standby.leader() : nullptr;
        if (leader == nullptr || !leader->discovered.api) {
            return std::nullopt;
        }
        auto reached = position_of(last_position(*leader), leader->timeline);
        const PolledMembers polled{.system_identifier = standby.system_identifier.value_or(""),
                                   .apis = {{leader->name, *leader->discovered.api}}};
        StepLoop& loop = session_.loop();
        // With a timeout, the change needs the other half.
        const auto deadline = steady_clock::now() + std::min(k_catch_up_time, loop.time_left() / 2);
        while (reached && !has_caught_up(reached, end) && steady_clock::now() < deadline &&
               !loop.is_cancelled()) {
            loop.sleep(poll_interval(1));
            for (const auto& [name, status] : requests_.poll(polled, k_member_poll_timeout)) {
                if (const auto position = position_of(status.standby_position(), status.timeline)) {
                    reached = position;
                }
            }
        }
        return reached;
    }

    Session& session_;
    const OperationPlan& plan_;
    const ClusterStatus& own_;
    Requests requests_;
    SiteCheck result_;
    bool has_all_wal_ = false;  ///< Of a partner that was demoted.
};

}  // namespace

bool moves_writes(const OperationPlan& plan) {
    const bool can_move = std::holds_alternative<PromoteCluster>(plan.action) ||
                          std::holds_alternative<DemoteCluster>(plan.action) ||
                          std::holds_alternative<ChangeConfig>(plan.action);
    return can_move &&
           cluster_settings::is_standby_cluster(config_after(plan)) != plan.seen.standby_cluster;
}

Finding unchecked_move(const OperationPlan& plan, const Error& error) {
    Finding finding =
        make_warning(Finding::Kind::not_checked, "",
                     "the other site was not checked, so commits can be lost: " + to_line(error));
    finding.loses_data = !plan.seen.standby_cluster;
    change_rules::refuse_unless_accepted(finding, plan.accept);
    return finding;
}

Result<SiteCheck> check_sites(Session& session, const OperationPlan& plan, const ClusterStatus& own,
                              const std::optional<Seeds>& named_partner) {
    SiteChecker checker(session, plan, own);
    checker.check_pause();
    const auto [partners, error] = read_partners(session, own, upstream_in(plan), named_partner);
    if (error) {
        checker.warn(Finding::Kind::not_checked,
                     "other clusters were not read: " + to_line(*error));
    } else if (named_partner && partners.empty()) {
        checker.warn(Finding::Kind::not_checked,
                     "the named partner was not found. Check its scope or URL");
    }
    if (plan.seen.standby_cluster) {
        checker.check_promotion(partners);
    } else {
        checker.check_demotion(partners);
    }
    if (session.loop().is_cancelled()) {
        return session.loop().interruption();
    }
    return checker.take_result();
}

}  // namespace patroni::change_steps
