#include "maintenance/site_check.hpp"

#include "advice/cluster_state.hpp"
#include "base/byte_size.hpp"
#include "base/text.hpp"
#include "change/plan_parts.hpp"
#include "maintenance/catch_up_wait.hpp"
#include "maintenance/findings.hpp"
#include "maintenance/read_partners.hpp"
#include "settings/setting_value.hpp"
#include "settings/upstream.hpp"
#include "status/request_budget.hpp"
#include "topology/wal_position.hpp"

#include <algorithm>
#include <utility>

namespace patroni::maintenance {
namespace {

using std::chrono::steady_clock;
using topology::has_caught_up;
using topology::last_position;
using topology::Partner;
using topology::position_of;
using topology::WalPosition;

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

/// The upstream of the cluster after a demotion, or before a promotion.
std::string upstream_in(const OperationPlan& plan) {
    if (const auto* demote = std::get_if<DemoteCluster>(&plan.action)) {
        Value config = Value::object();
        settings::patch_config(config, change::standby_patch(demote->source, config));
        return settings::upstream_of(config);
    }
    return settings::upstream_of(plan.seen.config);
}

/// The scope alone would be ambiguous, because both sites can have the same one.
std::string name_of(const Partner& partner) {
    return "the partner " + in_quotes(partner.status.scope);
}

class SiteChecker {
public:
    SiteChecker(Session& session, const ClusterStatus& own) : session_(session), own_(own) {}

    SiteCheck take_result() { return std::move(result_); }

    void warn(Finding::Kind kind, std::string message) {
        result_.findings.push_back(make_warning(kind, "", std::move(message)));
    }

    void check_promotion(const std::vector<Partner>& partners) {
        for (const Partner& partner : partners) {
            if (partner.link == Partner::Link::unknown) {
                warn_of_copy(partner);
            } else if (partner.link != Partner::Link::other_data) {
                check_old_site(partner);
            }
        }
        if (!result_.loses_wal && find_refusal(result_.findings) == nullptr) {
            warn(Finding::Kind::not_checked,
                 "it is unknown whether commits are lost, because no partner that has stopped its "
                 "writes reports its WAL. If the other site is running, demote it, and name it as "
                 "the partner");
        }
    }

    void check_demotion(const std::vector<Partner>& partners) {
        for (const Partner& partner : partners) {
            if (partner.link == Partner::Link::upstream ||
                partner.link == Partner::Link::other_data) {
                return check_new_site(partner);
            }
        }
        // The new upstream can be a proxy of the only standby cluster.
        if (std::ranges::count(partners, Partner::Link::downstream, &Partner::link) == 1) {
            return check_new_site(
                *std::ranges::find(partners, Partner::Link::downstream, &Partner::link));
        }
        warn(Finding::Kind::not_checked,
             "it is unknown whether the new upstream has all WAL, because its cluster was not "
             "found. Name that cluster as the partner");
    }

private:
    void refuse(Finding::Kind kind, std::string message) {
        Finding finding = make_warning(kind, "", std::move(message));
        if (!session_.loop().options().anyway) {
            finding.severity = Finding::Severity::refusal;
            finding.message += ", or make the change anyway";
        }
        finding.loses_data = true;
        result_.findings.push_back(std::move(finding));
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
        if (was_demoted(old) && end->timeline && reached->timeline == end->timeline &&
            !result_.loses_wal) {
            result_.loses_wal = false;
            result_.findings.push_back(make_note(Finding::Kind::candidate_behind, "",
                                                 "this cluster has all WAL of " + name_of(old)));
        }
    }

    /// Only then is its WAL complete. Another standby cluster proves nothing about a lost primary.
    bool was_demoted(const Partner& old) const {
        return old.link == Partner::Link::upstream && old.status.standby_leader &&
               topology::follows(old.status, own_);
    }

    void check_new_site(const Partner& next) {
        const ClusterStatus& site = next.status;
        if (next.link == Partner::Link::other_data) {
            return refuse(Finding::Kind::ineligible_candidate,
                          "the new upstream is in the cluster " + in_quotes(site.scope) +
                              ", which has another system identifier. Name another server");
        }
        if (site.primary) {
            return warn(Finding::Kind::was_primary,
                        name_of(next) +
                            " accepts writes too. Save the commits that only this "
                            "cluster has, because they are discarded");
        }
        // The last segment is archived only when the primary stops.
        if (site.standby_leader && site.leader()->replication_state == "in archive recovery") {
            return warn(Finding::Kind::not_streaming,
                        name_of(next) + " gets the last WAL from the archive, after the demotion");
        }
        const auto end = end_of_wal(own_);
        const auto reached = end ? await_wal(site, *end) : std::nullopt;
        if (!reached) {
            warn(Finding::Kind::not_checked,
                 "it is unknown whether " + name_of(next) +
                     " has all WAL, because a leader does not report its position");
        } else if (reached->lsn < end->lsn) {
            refuse(Finding::Kind::candidate_behind,
                   name_of(next) + " lacks " + byte_size_text(lag_bytes(end->lsn, reached->lsn)) +
                       " of the WAL of this cluster. Repair its replication first");
        } else if (!has_caught_up(reached, *end)) {
            warn(Finding::Kind::not_checked, "it is unknown whether " + name_of(next) +
                                                 " has all WAL, because it is on another timeline");
        }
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
        // The other site must not get the password of this one.
        Seeds seeds;
        seeds.kind = Seeds::Kind::members;
        MemberOptions without_login;
        without_login.tls = session_.options().member.tls;
        Requests requests(loop, std::move(seeds), without_login, {});
        // With a timeout, the change needs the other half.
        const auto deadline = steady_clock::now() + std::min(k_catch_up_time, loop.time_left() / 2);
        while (reached && !has_caught_up(reached, end) && steady_clock::now() < deadline &&
               !loop.is_cancelled()) {
            loop.sleep(poll_interval(1));
            for (const auto& [name, status] : requests.poll(polled, k_member_poll_timeout)) {
                if (const auto position = position_of(status.standby_position(), status.timeline)) {
                    reached = position;
                }
            }
        }
        return reached;
    }

    Session& session_;
    const ClusterStatus& own_;
    SiteCheck result_;
};

}  // namespace

bool moves_writes(const OperationPlan& plan) {
    if (plan.seen.standby_cluster) {
        return std::holds_alternative<PromoteCluster>(plan.action);
    }
    return std::holds_alternative<DemoteCluster>(plan.action);
}

Result<SiteCheck> check_sites(Session& session, const OperationPlan& plan, const ClusterStatus& own,
                              const std::optional<Seeds>& named_partner) {
    SiteChecker checker(session, own);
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

}  // namespace patroni::maintenance
