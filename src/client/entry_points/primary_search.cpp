#include "entry_points/primary_search.hpp"

#include "base/clock.hpp"
#include "base/deadline_after.hpp"
#include "base/operation_of.hpp"
#include "base/text.hpp"
#include "entry_points/cluster_reader.hpp"
#include "observe/cluster_choice.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace patroni {
namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

constexpr milliseconds k_retry_delay{150};
/// With less time, members may respond too late, so the last error says more.
constexpr milliseconds k_min_status_timeout{500};

std::string describe(const MemberHealth& member) {
    return in_quotes(member.name) +
           (member.error ? ": " + member.error->message
            : member.role_source != FactSource::live
                ? std::string(": no response")
                : ": " + std::string(to_string(member.role)) + ", " + shown_word(member.state)) +
           (member.holds_lock == true ? " (holds the leader lock)"
            : member.holds_lock == false && member.role == Role::primary
                ? " (without the leader lock)"
                : "");
}

std::string_view summary_of(const ClusterStatus& cluster) {
    return cluster.primaries_seen.size() > 1     ? "split brain: more than one primary"
           : cluster.verdict == Verdict::unknown ? "no known primary"
                                                 : "no writable primary";
}

Result<WritablePrimary> primary_of(const StatusReport& report, std::string_view scope) {
    const auto chosen = observe::select_cluster(report.clusters, std::string(scope));
    if (!chosen) {
        return chosen.error();
    }
    const ClusterStatus& cluster = *chosen;
    // A former leader may still run as primary. Then the leader lock decides.
    const auto holder = std::ranges::find_if(cluster.members, [&](const MemberHealth& member) {
        return member.holds_lock == true &&
               std::ranges::count(cluster.primaries_seen, member.name) > 0;
    });
    const MemberHealth* primary = holder != cluster.members.end() ? &*holder
                                  : cluster.primary               ? cluster.find(*cluster.primary)
                                                                  : nullptr;
    if (primary == nullptr || primary->holds_lock == false) {
        return Error{
            .kind = cluster.primaries_seen.size() > 1 ? ErrorKind::conflict : ErrorKind::not_found,
            .message = std::string(summary_of(cluster)) + " in cluster " +
                       in_quotes(cluster.scope) +
                       (cluster.standby_leader ? ", a standby cluster" : "") + ": " +
                       joined(cluster.members, "; ", describe),
            .delivery = Delivery::answered};
    }
    if (auto doubt = scope.empty() ? observe::doubt_of_only_scope(cluster) : std::nullopt) {
        return *std::move(doubt);
    }
    WritablePrimary found{
        .scope = cluster.scope,
        .member = primary->name,
        .api = primary->discovered.api,
        .postgres = primary->postgres,
        .timeline = primary->timeline,
        .lock_source = primary->holds_lock ? cluster.lock_source : FactSource::none,
        .other_primaries = cluster.primaries_seen,
        .observed_at = primary->observed_at.value_or(WallTime())};
    std::erase(found.other_primaries, primary->name);
    return found;
}

bool may_retry(ErrorKind kind) {
    return kind != ErrorKind::config && kind != ErrorKind::unauthorized &&
           kind != ErrorKind::unsupported;
}

class PrimarySearch : public std::enable_shared_from_this<PrimarySearch> {
public:
    PrimarySearch(PrimarySearchSteps steps, std::string scope, milliseconds timeout,
                  Callback<void(Result<WritablePrimary>)> done)
        : steps_(std::move(steps)),
          scope_(std::move(scope)),
          deadline_(deadline_after(timeout)),
          done_(std::move(done)) {}

    void start(const std::optional<Error>& last_error = std::nullopt) {
        const auto timeout = std::clamp(time_left(), milliseconds(1), k_status_timeout);
        step_ = steps_.get_status(timeout, [self = shared_from_this(), timeout,
                                            last_error](const Result<StatusReport>& report) {
            auto found = report ? primary_of(*report, self->scope_)
                                : Result<WritablePrimary>(report.error());
            const bool is_uncertain =
                found ? self->is_without_lock(*found) : timeout < k_min_status_timeout;
            if (report) {
                self->remember_locks(*report);
            }
            self->on_result(last_error && is_uncertain ? *last_error : std::move(found));
        });
    }

    void cancel() {
        is_cancelled_ = true;
        step_.cancel();
    }

private:
    milliseconds time_left() const {
        return std::chrono::ceil<milliseconds>(deadline_ - steady_now());
    }

    /// True if the lock holder is unknown now, but the member did not hold the lock before.
    bool is_without_lock(const WritablePrimary& found) const {
        return found.lock_source == FactSource::none && without_lock_.contains(found.member);
    }

    void remember_locks(const StatusReport& report) {
        const auto cluster = observe::select_cluster(report.clusters, scope_);
        if (!cluster) {
            return;
        }
        for (const MemberHealth& member : cluster->members) {
            if (member.holds_lock == false && member.role == Role::primary) {
                without_lock_.insert(member.name);
            } else if (member.holds_lock) {
                without_lock_.erase(member.name);
            }
        }
    }

    void on_result(Result<WritablePrimary> found) {
        if (is_cancelled_ && !found) {
            found = Error{.kind = ErrorKind::cancelled,
                          .message = "the search for the primary was cancelled"};
        }
        if (found || is_cancelled_ || !may_retry(found.error().kind) ||
            time_left() <= k_retry_delay) {
            return done_(std::move(found));
        }
        // The last attempt may be early, so that the caller's whole time is used.
        const auto allowed = steps_.status_delay ? steps_.status_delay() : milliseconds(0);
        const auto delay = std::max(k_retry_delay, std::min(allowed, time_left() - k_retry_delay));
        step_ = steps_.wait(delay, [self = shared_from_this(), found = std::move(found)]() mutable {
            if (self->is_cancelled_) {
                return self->on_result(std::move(found));
            }
            self->start(found.error());
        });
    }

    PrimarySearchSteps steps_;
    std::string scope_;
    steady_clock::time_point deadline_;
    Callback<void(Result<WritablePrimary>)> done_;
    Operation step_;
    bool is_cancelled_ = false;
    std::set<std::string> without_lock_;  ///< Primaries that did not hold the leader lock.
};

}  // namespace

Operation find_writable_primary(PrimarySearchSteps steps, std::string scope, milliseconds timeout,
                                Callback<void(Result<WritablePrimary>)> done) {
    const auto search = std::make_shared<PrimarySearch>(std::move(steps), std::move(scope), timeout,
                                                        std::move(done));
    search->start();
    return operation_of(search);
}

}  // namespace patroni
