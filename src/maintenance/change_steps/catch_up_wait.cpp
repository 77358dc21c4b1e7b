#include "change_steps/catch_up_wait.hpp"

#include "base/byte_size.hpp"
#include "base/text.hpp"
#include "change_rules/leader_request.hpp"
#include "change_rules/plan.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/member_tags.hpp"
#include "requests/request_budget.hpp"
#include "rest/command_outcome.hpp"

#include <algorithm>
#include <map>
#include <utility>

namespace patroni::change_steps {
namespace {

using observe::position_of;
using observe::WalPosition;
using std::chrono::milliseconds;
using std::chrono::steady_clock;

constexpr milliseconds k_primary_timeout{2500};
/// How long a member may take to publish its position, after its next HA loop.
constexpr milliseconds k_publish_delay{2000};

/// The leader of a standby cluster is a standby itself.
std::optional<WalPosition> leader_position(const MemberStatus& status, bool is_standby_cluster) {
    if (status.role == Role::primary) {
        return position_of(status.location, status.timeline);
    }
    if (is_standby_cluster) {
        return position_of(status.standby_position(), status.timeline);
    }
    return std::nullopt;
}

class CatchUpWait {
public:
    CatchUpWait(Requests& requests, const OperationPlan& plan, milliseconds timeout)
        : requests_(requests), plan_(plan), timeout_(timeout) {}

    Result<change_rules::CatchUp> run() {
        if (primary_ != nullptr && !candidates_.empty() && find_target()) {
            await_candidates();
        }
        if (requests_.loop().is_cancelled()) {
            return requests_.loop().interruption();
        }
        if (is_scheduled()) {
            result_.warnings.emplace_back(
                "replication is checked now, not at the scheduled time. Commits that the candidate "
                "has not received then are lost");
        }
        return std::move(result_);
    }

private:
    using Members = std::vector<const PublishedMember*>;

    bool is_scheduled() const { return change_rules::is_scheduled_switchover(plan_); }

    bool accepts_unseen_primary() const {
        return std::holds_alternative<Switchover>(plan_.action) && plan_.accept.data_loss &&
               requests_.has_dcs() && plan_.seen.paused != true;
    }

    /// Returns false if there is no position to wait for.
    bool find_target() {
        const auto statuses =
            requests_.poll(plan_, {primary_}, std::min(k_primary_timeout, timeout_));
        const bool has_responded = !statuses.empty();
        if (has_responded) {
            result_.primary = leader_position(statuses.begin()->second, plan_.seen.standby_cluster);
            result_.primary_started = statuses.begin()->second.postmaster_start_time;
        }
        if (result_.primary) {
            target_ = *result_.primary;
            return true;
        }
        if (std::holds_alternative<Failover>(plan_.action)) {
            return false;
        }
        const auto published = std::max(primary_->position, plan_.seen.leader_lsn);
        if (has_responded || !published) {
            report_unknown_primary(!has_responded && accepts_unseen_primary());
            return false;
        }
        target_ = {*published, primary_->timeline};
        return true;
    }

    void await_candidates() {
        for (bool is_first = true; !requests_.loop().is_cancelled(); is_first = false) {
            const auto statuses = requests_.poll(plan_, candidates_behind(),
                                                 std::min(k_member_poll_timeout, timeout_));
            // The published position of the primary counts only if this host reaches no member,
            // or if the user has accepted that.
            if (!statuses.empty() && !result_.primary && !accepts_unseen_primary()) {
                return report_unknown_primary(false);
            }
            note_responses(statuses);
            if (!has_response_) {
                note_published_positions(is_first);
            }
            const Members behind = candidates_behind();
            const auto left =
                std::chrono::ceil<milliseconds>(begun_ + max_wait() - steady_clock::now());
            const bool is_over = left.count() <= 0;
            const bool has_one = behind.size() < candidates_.size();
            // The other members get a second round, so that a usual lag causes no warning.
            if (behind.empty() || (has_one && (!is_first || is_over))) {
                return report_caught_up(behind);
            }
            if (is_over) {
                return report_behind();
            }
            requests_.loop().sleep(std::min(poll_interval(behind.size()), left));
        }
    }

    void note_responses(const change_rules::Statuses& statuses) {
        if (!statuses.empty() && !has_response_) {
            has_response_ = true;
            positions_.clear();  // Patroni does not promote a member that only has a member key.
        }
        for (const auto& [name, status] : statuses) {
            positions_[name] = position_of(status.standby_position(), status.timeline);
            if (status.watchdog_failed || !cluster_settings::allows_promotion(status.tags)) {
                exclude(name);
            }
        }
    }

    void note_published_positions(bool is_first) {
        if (is_first || !requests_.has_dcs()) {
            use_published(plan_.seen);
        } else if (const auto now = requests_.read(plan_.scope, plan_.group)) {
            use_published(*now);
        }
    }

