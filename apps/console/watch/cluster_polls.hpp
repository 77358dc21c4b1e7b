#pragma once

#include "console/watch/absence_detector.hpp"
#include "console/watch/store_outage.hpp"
#include "daemon_support/metrics_page.hpp"
#include "entry_points/call_loop.hpp"
#include "status/progress_questions.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace console {

struct StoreCounts {
    std::uint64_t changes = 0;
    std::uint64_t gaps = 0;
    std::uint64_t revision = 0;
    std::map<std::string, std::uint64_t> responses;  ///< By "ok" or the kind of the error.
    patroni::daemon_support::Histogram response_times;
};

/// What the parts of one WatchedStore share. It owns all of them.
struct StoreParts {
    const std::string& name;
    const patroni::Seeds& seeds;
    const std::shared_ptr<const patroni::TlsSettings>& member_tls;
    patroni::CallLoop& loop;
    PollSchedule& schedule;
    ClusterList& clusters;
    StoreOutage& outage;
    StoreCounts& counts;
};

/// Polls the members of clusters, applies the results, and schedules the next polls.
class ClusterPolls {
public:
    using Compare = std::function<void(const WatchedCluster&, patroni::ClusterStatus&)>;

    /// A poll that has ended.
    struct Poll {
        ClusterId id;
        PollSchedule::Time began;
        patroni::Census targets;
        std::vector<patroni::observe::Observation> responses;
        patroni::SamplesByAddress replicas = {};
        std::optional<patroni::ClusterStatus> status = {};  ///< From a StatusSource.
    };

    ClusterPolls(const StoreParts& store, Compare compare)
        : store_(store), compare_(std::move(compare)) {}

    bool is_full() const noexcept;
    void start(const WatchedCluster& cluster);
    void finish(Poll poll);

    /// Call it several times a second, and before any use of a response.
    void check_for_absence();
    /// True for a request from before an absence of the console. Its timeouts mean nothing.
    bool was_interrupted(PollSchedule::Time began) const noexcept { return began < resumed_at_; }

    void set_alarm(patroni::StoreAlarm alarm) noexcept { alarm_ = alarm; }
    /// See `patroni::works_without_dcs`.
    void set_works_without_dcs(bool works) noexcept { works_without_dcs_ = works; }

private:
    /// When the latest polls have begun. A change in the DCS starts a poll even during another one.
    struct LastPolls {
        PollSchedule::Time started{};
        PollSchedule::Time ended{};
        patroni::SamplesByAddress replicas;  ///< Of the poll that has ended.
    };

    bool has_unreadable_keys() const noexcept {
        return store_.outage.state() == StoreOutage::State::unreadable;
    }
    void count_responses(const Poll& poll);
    void apply(Poll& poll, WatchedCluster& cluster, patroni::WallTime now);
    void schedule_next(const Poll& poll, const WatchedCluster& cluster, bool is_running,
                       patroni::WallTime now);

    StoreParts store_;
    Compare compare_;
    std::map<ClusterId, LastPolls> last_polls_;
    std::size_t active_ = 0;
    AbsenceDetector absences_;
    PollSchedule::Time resumed_at_{};
    patroni::StoreAlarm alarm_ = patroni::StoreAlarm::none;
    bool works_without_dcs_ = false;
    std::shared_ptr<const bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace console
