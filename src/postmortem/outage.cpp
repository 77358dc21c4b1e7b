#include "postmortem/outage.hpp"

#include <algorithm>
#include <chrono>
#include <ranges>
#include <set>
#include <utility>

namespace patroni::postmortem {
namespace {

using namespace std::chrono_literals;

/// A leader fails at most `ttl` before the others notice it, and few clusters have a longer one.
constexpr auto k_lead_time = 150s;

bool is(const Event& event, Kinds kinds) {
    return std::ranges::count(kinds, event.kind) > 0;
}

template <class Range, class Test>
const Event* first(Range&& events, Test test) {
    for (const Event& event : events) {
        if (test(event)) {
            return &event;
        }
    }
    return nullptr;
}

/// Follows the leader through the events.
class OutageFinder {
public:
    explicit OutageFinder(const Events& events) : events_(events) {
        for (const Event& event : events) {
            if (event.kind != Kind::in_history) {
                logs_.emplace(event.member, is_of_postgres(event.kind));
            }
        }
        for (const Event& event : events) {
            read(event);
        }
        if (open_) {
            add(nullptr);
        }
    }

    std::vector<Outage> outages() && { return std::move(outages_); }

private:
    /// A standby cluster has no primary that could fail. Returns false for any other cluster.
    bool read_in_standby_cluster(const Event& event) {
        // The outage of a demoted primary lasts until the next promotion.
        if (event.kind == Kind::leads_standby_cluster && (!open_ || open_->leader.empty())) {
            open_.reset();
            leader_.clear();
            is_standby_cluster_ = true;
        } else if (is_standby_cluster_ &&
                   is(event, {Kind::promoted, Kind::promoting, Kind::ready, Kind::leads})) {
            open_ = Outage{"", &event};
            open_->is_cluster_promotion = true;
            is_standby_cluster_ = false;
            has_stopped_ = true;
        }
        return is_standby_cluster_;
    }

    void read(const Event& event) {
        if (read_in_standby_cluster(event)) {
            return;
        }
        if (!open_ && leader_.empty()) {
            leader_ = first_leader(event);
        }
        if (!open_ && is_first_sign(event)) {
            open_ = Outage{leader_, &event};
            has_stopped_ = false;
        }
        if (!open_) {
            return;
        }
        has_stopped_ = has_stopped_ || (event.member == leader_ && is_stop(event));
        if (is_stray(event)) {
            open_->leader = event.member;
            open_->is_stray = true;
            add(&event);
        } else if (makes_primary(event)) {
            add(&event);
            leader_ = outages_.back().successor();
        } else if (!has_stopped_ &&
                   (event.kind == Kind::leads ? event.member == leader_ : is_recanted(event))) {
            open_.reset();  // Only the lock was missing.
        }
    }

    /// A replica logs that it is ready for read-only connections, which is another message.
    std::string first_leader(const Event& event) const {
        if (is(event,
               {Kind::shutdown, Kind::crash})) {  // Only a primary returns without a promotion.
            const Event* next = next_own(event, {Kind::ready, Kind::promoting, Kind::streaming});
            return next != nullptr && next->kind == Kind::ready ? event.member : "";
        }
        if (is(event, {Kind::follows, Kind::api_unreachable, Kind::api_refused, Kind::api_silent,
                       Kind::api_failed})) {
            return event.subject;
        }
        return is(event, {Kind::leads, Kind::ready, Kind::switchover, Kind::manual_failover,
                          Kind::demotes_without_dcs})
                   ? event.member
                   : "";
    }

    static bool is_stop(const Event& event) {
        return is(event, {Kind::shutdown, Kind::crash, Kind::disk_full, Kind::interrupted,
                          Kind::postgres_down, Kind::demotes_without_dcs,
                          Kind::demotes_without_lock, Kind::switchover, Kind::manual_failover});
    }

    bool is_first_sign(const Event& event) const {
        // Slow members still report the previous outage, and a log in whole seconds is early.
        const bool is_echo =
            !outages_.empty() &&
            event.time - outages_.back().end->time <
                (is(event, {Kind::lock_free, Kind::lags, Kind::paused}) ? 15s : 2s);
        if (event.member == leader_) {
            return is_stop(event) && (!is_echo || is(event, {Kind::shutdown, Kind::crash}));
        }
        return (!is_echo && is(event, {Kind::lock_free, Kind::lags, Kind::paused})) ||
               is(event, {Kind::promoted, Kind::promoting, Kind::ready, Kind::in_history}) ||
               (!is_echo && follows_absent_leader(event));
    }

    bool is_recanted(const Event& event) const {
        return event.kind == Kind::follows && event.subject == leader_ &&
               event.member == open_->first_sign->member;
    }

    /// Patroni demotes a member that became a primary without the leader lock.
    bool is_stray(const Event& event) const {
        if (event.kind != Kind::ready || event.member == leader_ || has_stopped_ ||
            open_->first_sign->member != event.member ||
            !is(*open_->first_sign, {Kind::promoting, Kind::ready})) {
            return false;
        }
        const Event* next =
            next_own(event, {Kind::promoted, Kind::leads, Kind::demotes_without_lock});
        return next != nullptr && next->kind == Kind::demotes_without_lock;
    }

    /// Only the log of PostgreSQL has the exact time. Other logs count if it is missing.
    bool makes_primary(const Event& event) const {
        // The last heartbeat of a leader can cross its shutdown.
        const bool is_back = event.kind == Kind::leads &&
                             (has_stopped_ || event.member != leader_) &&
                             event.time > open_->first_sign->time + 3s;
        return is(event, {Kind::ready, Kind::in_history}) || follows_absent_leader(event) ||
               ((event.kind == Kind::promoted || is_back) &&
                next_own(event, {Kind::ready}) == nullptr);
    }

