#include "postmortem/outage.hpp"

#include "postmortem/stray_primary.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace patroni::postmortem {
namespace {

/// Follows the leader through the events.
class OutageFinder {
public:
    explicit OutageFinder(const Evidence& evidence) : evidence_(evidence) {
        const Event* role = evidence.first({Kind::leads, Kind::follows, Kind::ready, Kind::promoted,
                                            Kind::in_standby_cluster, Kind::demotes_cluster},
                                           {});
        if (role != nullptr && role->kind == Kind::in_standby_cluster) {
            state_ = State::standby_cluster;
        }
        for (const Event& event : evidence.events()) {
            read(event);
            if (event.is({Kind::streaming, Kind::on_timeline, Kind::new_timeline,
                          Kind::selects_timeline})) {
                highest_timeline_ = std::max(highest_timeline_, event.timeline);
            }
        }
        if (open_) {
            outages_.push_back(*std::move(open_));
        }
    }

    std::vector<Outage> outages() && { return std::move(outages_); }

private:
    /// An outage can be open in the last two.
    enum class State : std::uint8_t { serving, bootstrapping, failed, standby_cluster };

    void read(const Event& event) {
        if (event.kind == Kind::follows) {
            former_leaders_.erase(event.member);
        }
        if (event.time <= last_end_) {
            return;
        }
        if (state_ == State::standby_cluster) {
            return read_in_standby_cluster(event);
        }
        if (state_ == State::bootstrapping) {
            return read_in_bootstrap(event);
        }
        if (event.kind == Kind::bootstraps && leader_.empty()) {
            open_.reset();
            state_ = State::bootstrapping;
        } else if (event.kind == Kind::in_standby_cluster && !is_echo(event)) {
            enter_standby_cluster(event);
        } else if (state_ == State::serving) {
            read_while_serving(event);
        } else {
            read_while_failed(event);
        }
    }

    void read_in_bootstrap(const Event& event) {
        if (event.is({Kind::leads, Kind::follows}) || event.is(k_demotions)) {
            state_ = State::serving;
            read_while_serving(event);
            last_end_ = open_ ? last_end_ : event.time;
        }
    }

    void enter_standby_cluster(const Event& event) {
        // The start of a primary alone can be in the copy of a log from the other site.
        const bool had_leader =
            !leader_.empty() && (last_sighting_ == nullptr || last_sighting_->kind != Kind::ready);
        if (!open_ && had_leader) {
            open(leader_, event);
        } else if (open_ && !had_leader && open_->first_sign->is(k_without_leader)) {
            open_.reset();
        }
        state_ = State::standby_cluster;
        leader_.clear();
    }

    /// It has no primary that could fail. The outage of a demoted cluster lasts until its
    /// promotion.
    void read_in_standby_cluster(const Event& event) {
        if (ends_standby_cluster(event, evidence_)) {
            return leave_standby_cluster(event);
        }
        if (!open_ && event.kind == Kind::demotes_cluster) {  // A replica has noticed it first.
            open_ = Outage{.leader = event.member, .first_sign = &event, .previous_end = last_end_};
            leader_.clear();
            return;
        }
        if (!open_ && event.is(k_demotions) && former_leaders_.insert(event.member).second) {
            outages_.push_back(
                {.leader = event.member, .first_sign = &event, .previous_end = last_end_});
        }
        if (event.holder().empty() || is_stale(event)) {
            return;
        }
        if (!leader_.empty() && event.holder() != leader_) {
            const bool is_direct = is_watched({leader_seen_, event.time}, leader_, evidence_);
            outages_.push_back({.type = Outage::Type::standby_leader_change,
                                .leader = is_direct ? leader_ : "",
                                .first_sign = &event,
                                .previous_end = last_end_,
                                .takeover = Takeover{std::string(event.holder()), &event}});
            previous_leader_ = leader_;
            last_end_ = event.time;
        }
        see_leader(event.holder(), event);
    }

