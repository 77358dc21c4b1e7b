#pragma once

#include "observe/cluster_request.hpp"

#include <patroni/types/cluster.hpp>
#include <patroni/types/history.hpp>
#include <patroni/types/member_status.hpp>
#include <patroni/types/timestamp.hpp>

#include <chrono>
#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace patroni {

/// What one member has reported about its whole cluster.
struct OverviewRead {
    Origin member;
    ClusterOverview overview;  ///< Includes the dynamic configuration.
    std::optional<Error> config_error = {};
    std::vector<HistoryEntry> history = {};
};

/// Decides when a status without a DCS sends `GET /cluster` for one cluster, and keeps the last
/// result. observe/dcs_contact.hpp says why that request is dangerous.
///
/// It is sent at the start, after the members have reported a change, and otherwise rarely. It goes
/// to one member, which observe/cluster_request chooses. No I/O and no clock.
class OverviewSchedule {
public:
    using Time = std::chrono::steady_clock::time_point;

    /// The result of a member's `GET /patroni`.
    struct Response {
        std::size_t member = 0;  ///< The caller's index.
        Origin api;
        const MemberStatus* status = nullptr;  ///< nullptr: it has failed.
        std::optional<observe::Slowness> slowness = {};
    };
    using Responses = std::vector<Response>;

    /// Without candidates and an error, `last` is current, or no member has `GET /cluster`.
    struct Decision {
        std::vector<std::size_t> candidates = {};  ///< The best one first.
        std::optional<Error> error = {};           ///< Why the cluster cannot be read now.
    };

    /// `is_repeated`: the caller will try again; see `observe::has_lost_dcs`.
    Decision decide(const Responses& responses, Time now, WallTime clock, bool is_repeated);
    void on_read(OverviewRead read, const Responses& responses, Time now);
    void on_failure(Error error, Time now);

    /// nullopt if it is out of date.
    const std::optional<OverviewRead>& last() const noexcept { return last_; }

private:
    bool has_changed(const Responses& responses) const;
    std::vector<std::size_t> choose_candidates(Responses responses) const;

    std::optional<OverviewRead> last_;
    Value config_;                 ///< Kept while `last_` is out of date.
    std::set<std::string> state_;  ///< What the members reported at the last read.
    std::chrono::milliseconds interval_{0};
    Time due_at_{};
    std::optional<Error> error_;  ///< Of the last read.
    int failures_ = 0;
    Time retry_at_{};
};

}  // namespace patroni
