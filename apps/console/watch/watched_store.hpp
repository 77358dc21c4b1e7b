#pragma once

#include "console/watch/absence_detector.hpp"
#include "console/watch/quorum_watch.hpp"
#include "console/watch/sql_watch.hpp"
#include "console/watch/status_source.hpp"
#include "console/watch/watched_cluster.hpp"
#include "daemon_support/metrics_page.hpp"
#include "dcs/backend.hpp"
#include "entry_points/call_loop.hpp"
#include "entry_points/store_watcher.hpp"
#include "status/progress_questions.hpp"
#include "transport/loop_timer.hpp"

#include <patroni/client.hpp>
#include <patroni/runtime.hpp>
#include <patroni/seeds.hpp>

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace console {

/// Watches all clusters of a DCS, and polls their members: every 30 seconds, every 5
/// while there is a problem, and immediately after a relevant change in the DCS. If the source
/// is a member, a repeated status replaces both the watch and the polls.
///
/// If the members of many clusters stop responding but keep their keys, this host is isolated, and
/// the clusters keep their last state.
class WatchedStore : public std::enable_shared_from_this<WatchedStore> {
public:
    using Name = std::pair<std::string, std::optional<int>>;
    /// Called for visible changes of a cluster, or of the DCS itself (nullptr).
    using Changed =
        std::function<void(const WatchedStore&, const WatchedCluster*, const LeaderChange*)>;

    /// Restores a new cluster from before a restart.
    using Restore = std::function<void(const WatchedStore&, WatchedCluster&)>;

    /// Compares the new status of a cluster with other clusters.
    using Compare =
        std::function<void(WatchedStore&, const WatchedCluster&, patroni::ClusterStatus&)>;

    /// `runtime` must outlive it. Throws Failure (config unsupported).
    WatchedStore(patroni::Runtime& runtime, std::string name, patroni::Seeds seeds,
                 patroni::ClientOptions client_options, Changed changed, Restore restore,
                 Compare compare);

    void start();
    void stop();
    /// Unless the cluster was polled within the last two seconds.
    void poll_soon(const WatchedCluster& cluster);
    /// Adds a cluster of an earlier run, which `Restore` must restore. It is polled by its former
    /// addresses if the DCS is down or no longer has it.
    void add_remembered(const Name& name);
    /// Call it about once a second.
    void check_quorum(patroni::WallTime now) { quorum_.update(name_, seeds_, now); }
    void forget(const WatchedCluster& cluster, const std::string& member);

    const std::string& name() const noexcept { return name_; }
    std::string options;        ///< Of patctl for this DCS.
    std::string login_options;  ///< For the commands that change a cluster.
    /// Differs if another run watches other clusters under the same name.
    std::string selection() const { return options + " " + seeds_.name_space + " " + seeds_.scope; }
    std::string source() const { return std::string(to_string(seeds_.kind)); }
    const std::map<Name, std::unique_ptr<WatchedCluster>>& clusters() const { return clusters_; }
    /// Connected, and read completely.
    bool is_current() const noexcept { return is_current_ && !error_; }
    bool is_complete() const;
    /// The same as `is_complete`, but also for the remembered clusters of an unread DCS.
    bool is_checked() const;
    /// Why the clusters cannot be checked. Set after ten seconds, because a watch moves to another
    /// server on its own.
    const std::optional<std::string>& outage() const noexcept { return outage_; }
    /// True during an outage of the DCS itself.
    bool is_down() const noexcept { return outage_ && !is_current(); }
    patroni::WallTime outage_since() const noexcept { return outage_since_; }
    /// The clusters in which no member responds.
    const std::set<Name>& unresponsive() const noexcept { return unresponsive_; }
    /// About the certificate, the quorum and the alarms of the DCS.
    std::vector<TimedProblem> warnings() const;
    /// See `StoreEvent::problems`. They have no alert, because a token can be limited on purpose.
    const std::vector<patroni::Problem>& read_problems() const noexcept { return read_problems_; }

    struct Counts {
        std::uint64_t changes = 0;
        std::uint64_t gaps = 0;
        std::uint64_t revision = 0;
        std::map<std::string, std::uint64_t> responses;  ///< By "ok" or the kind of the error.
        patroni::daemon_support::Histogram response_times;
    };
    const Counts& counts() const noexcept { return counts_; }

private:
    /// A poll that has ended.
    struct Poll {
        Name name;
        std::chrono::steady_clock::time_point began;
        patroni::Census targets;
        std::vector<patroni::topology::Observation> responses;
        patroni::SamplesByAddress replicas = {};
        std::optional<patroni::ClusterStatus> status = {};  ///< From a StatusSource.
    };

    std::unique_ptr<WatchedCluster> make_cluster(const Name& name) const;
    void watch();
    void on_event(const patroni::StoreEvent& event);
    void on_cluster(const patroni::StoreEvent& event);
    WatchedCluster& list_cluster(const Name& name);
    void on_current();
    void on_keys_lost(const Name& name);
    void remove_cluster(const Name& name);
    void report_leader_changes(WatchedCluster& cluster);
    void set_error(std::optional<patroni::Error> error);
    void publish_outage();
    void poll_all();
    void check_for_absence();
    bool detect_isolation(const Poll& poll);
    bool are_pods_unreachable() const;
    void check_certificate();
    void read_alarm();
    void set_alarm(patroni::StoreAlarm alarm);
    void poll_due_clusters();
    void poll_members(const Name& name, const WatchedCluster& cluster);
    void read_status(const WatchedCluster* cluster);
    void on_reading(std::chrono::steady_clock::time_point began,
                    patroni::Result<StatusSource::Reading> reading);
    void update_keys(const Name& name, const StatusSource::Reading& reading);
    void poll_without_status();
    void count_responses(const Poll& poll);
    void finish_poll(Poll poll);
    void apply(Poll& poll, WatchedCluster& cluster, patroni::WallTime now);
    bool has_unreadable_keys() const noexcept { return error_ && outage_; }
    void on_evidence(const Name& name, const patroni::sql::Evidence& evidence);

    std::string name_;
    patroni::Seeds seeds_;
    Changed changed_;
    Restore restore_;
    Compare compare_;
    std::shared_ptr<const patroni::TlsSettings> member_tls_;
    patroni::CallLoop loop_;
    SqlWatch sql_;
    std::shared_ptr<patroni::dcs::Backend> backend_;  ///< nullptr if the source is a member.
    std::shared_ptr<StatusSource> status_source_;     ///< Only without `backend_`, until `stop`.
    bool works_without_dcs_ = false;                  ///< By the last reading of `status_source_`.
    std::shared_ptr<patroni::StoreWatcher> watch_;
    /// Expires when the watch is replaced, so that late callbacks are ignored.
    std::shared_ptr<const char> watch_alive_;
    patroni::transport::LoopTimer poll_timer_;
    patroni::transport::LoopTimer retry_timer_;
    patroni::transport::LoopTimer outage_timer_;
    patroni::transport::LoopTimer certificate_timer_;
    std::string certificate_warning_;
    patroni::transport::LoopTimer alarm_timer_;
    patroni::StoreAlarm alarm_ = patroni::StoreAlarm::none;  ///< By the last response.
    std::vector<patroni::Problem> read_problems_;
    QuorumWatch quorum_;
    std::map<Name, std::unique_ptr<WatchedCluster>> clusters_;
    /// Without the clusters that are being polled.
    std::map<Name, std::chrono::steady_clock::time_point> next_polls_;
    /// When the latest polls have begun. A change in the DCS starts a poll even during another one.
    struct LastPolls {
        std::chrono::steady_clock::time_point started{};
        std::chrono::steady_clock::time_point ended{};
        patroni::SamplesByAddress replicas;  ///< Of the poll that has ended.
    };
    std::map<Name, LastPolls> last_polls_;
    AbsenceDetector absences_;
    /// The end of the last absence. Earlier polls are ignored: their timeouts mean nothing.
    std::chrono::steady_clock::time_point resumed_at_{};
    std::size_t active_polls_ = 0;
    std::set<Name> listed_;
    bool is_listed_ = false;       ///< The current watch has listed all clusters.
    bool is_store_reset_ = false;  ///< The DCS is being read after it has lost its data.
    bool is_current_ = false;
    std::optional<patroni::Error> error_;
    std::optional<std::string> outage_;
    std::set<Name> unresponsive_;
    bool is_isolated_ = false;
    patroni::WallTime outage_since_{};
    Counts counts_;
};

}  // namespace console