    void leave_standby_cluster(const Event& event) {
        const Takeover takeover = takeover_at(
            event, event.kind == Kind::follows ? event.subject : event.member, evidence_);
        const bool is_direct = was_standby_cluster_until(event, evidence_);
        if (open_ && !is_direct) {
            return end_after_gap(takeover);
        }
        if (!open_) {
            open("", event);
            open_->type = is_direct ? Outage::Type::cluster_promotion : Outage::Type::failure;
        }
        open_->takeover = takeover;
        close();
    }

    void read_while_serving(const Event& event) {
        if (!event.holder().empty() && (leader_.empty() || event.holder() == leader_)) {
            if (!leader_.empty() || !is_stale(event)) {
                see_leader(event.holder(), event);
            }
        } else if (is_first_start(event)) {
            see_leader(event.member, event);
        } else if (is_stray(event, leader_, leader_seen_, evidence_)) {
            add_stray(event);
        } else if (shows_failure(event)) {
            open(event.member, event);
        } else if (event.is(k_without_leader) && !is_echo(event)) {
            open(leader_, event);
        } else if (is_unexplained_demotion(event)) {
            add_late_demotion(event);
        } else if (may_be_other_zone(event)) {
            see_leader(event.holder(), event);
        } else if (const auto takeover = takeover_in(event)) {
            open(leader_, event);
            end_with(*takeover);
        }
    }

    void read_while_failed(const Event& event) {
        if (open_->leader.empty() && shows_failure(event)) {
            open_->leader = leader_ = event.member;
        }
        if (has_only_lost_lock(event)) {
            open_.reset();
            state_ = State::serving;
        } else if (has_started_as_primary(event, evidence_) &&
                   is_demoted_at_once(event, evidence_)) {
            add_stray(event);
        } else if (const auto takeover = takeover_in(event)) {
            end_with(*takeover);
        } else if (is_back(event)) {
            end_with(takeover_at(event, leader_, evidence_));
        } else if (!leader_.empty() && event.holder() == leader_ && !was_lock_free(event.time)) {
            lock_seen_ = event.time;
        }
    }

    void see_leader(std::string_view leader, const Event& event) {
        if (leader != leader_) {
            own_timeline_ = 0;
            first_sighting_ = &event;
        }
        leader_ = leader;
        leader_seen_ = event.time;
        last_sighting_ = &event;
        leader_timeline_ = highest_timeline_;
    }

    /// The logs begin with the start of a primary.
    bool is_first_start(const Event& event) const {
        if (event.kind != Kind::ready || !outages_.empty()) {
            return false;
        }
        return leader_.empty() ||
               (event.member == leader_ &&
                evidence_.first(k_sightings, {.end = event.time - k_slack}) == nullptr);
    }

    bool is_echo(const Event& event) const { return event.time <= last_end_ + k_echo; }

    /// A Patroni that was stalled also ends its old HA loop, at any later time.
    bool is_stale(const Event& sighting) const {
        if (sighting.holder() == leader_) {
            return false;
        }
        if (is_retracted(sighting, evidence_) || (state_ == State::serving && !leader_.empty() &&
                                                  is_unconfirmed_own_lock(sighting, evidence_))) {
            return true;
        }
        if (sighting.holder() != previous_leader_) {
            return previous_leader_.empty() && !leader_.empty() && is_echo(sighting);
        }
        if (state_ == State::serving && keeps_lock(leader_, sighting.time, evidence_)) {
            return true;
        }
        const Event* earlier = evidence_.last(
            k_sightings, {last_end_ - k_usual_ttl, sighting.time - std::chrono::microseconds(1)},
            of(sighting.member));
        if (earlier != nullptr && earlier->holder() == leader_) {
            // It has already seen the new leader. A DCS node that was cut off can lag behind.
            return is_echo(sighting) && is_denied_by_holder(sighting, last_end_, evidence_);
        }
        const Event* next =
            evidence_.first({Kind::sees_lock, Kind::leads, Kind::follows, Kind::in_standby_cluster},
                            {.begin = sighting.time + k_slack}, of(sighting.member));
        return is_echo(sighting) || next == nullptr || next->holder() != sighting.holder();
    }

