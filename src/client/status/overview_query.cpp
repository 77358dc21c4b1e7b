#include "status/overview_query.hpp"

#include "base/clock.hpp"
#include "observe/cluster_request.hpp"
#include "rest/member_api.hpp"
#include "status/member_poll.hpp"

#include <algorithm>
#include <utility>

namespace patroni {
namespace {

/// Parts of the time that is left.
constexpr int k_overview_percent = 90;
constexpr int k_detail_percent = 50;

}  // namespace

OverviewQuery::OverviewQuery(requests::Dispatcher& dispatcher, std::vector<Candidate> candidates,
                             Done done)
    : dispatcher_(dispatcher), candidates_(std::move(candidates)), done_(std::move(done)) {}

void OverviewQuery::start() {
    sent_at_ = steady_now();
    step_ = dispatcher_.get_cluster(
        access_for(k_overview_percent),
        [self = shared_from_this()](Result<rest::ClusterResponse> response) {
            self->on_overview(rest::overview_of(std::move(response)));
        });
}

void OverviewQuery::cancel() {
    is_cancelled_ = true;
    step_.cancel();
}

void OverviewQuery::on_overview(Result<ClusterOverview> overview) {
    if (overview) {
        return start_details(*std::move(overview));
    }
    Error& error = overview.error();
    if (observe::may_try_next_member(error, steady_now() - sent_at_) && !is_cancelled_ &&
        index_ + 1 < candidates_.size()) {
        ++index_;
        return start();
    }
    error.endpoint = candidates_[index_].access.origin.text();
    done_(std::move(error));
}

void OverviewQuery::start_details(ClusterOverview overview) {
    read_ = {candidates_[index_].access.origin, std::move(overview)};
    if (is_cancelled_) {
        return done_(std::move(read_));
    }
    step_ = dispatcher_.get_config(access_for(k_detail_percent),
                                   [this, self = shared_from_this()](Result<Value> config) {
                                       if (config) {
                                           read_.overview.config = *std::move(config);
                                       } else {
                                           read_.config_error = std::move(config).error();
                                       }
                                       read_history();
                                   });
}

/// If only the Patroni of a primary fails, `GET /cluster` no longer lists the member after its key
/// has expired, but its PostgreSQL still runs beside the new primary. The history names it.
void OverviewQuery::read_history() {
    const auto* leader = read_.overview.leader();
    const bool is_hung = read_.config_error && read_.config_error->kind == ErrorKind::timeout;
    if (is_cancelled_ || is_hung || leader == nullptr || leader->timeline.value_or(1) <= 1) {
        return done_(std::move(read_));
    }
    step_ = dispatcher_.get_history(access_for(k_detail_percent),
                                    [this, self = shared_from_this()](Result<History> history) {
                                        if (history) {
                                            read_.history = std::move(history->entries);
                                        }
                                        done_(std::move(read_));
                                    });
}

/// A slow member gets more than `percent` of the time: twice as long as its `GET /patroni` took.
transport::SteadyTime OverviewQuery::deadline_for(int percent) const {
    const Candidate& candidate = candidates_[index_];
    const auto deadline = candidate.access.deadlines.total;
    const auto expected = steady_now() + 2 * candidate.round_trip;
    return std::max(part_of(deadline, percent),
                    std::min(expected, part_of(deadline, k_overview_percent)));
}

rest::MemberAccess OverviewQuery::access_for(int percent) const {
    rest::MemberAccess access = candidates_[index_].access;
    access.deadlines.total = deadline_for(percent);
    return access;
}

}  // namespace patroni
