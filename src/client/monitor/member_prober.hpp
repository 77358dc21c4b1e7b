#pragma once

#include "monitor/overload.hpp"
#include "status/observe_member.hpp"
#include "status/request_budget.hpp"
#include "topology/live_cluster.hpp"
#include "transport/http_client.hpp"
#include "transport/loop_timer.hpp"
#include "transport/raw_connection.hpp"
#include "transport/spent_connection.hpp"

#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>

namespace patroni {

/// Probes the member that a LiveCluster asks for: its REST API, and its PostgreSQL port if the REST
/// API does not respond. Only one probe runs at a time.
class MemberProber {
public:
    /// `on_result` is called after each result. All arguments must outlive this object.
    MemberProber(transport::HttpClient& http, std::shared_ptr<const TlsSettings> tls,
                 topology::LiveCluster& cluster, RequestBudget& budget,
                 std::function<void()> on_result);
    ~MemberProber();
    MemberProber(const MemberProber&) = delete;
    MemberProber& operator=(const MemberProber&) = delete;

    struct Pace {
        /// Limits the load that many clusters cause together.
        std::chrono::milliseconds min_interval{0};
        /// All members are polled as well, so the search for a primary needs only a few probes.
        bool is_polled = false;
    };

    /// Starts or schedules the next probe and the timer of the cluster. Must be called after each
    /// change of the cluster or of the budget.
    void update(Pace pace);

    /// True if the other members may know more: the probed one has not responded, or has reported a
    /// change since `on_polled`. An overload explains why a response is late.
    bool needs_poll(Overload overload) const noexcept;
    void on_polled() noexcept { has_news_ = false; }

    /// Measures the round trip to the member.
    void measure(const TopologyMember& member);

    /// A hung server gets no connections: its kernel would accept them, so it would look reachable.
    void set_hung(const HostPort& postgres, bool is_hung);

private:
    using Time = topology::LiveCluster::Time;

    std::optional<Time> update_probe(Pace pace, Time now);
    Time next_probe_at(const topology::Probe& probe, Pace pace) const;
    std::optional<Time> retry_connections(std::chrono::milliseconds min_interval, Time now);
    void probe(const TopologyMember& member, topology::ProbeReason reason);
    void check_for_full_queue(const std::string& member);
    void note_result(const Result<MemberStatus>& response);
    void get_status(const TopologyMember& member, std::chrono::milliseconds connect_timeout,
                    std::function<void(const topology::Observation&)> done);
    void connect(const TopologyMember& member);

    transport::HttpClient& http_;
    std::shared_ptr<const TlsSettings> tls_;
    topology::LiveCluster& cluster_;
    RequestBudget& budget_;
    std::function<void()> on_result_;
    transport::LoopTimer timer_;
    std::optional<topology::Probe> probe_;
    int attempts_ = 0;   ///< Of `probe_`.
    double jitter_ = 0;  ///< Of the next probe.
    Time probed_at_{};
    std::chrono::milliseconds response_time_{0};
    std::string probed_member_;  ///< Its response is pending; empty: none.
    std::string lock_holder_;
    /// Of the last response of the member in `probe_`; nullptr while the DCS responds.
    std::shared_ptr<transport::SpentConnection> spent_;
    std::optional<topology::StopSign> failure_;  ///< Of the last probe.
    bool has_news_ = false;
    /// Of the last response: whether the leader lock is free, and the timeline.
    std::optional<std::pair<bool, std::optional<std::int64_t>>> reported_;
    std::map<std::string, Time> measured_at_;  ///< Start of the last measurement.
    std::map<std::string, std::unique_ptr<transport::RawConnection>> connections_;
    std::map<std::string, Time> connected_at_;  ///< Start of the last connection.
    UncheckedMembers unchecked_;
    std::set<HostPort> hung_;
    std::shared_ptr<char> alive_ = std::make_shared<char>();
};

}  // namespace patroni