    /// True if the member of the event was the primary, and no longer is.
    bool shows_failure(const Event& event) const {
        const bool is_of_postgres = event.is(k_stops) || event.kind == Kind::interrupted;
        const bool is_of_patroni = event.is(k_demotions) ||
                                   event.is({Kind::postgres_down, Kind::restarts}) ||
                                   stops_postgres_too(event, evidence_);
        if (!is_of_postgres && !is_of_patroni) {
            return false;
        }
        if (is_of_patroni && event.time <= last_end_ + k_slack) {
            return false;  // Patroni logs the result of an HA loop at its end.
        }
        if (event.member == leader_) {
            const Span unseen{leader_seen_, event.time};
            return is_watched(unseen, leader_, evidence_) ||
                   evidence_.covers(leader_, Program::postgres, unseen) ||
                   stops_primary(event, evidence_);
        }
        if (former_leaders_.contains(event.member)) {
            return false;
        }
        return (leader_.empty() || !is_watched({leader_seen_, event.time}, leader_, evidence_)) &&
               stops_primary(event, evidence_);
    }

    /// Returns the takeover if the event is its first sign.
    std::optional<Takeover> takeover_in(const Event& event) const {
        if (is_of_cancelled_promotion(event, evidence_)) {
            return std::nullopt;
        }
        if (event.is(k_promotions)) {
            const bool is_of_last = state_ == State::serving && event.member == leader_ &&
                                    event.time <= last_end_ + k_slack;
            return is_of_last ? std::nullopt
                              : std::optional(takeover_at(event, event.member, evidence_));
        }
        if (!event.holder().empty() && event.holder() != leader_ && !is_stale(event) &&
            !is_of_standby_leader(event, evidence_)) {
            return takeover_at(event, std::string(event.holder()), evidence_);
        }
        if (event.kind == Kind::new_timeline && is_new_promotion(event)) {
            return takeover_at(event, "", evidence_);
        }
        return std::nullopt;
    }

    /// A standby that was stopped or cut off also switches to timelines that are long known.
    bool is_new_promotion(const Event& event) const {
        if (event.timeline <= std::max(highest_timeline_, own_timeline_) ||
            is_of_other_site(event, evidence_)) {
            return false;
        }
        if (state_ == State::failed || own_timeline_ > 0) {
            return true;
        }
        const bool is_of_last_change =
            !outages_.empty() && outages_.back().takeover &&
            (is_echo(event) ||
             !has_started_as_primary(*outages_.back().takeover->first_sign, evidence_));
        const bool has_leader_run =
            evidence_.covers(leader_, Program::patroni, {event.time - k_usual_ttl, event.time});
        return !may_be_catching_up(event, evidence_) && !is_of_last_change && !has_leader_run;
    }

    /// The leader has taken its lock again, and its log shows that PostgreSQL has never stopped.
    bool has_only_lost_lock(const Event& event) const {
        const Span span{open_->first_sign->time - k_slack, event.time};
        return event.kind == Kind::leads && event.member == leader_ &&
               open_->first_sign->is(k_without_leader) &&
               evidence_.covers(leader_, Program::patroni, span) &&
               !has_stopped(leader_, span, evidence_) &&
               evidence_.first({Kind::starts_postgres}, span, of(leader_)) == nullptr;
    }

    bool was_lock_free(WallTime until) const {
        return evidence_.first(k_without_leader, {open_->first_sign->time, until}) != nullptr;
    }

