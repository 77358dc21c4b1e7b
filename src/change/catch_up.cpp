#include "change/catch_up.hpp"

#include "base/byte_size.hpp"
#include "base/operation_of.hpp"
#include "base/text.hpp"
#include "change/member_polls.hpp"
#include "change/plan.hpp"
#include "settings/dynamic_config.hpp"
#include "settings/setting_value.hpp"

#include <algorithm>
#include <map>
#include <utility>

namespace patroni::change {
namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

constexpr milliseconds k_max_wait{10'000};
constexpr milliseconds k_primary_timeout{2500};
/// How long a member may take to publish its position, after its next HA loop.
constexpr milliseconds k_publish_delay{2000};

/// The members that Patroni may promote for this request.
std::vector<const PublishedMember*> possible_leaders(const OperationPlan& plan) {
    const auto& named = plan.leader_request->candidate;
    auto members = candidates(plan.seen);
    std::erase_if(members, [&](const PublishedMember* member) {
        return named ? member->name != *named
                     : plan.seen.sync && !plan.seen.sync->contains(member->name);
    });
    return members;
}

std::optional<WalPosition> position_of(std::optional<Lsn> lsn,
                                       std::optional<std::int64_t> timeline) {
    return lsn ? std::optional(WalPosition{*lsn, timeline}) : std::nullopt;
}

/// The leader of a standby cluster is a standby itself.
std::optional<WalPosition> leader_position(const MemberStatus& status, bool is_standby_cluster) {
    if (status.role == Role::primary) {
        return position_of(status.location, status.timeline);
    }
    return is_standby_cluster ? position_of(status.standby_position(), status.timeline)
                              : std::nullopt;
}

bool are_comparable(const WalPosition& one, const WalPosition& other) {
    return !one.timeline || !other.timeline || one.timeline == other.timeline;
}

class CatchUpWait : public std::enable_shared_from_this<CatchUpWait> {
public:
    CatchUpWait(const ClusterIo& io, OperationPlan plan, milliseconds timeout,
                Callback<void(Result<CatchUp>)> done)
        : io_(io), plan_(std::move(plan)), timeout_(timeout), done_(std::move(done)) {}

    void start() {
        if (primary_ == nullptr || candidates_.empty()) {
            step_ = io_.wait(milliseconds(0), [self = shared_from_this()] { self->end(); });
            return;
        }
        step_ = poll_members(
            io_, plan_, {primary_}, std::min(k_primary_timeout, timeout_),
            [self = shared_from_this()](const Statuses& statuses) { self->on_primary(statuses); });
    }

    void cancel() {
        cancelled_ = true;
        step_.cancel();
    }

private:
    bool is_failover() const { return plan_.leader_request->kind == LeaderRequest::Kind::failover; }
    bool is_scheduled() const { return plan_.leader_request->scheduled_at.has_value(); }

    void on_primary(const Statuses& statuses) {
        const auto status = statuses.find(primary_->name);
        if (status != statuses.end()) {
            result_.primary = leader_position(status->second, plan_.seen.standby_cluster);
        }
        if (result_.primary) {
            target_ = *result_.primary;
            return poll();
        }
        if (is_failover()) {
            return end();
        }
        if (status != statuses.end()) {
            return end_without_primary();
        }
        const auto published = std::max(primary_->position, plan_.seen.leader_lsn);
        if (!published) {
            return end_without_primary();
        }
        target_ = {*published, primary_->timeline};
        poll();
    }

    void poll() {
        if (cancelled_) {
            return end();
        }
        step_ =
            poll_members(io_, plan_, candidates_behind(), std::min(k_member_poll_timeout, timeout_),
                         [self = shared_from_this()](const Statuses& statuses) {
                             self->on_candidates(statuses);
                         });
    }

    void on_candidates(const Statuses& statuses) {
        if (!statuses.empty() && !result_.primary) {
            return end_without_primary();
        }
        if (!statuses.empty() && !std::exchange(has_response_, true)) {
            positions_.clear();  // Patroni does not promote a member that only has a member key.
        }
        for (const auto& [name, status] : statuses) {
            positions_[name] = position_of(status.standby_position(), status.timeline);
            if (status.watchdog_failed || !settings::allows_promotion(status.tags)) {
                exclude(name);
            }
        }
        if (has_response_ || cancelled_) {
            return evaluate();
        }
        if (rounds_ == 0 || !io_.watch) {
            use_published(plan_.seen);
            return evaluate();
        }
        step_ = io_.read(
            plan_.scope, [self = shared_from_this()](Result<std::vector<Cluster>> clusters) {
                if (clusters) {
                    self->use_published(
                        pick_cluster(*std::move(clusters), self->plan_.scope, self->plan_.group));
                }
                self->evaluate();
            });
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

    std::vector<const PublishedMember*> candidates_behind() const {
        auto behind = candidates_;
        std::erase_if(behind, [this](const PublishedMember* member) {
            const auto received = position(*member);
            return received && are_comparable(*received, target_) && received->lsn >= target_.lsn;
        });
        return behind;
    }

    milliseconds max_wait() const {
        const milliseconds ha_loop = settings::loop_wait(plan_.seen.config) + k_publish_delay;
        return std::min(
            timeout_, has_response_ ? k_max_wait : std::clamp(ha_loop, k_max_wait, 3 * k_max_wait));
    }

    void evaluate() {
        const auto behind = candidates_behind();
        const bool has_one = behind.size() < candidates_.size();
        const auto left =
            std::chrono::ceil<milliseconds>(begun_ + max_wait() - steady_clock::now());
        ++rounds_;
        // The other members get a second round, so that a usual lag causes no warning.
        if (behind.empty() || (has_one && (rounds_ > 1 || left.count() <= 0))) {
            return end_caught_up(behind);
        }
        if (left.count() <= 0 || cancelled_) {
            return end_behind();
        }
        step_ = io_.wait(std::min(poll_interval(behind.size()), left),
                         [self = shared_from_this()] { self->poll(); });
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

    void end_caught_up(const std::vector<const PublishedMember*>& behind) {
        if (!result_.primary) {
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
        end();
    }

    void end_behind() {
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
            return end();
        }
        refuse(Reason::candidate_behind,
               "a " + std::string(to_string(plan_.leader_request->kind)) + " could lose commits: " +
                   lag + ". Check the replication connection, even if its state is streaming");
    }

    void end_without_primary() {
        const std::string problem = in_quotes(primary_->name) +
                                    " does not report its WAL position, so it is unknown whether "
                                    "the candidate has received all commits";
        if (is_scheduled()) {
            result_.warnings.push_back(problem);
            return end();
        }
        refuse(Reason::status_unknown, problem + ". A switchover needs a running leader");
    }

    void refuse(Reason reason, std::string message) {
        result_.refusal.emplace();
        result_.refusal->kind = OutcomeKind::rejected;
        result_.refusal->reason = reason;
        result_.refusal->message = std::move(message);
        end();
    }

    void end() {
        if (cancelled_) {
            return done_(Error{.kind = ErrorKind::cancelled,
                               .message = "cancelled before anything was sent"});
        }
        if (is_scheduled()) {
            result_.warnings.emplace_back(
                "replication is checked now, not at the scheduled time. Commits that the candidate "
                "has not received then are lost");
        }
        done_(std::move(result_));
    }

    const ClusterIo& io_;
    const OperationPlan plan_;
    milliseconds timeout_;
    Callback<void(Result<CatchUp>)> done_;
    const PublishedMember* primary_ = replaced_primary(plan_.seen);
    std::vector<const PublishedMember*> candidates_ = possible_leaders(plan_);
    steady_clock::time_point begun_ = steady_clock::now();
    WalPosition target_;
    std::map<std::string, std::optional<WalPosition>> positions_;
    bool has_response_ = false;  ///< Of a candidate. Otherwise `positions_` are from the DCS.
    int rounds_ = 0;
    CatchUp result_;
    bool cancelled_ = false;
    Operation step_;
};

bool accepts_candidate_behind(const OperationPlan& plan) {
    const auto* failover = std::get_if<FailOver>(&plan.action);
    return failover != nullptr && failover->accept_data_loss && !failover->requires_catch_up;
}

}  // namespace

const PublishedMember* replaced_primary(const Cluster& seen) {
    if (seen.leader) {
        return find_leader(seen);
    }
    const auto found = std::ranges::find_if(seen.members, [](const PublishedMember& member) {
        return parse_role(member.role_reported) == Role::primary;
    });
    return found != seen.members.end() ? &*found : nullptr;
}

Operation await_catch_up(const ClusterIo& io, const OperationPlan& plan, milliseconds timeout,
                         Callback<void(Result<CatchUp>)> done) {
    const auto wait = std::make_shared<CatchUpWait>(io, plan, timeout, std::move(done));
    wait->start();
    return operation_of(wait);
}

std::chrono::milliseconds catch_up_timeout(const OperationPlan& plan,
                                           std::chrono::milliseconds timeout) {
    // Then the positions are needed only for a warning, and for the report of a loss.
    constexpr std::chrono::milliseconds k_accepted_timeout{1000};
    return accepts_candidate_behind(plan) ? std::min(timeout, k_accepted_timeout) : timeout;
}

void apply_catch_up(const CatchUp& result, OperationPlan& plan) {
    const auto add = [&](Finding::Severity severity, const std::string& message, bool loses_data) {
        if (std::ranges::count(plan.warnings, message) > 0) {
            return;
        }
        plan.findings.push_back({.kind = Finding::Kind::candidate_behind,
                                 .severity = severity,
                                 .member = plan.leader_request->candidate.value_or(""),
                                 .message = message,
                                 .loses_data = loses_data});
        if (severity == Finding::Severity::warning) {
            plan.warnings.push_back(message);
        }
    };
    for (const std::string& warning : result.warnings) {
        add(Finding::Severity::warning, warning, false);
    }
    if (result.refusal && accepts_candidate_behind(plan)) {
        add(Finding::Severity::warning, result.refusal->message, true);
    } else if (result.refusal) {
        add(Finding::Severity::refusal, result.refusal->message, true);
        plan.refusal = result.refusal;
    }
}

}  // namespace patroni::change
