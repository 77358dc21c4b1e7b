#pragma once

#include "listing/overview_schedule.hpp"
#include "requests/dispatcher.hpp"
#include "rest/member_access.hpp"

#include <patroni/types/callback.hpp>
#include <patroni/types/cluster.hpp>
#include <patroni/types/history.hpp>
#include <patroni/types/operation.hpp>
#include <patroni/types/result.hpp>

#include <chrono>
#include <cstddef>
#include <memory>
#include <optional>
#include <vector>

namespace patroni {

/// Sends `GET /cluster` to one member, and then `GET /config` and `GET /history`, which Patroni
/// answers from its cache after that. The object keeps itself alive until `done` was called.
class OverviewQuery : public std::enable_shared_from_this<OverviewQuery> {
public:
    struct Candidate {
        rest::MemberAccess access;             ///< With the deadline of the whole query.
        std::chrono::microseconds round_trip;  ///< Of its `GET /patroni`.
    };
    using Done = Callback<void(Result<OverviewRead>)>;

    OverviewQuery(requests::Dispatcher& dispatcher, std::vector<Candidate> candidates, Done done);

    /// The next candidate is tried only if `observe::may_try_next_member` allows that.
    void start();
    /// For an overview that the first candidate has already returned.
    void start_details(ClusterOverview overview);
    void cancel();

private:
    void on_overview(Result<ClusterOverview> overview);
    void read_history();
    transport::SteadyTime deadline_for(int percent) const;
    rest::MemberAccess access_for(int percent) const;

    requests::Dispatcher& dispatcher_;
    std::vector<Candidate> candidates_;
    Done done_;
    std::size_t index_ = 0;
    transport::SteadyTime sent_at_{};  ///< Of the last `GET /cluster`.
    bool is_cancelled_ = false;
    OverviewRead read_;
    Operation step_;
};

}  // namespace patroni