    /// True if the old leader is the primary again, although the line for that is missing.
    bool is_back(const Event& event) const {
        const WallTime failure = open_->first_sign->time;
        if (leader_.empty() || event.time <= failure + k_slack) {
            return false;  // The last heartbeat of a leader can cross its shutdown.
        }
        if (event.kind == Kind::last_commit) {
            // If its log has no start, these are the sessions that a smart shutdown lets go on.
            return open_->first_sign->is(
                       {Kind::shutdown, Kind::halt, Kind::crash, Kind::postgres_down}) &&
                   !evidence_.covers(leader_, Program::postgres, {failure, event.time});
        }
        if (event.kind == Kind::leads) {
            return event.member == leader_;
        }
        // The lock was free, and the others see it again. The logs of the leader would tell more.
        return event.holder() == leader_ && was_lock_free(event.time - k_slack) &&
               evidence_.first({Kind::leads, Kind::promoted, Kind::ready},
                               {event.time, event.time + k_lead_time}, of(leader_)) == nullptr;
    }

    void add_stray(const Event& event) {
        const Takeover takeover = takeover_at(event, event.member, evidence_);
        outages_.push_back({.type = Outage::Type::stray_primary,
                            .leader = event.member,
                            .first_sign = &event,
                            .previous_end = last_end_,
                            .takeover = takeover});
        former_leaders_.insert(event.member);
        last_end_ = takeover.time();
    }

    bool is_unexplained_demotion(const Event& event) const {
        return event.is(k_demotions) && event.member != leader_ &&
               !former_leaders_.contains(event.member);
    }

    /// The logs begin after the change that this member has only now noticed.
    void add_late_demotion(const Event& event) {
        Outage outage{.leader = event.member, .first_sign = &event, .previous_end = last_end_};
        const Takeover seen{leader_, &event};
        const bool was_replica =
            evidence_.last({Kind::follows}, {last_end_, event.time}, of(event.member)) != nullptr;
        (was_replica ? outage.after_gap : outage.takeover) = seen;
        outages_.push_back(std::move(outage));
        former_leaders_.insert(event.member);
        last_end_ = event.time;
    }

    void open(const std::string& leader, const Event& sign) {
        if (leader != leader_) {
            see_leader(leader, sign);
        }
        open_ = Outage{.leader = leader,
                       .first_sign = &sign,
                       .previous_end = last_end_,
                       .timeline = leader_timeline_};
        state_ = State::failed;
        lock_seen_ = sign.time;
    }

    enum class Link : std::uint8_t { proven, broken, unknown };

    /// Each promotion begins the next timeline.
    Link link_by_timelines(const Takeover& takeover) const {
        const Event* own =
            evidence_.first({Kind::on_timeline},
                            {open_->first_sign->time, takeover.time() + k_lead_time}, of(leader_));
        const std::int64_t exact =
            own != nullptr && own->timeline < takeover.timeline && takeover.member != leader_
                ? own->timeline
                : own_timeline_;
        const std::int64_t least = std::max(exact, open_->timeline);
        if (takeover.timeline == 0 || least == 0) {
            return Link::unknown;
        }
        if (takeover.timeline == least + 1) {
            return Link::proven;
        }
        return exact > 0 && takeover.timeline > least + 1 ? Link::broken : Link::unknown;
    }

    /// True if the logs have shown the leader only just now, and not how it has taken over.
    bool is_newly_seen(const Event& event) const {
        if (first_sighting_ != nullptr && event.time - first_sighting_->time <= k_slack) {
            return true;
        }
        return outages_.empty() &&
               evidence_.first(k_sightings, {.end = event.time - k_echo}) == nullptr;
    }

    /// Two logs without a common moment can seem hours apart because of their zones.
    bool may_be_other_zone(const Event& sighting) const {
        if (sighting.holder().empty() || last_sighting_ == nullptr) {
            return false;
        }
        const bool has_same_clock =
            last_sighting_->member == sighting.member &&
            evidence_.logs()[last_sighting_->log].program == Program::patroni;
        return !has_same_clock && !(last_sighting_->has_zone && sighting.has_zone) &&
               !is_watched({leader_seen_, sighting.time}, leader_, evidence_);
    }

