#pragma once

#include "routing/route_rules.hpp"

#include <patroni/types/timestamp.hpp>

#include <chrono>
#include <compare>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace patroni::routing {

/// R12: a member receives no new connections from shortly before a scheduled switchover or restart
/// until the change is complete, refused or cancelled, but for at most `Options::limit`.
///
/// No I/O and no clock, as RouteRules.
class AnnouncedStops {
public:
    using Time = RouteRules::Time;

    struct Options {
        std::chrono::milliseconds before{500};  ///< 0: scheduled changes are ignored.
        std::chrono::milliseconds limit{15'000};
    };

    struct Plan {
        std::string member;
        WallTime at{};
        bool is_restart = false;  ///< False: a switchover.

        friend auto operator<=>(const Plan&, const Plan&) = default;
    };

    explicit AnnouncedStops(Options options) : options_(options) {}

    void set_clock(WallTime clock, Time now);
    /// `loop_wait`: Patroni does not notice that a plan was cancelled in its last HA loop before
    /// the scheduled time.
    void set_plans(const std::set<Plan>& plans, std::chrono::seconds loop_wait, Time now);
    void on_member_status(std::string_view member, const MemberStatus& status);
    /// `leader` is empty if there is none.
    void update(std::string_view leader, Time now);
    std::optional<Time> due() const;

    /// Returns "a switchover is announced for 2030-01-31T03:00:00.000Z", or nothing if the member
    /// receives connections.
    std::string reason(std::string_view member) const;
    /// A member's own report shows when its restart is complete.
    std::optional<Probe> probe() const;

private:
    struct Stop {
        enum class Phase { scheduled, holding, over };
        Phase phase = Phase::scheduled;
        bool is_deleted = false;
        bool was_cancelled = false;  ///< Deleted before its time.
        bool had_no_leader = false;  ///< At some moment after its time.
        bool has_restarted = false;
        Time next_update = Time::max();
    };

    Time time_of(const Plan& plan) const { return clock_.time + (plan.at - clock_.wall); }
    void update_stop(const Plan& plan, Stop& stop, std::string_view leader, Time now) const;

    Options options_;
    struct {
        WallTime wall;
        Time time;
    } clock_{};
    std::map<Plan, Stop> stops_;
    /// By member, not by plan: a plan that is rescheduled again and again holds a member no longer
    /// than one plan does.
    std::map<std::string, Time, std::less<>> held_since_;
};

}  // namespace patroni::routing
