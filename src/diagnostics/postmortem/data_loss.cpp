#include "base/text.hpp"
#include "postmortem/statements.hpp"

#include <algorithm>
#include <set>

namespace patroni::postmortem {
namespace {

using namespace std::chrono_literals;

/// After one of these, a member may no longer have its own data.
constexpr Kinds k_data_changes = {Kind::rewinding,    Kind::rewound, Kind::removes_diverged,
                                  Kind::removes_data, Kind::copied,  Kind::restored,
                                  Kind::bootstraps};

class DataJudge {
public:
    DataJudge(const Course& course, Draft& draft)
        : course_(course),
          evidence_(course.evidence),
          draft_(draft),
          name_(old_leader_of(course.outage)),
          rejoined_(course.rejoin),
          span_(own_span()) {}

    void judge() {
        if (const auto proof = proof_of_loss(); !proof.empty()) {
            say(true,
                name_ + " had WAL that the new leader lacks, and discarded it. " + time_of_loss() +
                    "Logs cannot tell how many commits were lost, if any.",
                proof);
        } else if (const Event* change =
                       own({Kind::removes_data, Kind::copied, Kind::bootstraps})) {
            say(std::nullopt, "Unknown. " + name_ + " was reinitialized, which removed its WAL.",
                {change});
        } else if (const Event* diverged = sign_of_divergence()) {
            say(std::nullopt,
                name_ +
                    " has WAL that the new leader lacks. If that is still there, save its data "
                    "directory before it is rewound or reinitialized.",
                {diverged});
        } else if (!draft_.incident.missing.empty()) {
            say(std::nullopt, "Unknown. These logs show no loss of WAL, but cannot rule it out.",
                {});
        } else if (has_continued()) {
            say(false, name_ + " continued with all of its own WAL.",
                {course_.outage.takeover->first_sign});
        } else if (has_rejoined_with_own_data()) {
            say(false, name_ + " rejoined without a rewind.", {rejoined_});
        } else {
            say(std::nullopt, "Unknown. " + why_unknown(), {});
        }
    }

private:
    const Event* own(Kinds kinds) const {
        return evidence_.first(kinds, span_, of(course_.outage.leader));
    }

    void say(std::optional<bool> is_discarded, const std::string& text,
             const std::vector<const Event*>& proof) {
        draft_.incident.wal_discarded = is_discarded;
        draft_.incident.data = text + draft_.cite(proof, evidence_);
    }

    /// Without the logs of the next leader, only its lock shows it.
    const Event* next_takeover(WallTime until) const {
        if (const Event* promotion =
                evidence_.first({Kind::promoted, Kind::promoting, Kind::in_history},
                                {course_.span.end + k_slack, until})) {
            return promotion;
        }
        const Outage& outage = course_.outage;
        for (const Event* sighting : evidence_.all(k_sightings, {outage.next_begin, until})) {
            if (outage.takeover && sighting->holder() != outage.takeover->member) {
                return sighting;
            }
        }
        return nullptr;
    }

    /// A rewind after the next promotion can be due to that one, unless the member had stayed away.
    Span own_span() const {
        Span span{course_.outage.first_sign->time,
                  rejoined_ != nullptr ? rejoined_->time + k_slack : course_.aftermath.end};
        const Event* next = next_takeover(span.end);
        if (next == nullptr) {
            return span;
        }
        const Event* back = evidence_.first({Kind::sees_lock, Kind::follows, Kind::standby},
                                            course_.aftermath, of(course_.outage.leader));
        const bool has_stayed_away = back != nullptr && back->time > next->time &&
                                     course_.has_patroni_log({course_.span.begin, back->time});
        span.end = has_stayed_away ? span.end : next->time;
        return span;
    }

    const Event* sign_of_divergence() const {
        return own({Kind::rewind_needless}) != nullptr ? own({Kind::diverged})
                                                       : own({Kind::diverged, Kind::rewinding});
    }

    std::vector<const Event*> proof_of_loss() const {
        const Event* rewound = own({Kind::rewound});
        if (rewound != nullptr && evidence_.first({Kind::rewind_needless}, around(rewound->time),
                                                  of(rewound->member)) == nullptr) {
            return {rewound};
        }
        if (const Event* removal = own({Kind::removes_diverged})) {
            return {removal};
        }
        // Crash recovery in single-user mode writes a checkpoint on the old timeline.
        const Event* recovery =
            course_.has_leader_changed == true ? course_.own_later({Kind::recovers}) : nullptr;
        const Event* diverged = own({Kind::diverged}) != nullptr ? own({Kind::diverged}) : recovery;
        if (diverged == nullptr) {
            return {};
        }
        const Event* replaced = evidence_.first({Kind::removes_data, Kind::copied},
                                                {diverged->time, span_.end}, of(diverged->member));
        if (replaced == nullptr && diverged->kind == Kind::diverged &&
            is_not_after(diverged, rejoined_)) {
            replaced = rejoined_;
        }
        return replaced != nullptr ? std::vector{diverged, replaced} : std::vector<const Event*>();
    }