    void end_with(const Takeover& takeover) {
        const Event& sign = *open_->first_sign;
        const Link link = link_by_timelines(takeover);
        const bool is_own_sign =
            sign.member == leader_ && &sign != takeover.first_sign && !sign.is(k_without_leader);
        const Span unseen{leader_seen_, sign.time};
        const bool is_leader_known =
            link == Link::proven || is_own_sign ||
            (link == Link::unknown && is_watched(unseen, leader_, evidence_) &&
             !has_later_timeline(unseen, open_->timeline, evidence_));
        const bool is_end_known =
            link == Link::proven ||
            (!(link == Link::broken && is_own_sign) &&
             is_watched({sign.time, takeover.first_sign->time}, leader_, evidence_));
        if (!is_end_known || !is_one_failure({sign.time, lock_seen_}, leader_, evidence_) ||
            has_followed_another(*open_, takeover, evidence_)) {
            return end_after_gap(takeover);
        }
        open_->takeover = takeover;
        if (takeover.member == leader_ && !is_own_sign && is_newly_seen(sign)) {
            open_->leader.clear();  // The logs may begin in the middle of its own takeover.
        } else if (leader_.empty() || !is_leader_known) {
            open_->leader = link == Link::broken ? "" : former_primary(*open_, evidence_);
        }
        close();
    }

    /// Events are never joined across a gap. A promotion after it is an incident of its own.
    void end_after_gap(const Takeover& takeover) {
        open_->after_gap = takeover;
        former_leaders_.insert(open_->leader);
        outages_.push_back(*open_);
        open_ = Outage{.first_sign = takeover.first_sign,
                       .previous_end = takeover.first_sign->time - k_usual_ttl,
                       .takeover = takeover};
        const bool is_promotion = takeover.is_dated && takeover.first_sign->kind != Kind::ready;
        close();
        if (!is_promotion) {
            outages_.pop_back();
        }
    }

    void close() {
        const Takeover takeover = *open_->takeover;
        former_leaders_.insert(open_->leader);
        former_leaders_.erase(takeover.member);
        if (takeover.member != leader_) {
            previous_leader_ = leader_;
        }
        const bool keeps_timeline =
            takeover.member == leader_ && takeover.first_sign->kind == Kind::ready;
        const std::int64_t timeline = keeps_timeline ? own_timeline_ : takeover.timeline;
        highest_timeline_ = std::max(highest_timeline_, timeline);
        see_leader(takeover.member, *takeover.first_sign);
        first_sighting_ = nullptr;
        own_timeline_ = timeline;
        leader_seen_ = last_end_ = takeover.time();
        state_ = State::serving;
        outages_.push_back(*std::exchange(open_, std::nullopt));
    }

    const Evidence& evidence_;
    std::vector<Outage> outages_;
    State state_ = State::serving;
    std::optional<Outage> open_;
    WallTime last_end_ = WallTime::min();

    std::string leader_;  ///< Empty if it is unknown.
    std::string previous_leader_;
    std::set<std::string> former_leaders_;   ///< Until they follow another member.
    WallTime leader_seen_;                   ///< When it was last seen before the open outage.
    const Event* first_sighting_ = nullptr;  ///< Of `leader_`; nullptr if its takeover is known.
    const Event* last_sighting_ = nullptr;
    WallTime lock_seen_;  ///< When it last had the lock in the open outage.

    std::int64_t own_timeline_ = 0;      ///< The one that the leader has begun; 0 if it is unknown.
    std::int64_t highest_timeline_ = 0;  ///< In all events so far.
    std::int64_t leader_timeline_ = 0;   ///< The same at `leader_seen_`.
};

}  // namespace

std::vector<Outage> find_outages(const Evidence& evidence) {
    std::vector<Outage> outages = OutageFinder(evidence).outages();
    link_with_later_ones(outages);
    return outages;
}

}  // namespace patroni::postmortem