    /// A new leader whose logs are missing appears only in the heartbeats of the others.
    bool follows_absent_leader(const Event& event) const {
        return event.kind == Kind::follows && event.subject != leader_ && !has_log(event.subject);
    }

    /// Returns the next such event of the same member, if it follows soon.
    const Event* next_own(const Event& event, Kinds kinds) const {
        const auto is_late = [&](const Event& one) { return one.time > event.time + k_lead_time; };
        const Event* next =
            first(std::span(&event, events_.data() + events_.size()), [&](const Event& one) {
                return is_late(one) || (one.member == event.member && is(one, kinds));
            });
        return next == nullptr || is_late(*next) ? nullptr : next;
    }

    /// Without heartbeats, only a shutdown tells who the leader was. That of the new leader counts
    /// last.
    static void find_leader(Outage& outage) {
        for (const bool may_be_successor : {false, true}) {
            const Event* stop = first(outage.during | std::views::reverse, [&](const Event& one) {
                return is(one, {Kind::shutdown, Kind::crash}) &&
                       (may_be_successor || outage.end == nullptr ||
                        one.member != outage.end->member);
            });
            if (outage.leader.empty() && stop != nullptr) {
                outage.leader = stop->member;
                outage.first_sign = std::min(stop, outage.first_sign);
            }
        }
    }

    bool has_log(const std::string& member) const {
        return logs_.contains({member, true}) || logs_.contains({member, false});
    }

    void add(const Event* end) {
        Outage outage = *std::exchange(open_, std::nullopt);
        outage.end = end;
        const Event* const limit = events_.data() + events_.size();
        const Event* begin = &*std::ranges::lower_bound(
            events_, outage.first_sign->time - k_lead_time, {}, &Event::time);
        if (!outages_.empty()) {
            begin = std::clamp(&outages_.back().during.back() + 1, begin, outage.first_sign);
        }
        // If a log has whole seconds, the last events before the end are sorted after it.
        const bool is_coarse =
            end != nullptr && end->time == std::chrono::floor<std::chrono::seconds>(end->time);
        outage.during = {
            begin, end == nullptr ? limit : std::find_if(end + 1, limit, [&](const Event& one) {
                return !is_coarse || one.time >= end->time + 1s;
            })};
        if (!outage.is_cluster_promotion) {
            find_leader(outage);
        }
        const std::span later(outage.during.data() + outage.during.size(), limit);
        const Event* again = first(later, [&](const Event& one) {
            return one.member == outage.leader &&
                   is(one, {Kind::promoted, Kind::promoting, Kind::ready});
        });
        outage.after = {later.data(), again != nullptr ? again : limit};
        outage.has_patroni_log = logs_.contains({outage.leader, false});
        const Event* before = outage.last_heartbeat();
        const Event* later_beat =
            outage.own_since_failure({Kind::leads, Kind::follows, Kind::promoted});
        outage.has_info =
            (before != nullptr && before->time > outage.first_sign->time - 45s) ||
            (later_beat != nullptr && later_beat->time < outage.during.back().time + 45s);
        outages_.push_back(std::move(outage));
    }

    const Events& events_;
    /// A member, and whether the log is that of PostgreSQL.
    std::set<std::pair<std::string, bool>> logs_;
    std::vector<Outage> outages_;
    std::string leader_;
    std::optional<Outage> open_;
    bool is_standby_cluster_ = false;
    bool has_stopped_ = false;  ///< The PostgreSQL of the leader, in the open outage.
};

}  // namespace

const Event* Outage::own(Kinds kinds) const {
    return first(during,
                 [&](const Event& event) { return event.member == leader && is(event, kinds); });
}

const Event* Outage::own_since_heartbeat(Kinds kinds) const {
    const Event* heartbeat = last_heartbeat();
    return first(during, [&](const Event& event) {
        return event.member == leader && is(event, kinds) && is_after(&event, heartbeat);
    });
}

const Event* Outage::own_later(Kinds kinds) const {
    return first(after,
                 [&](const Event& event) { return event.member == leader && is(event, kinds); });
}

const Event* Outage::own_since_failure(Kinds kinds) const {
    return first(std::span(first_sign, after.data() + after.size()),
                 [&](const Event& event) { return event.member == leader && is(event, kinds); });
}

const Event* Outage::others(Kinds kinds) const {
    return first(during, [&](const Event& event) {
        return event.member != leader && is(event, kinds) &&
               (event.subject.empty() || event.subject == leader);
    });
}

const Event* Outage::last_heartbeat() const {
    return first(during | std::views::reverse, [&](const Event& event) {
        return event.member == leader && event.kind == Kind::leads && &event < first_sign;
    });
}

const Event* Outage::last_commit() const {
    return first(during | std::views::reverse, [&](const Event& event) {
        return has_new_leader() && event.member == successor() && event.kind == Kind::last_commit;
    });
}

const Event* Outage::stop() const {
    const Event* found = own({Kind::shutdown, Kind::crash, Kind::disk_full});
    const Event* restart = own({Kind::interrupted, Kind::recovers});
    return restart != nullptr && is_after(found, restart) ? nullptr : found;
}

std::vector<Outage> find_outages(const Events& events) {
    return OutageFinder(events).outages();
}

}  // namespace patroni::postmortem
