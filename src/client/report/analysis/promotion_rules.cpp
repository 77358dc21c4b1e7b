#include "report/analysis/promotion_rules.hpp"

#include "base/byte_size.hpp"
#include "base/proxy.hpp"
#include "base/text.hpp"
#include "cluster_settings/known_patroni.hpp"
#include "cluster_settings/member_tags.hpp"
#include "cluster_settings/setting_value.hpp"

#include <algorithm>
#include <functional>
#include <utility>

namespace patroni::report {
namespace {

std::uint64_t position_of(const MemberHealth& member) {
    const auto position = std::max(member.received_lsn, member.replayed_lsn);
    return position ? position->bytes() : 0;
}

std::string own_obstacle(const MemberHealth& member) {
    if (member.role == Role::gone) {
        return "has no member key";
    }
    if (member.error && is_out_of_reach(*member.error)) {
        return "was not queried, because this Kubernetes user lacks pods/proxy and pods/exec";
    }
    if (member.role_source != FactSource::live) {
        return member.error && member.error->delivery == Delivery::answered
                   ? "does not report its state"
                   : "is not responding";
    }
    if (!cluster_settings::allows_promotion(member.tags)) {
        return "has the nofailover tag";
    }
    if (member.role == Role::uninitialized) {
        return "has no data directory yet";
    }
    if (member.state != "running") {
        return "has no running PostgreSQL";
    }
    if (member.role == Role::primary) {
        return "is already running as primary";
    }
    return member.watchdog_failed ? "has no working watchdog" : "";
}

/// Only the DCS keeps it after the leader lock has expired.
std::optional<std::string> current_site_of(const ClusterStatus& cluster, const Cluster* stored) {
    if (stored != nullptr) {
        return stored->current_site;
    }
    const MemberHealth* leader =
        cluster.lock_holder ? cluster.find(*cluster.lock_holder) : cluster.leader();
    if (leader == nullptr || leader->role == Role::gone) {
        return std::nullopt;
    }
    return observe::notes_of(*leader).site;
}

}  // namespace

PromotionRules::PromotionRules(const ClusterStatus& cluster,
                               const observe::PublishedView& published, std::uint64_t max_lag)
    : cluster_(cluster),
      stored_(published.cluster()),
      max_lag_(max_lag),
      min_timeline_(stored_ != nullptr && !stored_->standby_cluster &&
                            cluster_settings::is_truthy(stored_->config.find("check_timeline"))
                        ? stored_->timeline
                        : 0),
      current_site_(current_site_of(cluster, stored_)) {
    if (const auto& sync = cluster.sync) {
        // Only the `sync` key names the last leader. While it names none, every member may lead.
        is_synchronous_ = stored_ == nullptr || !sync->leader.value_or("").empty();
        is_quorum_ = is_synchronous_ && sync->quorum_mode;
        quorum_ = sync->quorum.value_or(0);
        last_leader_ = to_lower(sync->leader.value_or(""));
        if (is_synchronous_) {
            sync_names_.insert(last_leader_);
            for (const std::string& name : sync->standbys) {
                sync_names_.insert(to_lower(name));
            }
        }
    } else {
        is_synchronous_ =
            stored_ == nullptr && cluster_settings::is_synchronous(published.config());
    }
    if (stored_ != nullptr) {
        request_ = stored_->waiting_switchover ? stored_->waiting_switchover
                                               : stored_->scheduled_switchover;
    }
    for (const MemberHealth& member : cluster.members) {
        if (is_competitor(member)) {
            competitors_.push_back({&member, position_of(member),
                                    cluster_settings::failover_priority(member.tags),
                                    is_last_leader(member.name), observe::notes_of(member).site});
            has_sites_ = has_sites_ || !competitors_.back().site.empty();
        }
        if (second_primary_ == nullptr && is_second_primary(member)) {
            second_primary_ = &member;
        }
    }
    std::ranges::sort(competitors_, std::greater<>(),
                      [](const Competitor& one) { return std::pair(one.position, one.priority); });
}

// Eligibility

std::string PromotionRules::obstacle(const MemberHealth& member) const {
    if (auto reason = own_obstacle(member); !reason.empty()) {
        return reason;
    }
    if (is_synchronous_ && !is_quorum_ && !is_synchronous(member.name)) {
        return cluster_.sync ? "is not synchronous" : "may not be synchronous";
    }
    if (stored_ != nullptr && !stored_->failsafe.empty() &&
        cluster_settings::is_truthy(stored_->config.find("failsafe_mode")) &&
        std::ranges::count(stored_->failsafe, member.name) == 0) {
        return "is missing in the failsafe key";
    }
    if (is_on_old_timeline(member) && !observe::own_timeline(member)) {
        return "cannot read its timeline, which check_timeline requires";
    }
    if (is_on_old_timeline(member)) {
        return "is on timeline " + std::to_string(member.timeline.value_or(0)) +
               ", behind the latest one (" + std::to_string(min_timeline_) + ")";
    }
    if (is_lagging(member)) {
        return "is " + byte_size_text(lag_of(member)) + " behind (limit " +
               byte_size_text(max_lag_) + ")";
    }
    if (second_primary_ != nullptr) {
        return "is waiting until " + second_primary_->name + ", a second primary, has stopped";
    }
    return has_quorum(member) ? "" : "would have too few votes for the quorum";
}

/// One of the members that it reaches must have the last commit. The last leader has it itself.
bool PromotionRules::has_quorum(const MemberHealth& member) const {
    if (!is_quorum_ || is_last_leader(member.name)) {
        return true;
    }
    const auto votes = std::ranges::count_if(competitors_, [&](const Competitor& other) {
        return other.member->name != member.name && other.position > 0;
    });
    return votes - (is_synchronous(member.name) ? 0 : 1) >= quorum_;
}

/// While a second primary has a member key, no other member acquires the lock.
bool PromotionRules::is_second_primary(const MemberHealth& member) const {
    return cluster_.primaries_seen.size() > 1 && cluster_.lock_holder != member.name &&
           std::ranges::count(cluster_.primaries_seen, member.name) > 0 &&
           cluster_settings::allows_promotion(member.tags) && !member.watchdog_failed &&
           (!is_synchronous_ || is_synchronous(member.name)) &&
           (stored_ == nullptr || stored_->find(member.name) != nullptr);
}

bool PromotionRules::is_synchronous(const std::string& member) const {
    return sync_names_.contains(to_lower(member));
}

bool PromotionRules::is_last_leader(const std::string& member) const {
    return is_synchronous_ && to_lower(member) == last_leader_;
}

/// True even before the `sync` key exists.
bool PromotionRules::lacks_synchronous_place(const MemberHealth& member) const {
    return stored_ != nullptr && cluster_settings::is_synchronous(stored_->config) &&
           !stored_->quorum_mode && !is_synchronous(member.name);
}

/// Patroni measures the lag from the position that the last leader published, on any timeline.
std::uint64_t PromotionRules::lag_of(const MemberHealth& member) const {
    if (stored_ == nullptr) {
        return member.lag_bytes.value_or(0);
    }
    return lag_bytes(stored_->leader_lsn.value_or(Lsn()), Lsn(position_of(member)));
}

// Competition

bool PromotionRules::may_compete(const MemberHealth& member) const {
    return member.role_source == FactSource::live && !cluster_.is_led_by(member.name) &&
           (member.received_lsn || member.replayed_lsn) &&
           cluster_settings::allows_promotion(member.tags) && !member.watchdog_failed;
}

/// In synchronous mode, only members that can have the last commit compete.
bool PromotionRules::is_competitor(const MemberHealth& member) const {
    return may_compete(member) && (!is_synchronous_ || is_synchronous(member.name));
}

bool PromotionRules::is_healthy_competitor(const MemberHealth& member) const {
    return is_competitor(member) && !is_lagging(member) && !is_on_old_timeline(member);
}

bool PromotionRules::is_next_leader(const MemberHealth& member) const {
    if (member.role_source != FactSource::live || member.state != "running" ||
        member.role == Role::primary || member.role == Role::uninitialized ||
        !cluster_settings::allows_promotion(member.tags) || cluster_.is_led_by(member.name)) {
        return false;
    }
    if (cluster_.paused == true) {
        return request_ && request_->at.empty() && request_->to == member.name;
    }
    return request_ ? wins_request(member, *request_)
                    : obstacle(member).empty() && wins_race(member);
}

bool PromotionRules::wins_request(const MemberHealth& member,
                                  const ScheduledSwitchover& request) const {
    if (request.from && is_synchronous_ && !is_synchronous(member.name)) {
        return false;
    }
    if (request.to == member.name) {
        return true;
    }
    const bool needs_synchronous_place =
        cluster_settings::is_5_or_later(member.patroni_version)
            ? is_synchronous_ && (request.to || !request.site.empty())
            : request.to.has_value();
    if (needs_synchronous_place && lacks_synchronous_place(member)) {
        return false;
    }
    const MemberHealth* candidate = cluster_.find(request.to.value_or(""));
    if (candidate != nullptr && may_compete(*candidate)) {
        return false;
    }
    if (request.from == member.name) {  // The old leader is promoted again if no other can be.
        const auto others = std::ranges::count_if(cluster_.members, [&](const MemberHealth& other) {
            return other.name != member.name && is_healthy_competitor(other);
        });
        return others - 1 < (is_quorum_ ? quorum_ : 0);
    }
    return !is_on_old_timeline(member) && wins_race(member);
}

/// How much the Patroni of `judge` prefers a member in this site. A request for a site without an
/// equal member prefers any other site to the current one.
int PromotionRules::rank_of_site(const std::string& site, const MemberHealth& judge) const {
    if (!has_sites_ || !cluster_settings::is_5_or_later(judge.patroni_version)) {
        return 0;
    }
    // If it is unknown, the best member of each site can win.
    const std::string& current = current_site_ ? *current_site_ : observe::notes_of(judge).site;
    if (!request_ || request_->site.empty()) {
        return !current.empty() && site == current ? 1 : 0;
    }
    if (site == request_->site) {
        return 2;
    }
    return !current.empty() && site != current ? 1 : 0;
}

/// The member with the most WAL wins. Among several, the site decides, and then the priority. The
/// last leader may have more WAL or a higher priority; the others do not wait for it.
bool PromotionRules::wins_race(const MemberHealth& member) const {
    const std::uint64_t position = position_of(member);
    const std::int64_t priority = cluster_settings::failover_priority(member.tags);
    // A member on an old timeline with at least as much WAL has diverged.
    const bool ignores_diverged =
        min_timeline_ > 0 && Version::parse(member.patroni_version) >= Version{4, 1, 6};
    const int rank = rank_of_site(observe::notes_of(member).site, member);
    std::int64_t votes = is_quorum_ && is_synchronous(member.name) ? 0 : -1;
    bool has_most_wal = true;
    for (const Competitor& other : competitors_) {
        const std::string& name = other.member->name;
        const bool is_equal = other.position == position && position > 0;
        const int other_rank = rank_of_site(other.site, member);
        const bool is_better = other.position > position ||
                               (is_equal && other_rank == rank && other.priority > priority);
        if (!is_better && !is_quorum_ && !has_sites_) {
            break;  // The remaining ones matter only for their votes or sites.
        }
        if (name == member.name || (request_ && (request_->from == name || other.was_leader))) {
            continue;
        }
        if (ignores_diverged && is_on_old_timeline(*other.member)) {
            votes += other.position > 0 ? 1 : 0;
            continue;
        }
        if ((is_better && !other.was_leader) || (is_equal && other_rank > rank)) {
            return false;
        }
        if (other.position > position) {
            has_most_wal = false;
        } else if (other.position > 0) {
            ++votes;
        }
    }
    return !is_quorum_ || votes >= quorum_ || (has_most_wal && is_last_leader(member.name));
}

// Switchover

bool PromotionRules::accepts_switchover(const MemberHealth& candidate) const {
    return is_switchover_candidate(candidate) && has_switchover_quorum(1, true);
}

bool PromotionRules::accepts_switchover() const {
    const auto candidates = std::ranges::count_if(
        cluster_.members,
        [&](const MemberHealth& member) { return is_switchover_candidate(member); });
    return has_switchover_quorum(candidates, false);
}

bool PromotionRules::is_switchover_candidate(const MemberHealth& member) const {
    return is_healthy_competitor(member) && !lacks_synchronous_place(member);
}

bool PromotionRules::has_switchover_quorum(std::int64_t candidates,
                                           bool has_named_candidate) const {
    const MemberHealth* leader = cluster_.leader();
    const std::int64_t quorum = is_quorum_ && leader != nullptr
                                    ? cluster_settings::switchover_quorum(
                                          leader->patroni_version, quorum_, has_named_candidate)
                                    : 0;
    return candidates - 1 >= quorum;
}

}  // namespace patroni::report