    std::string time_of_loss() const {
        const Event* stop = course_.stop != nullptr ? course_.stop : course_.late_stop;
        if (course_.commit == nullptr || stop == nullptr ||
            stop->time - course_.commit->time <= k_slack) {
            return {};
        }
        return "The new leader had received no transaction of its last " +
               duration_text(stop->time - course_.commit->time) +
               " as a primary, in which it may have been idle. ";
    }

    /// It is the primary again, and has followed no other server.
    bool has_continued() const {
        return course_.has_leader_changed == false && own(k_data_changes) == nullptr &&
               own({Kind::streaming, Kind::new_timeline}) == nullptr;
    }

    /// PostgreSQL switches to a timeline only if that has all of its WAL. After a rewind it begins
    /// on that timeline.
    bool has_rejoined_with_own_data() const {
        if (rejoined_ == nullptr || own(k_data_changes) != nullptr ||
            !span_.contains(rejoined_->time)) {
            return false;
        }
        const std::int64_t timeline = course_.outage.takeover->timeline;
        const Event* switched = own({Kind::new_timeline});
        if (switched != nullptr && switched->timeline == timeline) {
            return true;
        }
        const Span away{course_.span.begin, rejoined_->time};
        // While Patroni is stopped, someone can run pg_rewind by hand.
        const Whose leader = of(course_.outage.leader);
        const Event* start = evidence_.last({Kind::patroni_start},
                                            {course_.aftermath.begin, rejoined_->time}, leader);
        const Event* first = evidence_.first(
            {Kind::on_timeline, Kind::was_shut_down, Kind::unclean},
            {start != nullptr ? start->time : course_.aftermath.begin, course_.aftermath.end},
            leader);
        const bool had_own_data =
            first != nullptr && first->timeline < timeline && is_not_after(first, rejoined_);
        const bool has_kept_running = !is_not_after(course_.restart, rejoined_) &&
                                      !evidence_.silence_of(course_.outage.leader, away);
        return had_own_data || has_kept_running;
    }

    std::string why_unknown() const {
        if (!course_.outage.takeover && !course_.outage.after_gap) {
            return "The logs end before there is a primary again.";
        }
        return "The logs do not show with which data " + name_ + " came back.";
    }

    const Course& course_;
    const Evidence& evidence_;
    Draft& draft_;
    std::string name_;
    const Event* rejoined_;
    Span span_;
};

/// A replica can have received WAL that the promoted one has not.
void add_other_rewinds(const Course& course, Draft& draft) {
    constexpr auto k_soon = 10min;
    const Span span{course.outage.first_sign->time,
                    std::min(course.span.end + k_soon, course.outage.next_begin)};
    std::set<std::string> members;
    for (const Event* rewound :
         course.evidence.all({Kind::rewound}, span, besides(course.outage.leader))) {
        const bool is_needless =
            course.evidence.first({Kind::rewind_needless}, around(rewound->time),
                                  of(rewound->member)) != nullptr;
        if (!is_needless && members.insert(rewound->member).second) {
            draft.incident.data += " pg_rewind discarded WAL on " + shown_word(rewound->member) +
                                   "." + draft.cite({rewound}, course.evidence);
        }
    }
}

}  // namespace

bool uses_synchronous_mode(const Course& course, const ClusterPast& cluster) {
    return cluster.has_synchronous_mode ||
           course.evidence.first({Kind::uses_synchronous_mode}, {}) != nullptr;
}

void describe_data(const Course& course, const ClusterPast& cluster, Draft& draft) {
    if (course.standby_cluster != nullptr) {
        // A rewind can be due to a failover of that cluster, so it is an incident of its own.
        draft.incident.data = "Unknown. The cluster has followed another one.";
        return;
    }
    DataJudge(course, draft).judge();
    if (draft.incident.wal_discarded == true && course.has_leader_changed == true &&
        uses_synchronous_mode(course, cluster)) {
        draft.incident.data +=
            " The cluster uses synchronous_mode. If the new leader was the synchronous standby, "
            "it has every commit that was confirmed after a wait for it.";
    }
    add_other_rewinds(course, draft);
}

}  // namespace patroni::postmortem