    /// Patroni does not choose this member, and refuses the request if there is no other one.
    void exclude(const std::string& name) {
        if (candidates_.size() > 1) {
            std::erase_if(candidates_, [&](const auto* member) { return member->name == name; });
        }
    }

    void use_published(const Cluster& now) {
        for (const PublishedMember* candidate : candidates_) {
            if (const PublishedMember* member = now.find(candidate->name)) {
                positions_[member->name] = position_of(member->position, member->timeline);
            }
        }
    }

    std::optional<WalPosition> position(const PublishedMember& member) const {
        const auto found = positions_.find(member.name);
        return found != positions_.end() ? found->second : std::nullopt;
    }

    Members candidates_behind() const {
        Members behind = candidates_;
        std::erase_if(behind, [this](const PublishedMember* member) {
            return has_caught_up(position(*member), target_);
        });
        return behind;
    }

    milliseconds max_wait() const {
        if (has_response_) {
            return std::min(timeout_, k_catch_up_time);
        }
        const milliseconds ha_loop =
            cluster_settings::loop_wait(plan_.seen.config) + k_publish_delay;
        return std::min(timeout_, std::clamp(ha_loop, k_catch_up_time, 3 * k_catch_up_time));
    }

    /// Why this member has not caught up.
    std::string lag_text(const PublishedMember* member) const {
        const auto received = position(*member);
        if (!received) {
            return in_quotes(member->name) + " reports no position";
        }
        if (!are_comparable(*received, target_)) {
            return in_quotes(member->name) + " is on timeline " +
                   std::to_string(*received->timeline) + " instead of " +
                   std::to_string(*target_.timeline);
        }
        return in_quotes(member->name) + " has not received " +
               byte_size_text(lag_bytes(target_.lsn, received->lsn)) + " of that WAL";
    }

    void report_caught_up(const Members& behind) {
        if (!result_.primary && has_response_) {
            result_.warnings.push_back("the candidate has reached the position that " +
                                       in_quotes(primary_->name) +
                                       " last published, but may be missing later commits");
        } else if (!result_.primary) {
            result_.warnings.push_back(
                "no member responds, so only the positions in the DCS were compared. The candidate "
                "may be missing later commits of " +
                in_quotes(primary_->name));
        }
        for (const PublishedMember* member : behind) {
            if (has_response_ && position(*member)) {
                result_.warnings.push_back(in_quotes(member->name) + " has not caught up with " +
                                           in_quotes(primary_->name) +
                                           ". Patroni prefers the member with the most WAL. To be "
                                           "sure, name the candidate");
            }
        }
    }

    void report_behind() {
        const bool has_position = std::ranges::any_of(
            candidates_, [this](const auto* member) { return position(*member).has_value(); });
        const auto waited = std::chrono::round<std::chrono::seconds>(steady_clock::now() - begun_);
        const std::string lag =
            in_quotes(primary_->name) + " was at " + target_.lsn.text() + ", and after " +
            std::to_string(waited.count()) + " s " +
            joined(candidates_, " and ", [this](const auto* member) { return lag_text(member); });
        // A member that is down now can be back at the scheduled time.
        if (is_scheduled() && !has_position) {
            result_.warnings.push_back(lag);
            return;
        }
        refuse(Reason::candidate_behind,
               "a " + std::string(to_string(change_rules::leader_request(plan_).kind)) +
                   " could lose commits: " + lag +
                   ". Check the replication connection, even if its state is streaming");
    }

    void report_unknown_primary(bool is_accepted) {
        const std::string problem = in_quotes(primary_->name) +
                                    " does not report its WAL position, so it is unknown whether "
                                    "the candidate has received all commits";
        if (is_accepted || is_scheduled()) {
            result_.warnings.push_back(problem);
            return;
        }
        refuse(Reason::status_unknown, problem + ". A switchover needs a running leader");
    }

    void refuse(Reason reason, std::string message) {
        result_.refusal = rest::rejected_outcome(reason, std::move(message));
    }

    Requests& requests_;
    const OperationPlan& plan_;
    milliseconds timeout_;
    const PublishedMember* primary_ = change_rules::replaced_primary(plan_.seen);
    Members candidates_ = change_rules::possible_leaders(plan_);
    steady_clock::time_point begun_ = steady_clock::now();
    WalPosition target_;
    std::map<std::string, std::optional<WalPosition>> positions_;
    bool has_response_ = false;  ///< Of a candidate. Otherwise `positions_` are from the DCS.
    change_rules::CatchUp result_;
};

}  // namespace

Result<change_rules::CatchUp> await_catch_up(Requests& requests, const OperationPlan& plan,
                                             milliseconds timeout) {
    return CatchUpWait(requests, plan, timeout).run();
}

}  // namespace patroni::change_steps
