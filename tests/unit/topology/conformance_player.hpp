#pragma once

#include "topology/live_cluster.hpp"

#include <patroni/value.hpp>

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace patroni::testing {

/// Plays one file of conformance/ against a LiveCluster: with a DCS, members that respond, and a
/// clock. conformance/README.md describes the format.
class ConformancePlayer {
public:
    /// Returns a line for each failed expectation.
    std::vector<std::string> play(const Value& file);

    /// Called after each phase with its events and the current cluster.
    using OnPhase = std::function<void(const std::vector<TopologyEvent>&, const Topology&)>;
    OnPhase on_phase = {};

private:
    using Time = topology::LiveCluster::Time;
    using Phase = Value;

    WallTime wall_time() const;
    void play_phase(const Phase& phase);
    void check_words(const Phase& phase);
    void change_world(const Phase& phase);
    void write_keys(const Phase& phase);
    void write(const std::string& key, const Value& value, std::uint64_t revision);
    void send_cluster();
    void send_status();
    void respond(const std::string& member);
    void advance(Time until);
    std::optional<Time> next_probe();
    void collect_events();

    void expect(const Value& expected);
    void compare(const std::string& what, const std::string& expected, const std::string& found);
    void expect_cut(const Value& expected);
    void expect_events(const Value& expected);
    void expect_selections(const Value& expected);

    struct StoredValue {
        std::string text;
        std::uint64_t revision = 0;
    };

    topology::LiveCluster cluster_{"demo", std::nullopt};
    Time now_{std::chrono::hours(1)};
    Time start_ = now_;
    bool has_store_ = true;  ///< False: the seeds name members.
    bool store_responds_ = true;
    std::uint64_t revision_ = 0;
    std::map<std::string, StoredValue> keys_;
    std::set<std::string> removed_;           ///< Members that get no key by a response.
    std::map<std::string, Value> responses_;  ///< Of each member to a probe.
    Value overview_;                          ///< The leader in `GET /cluster`.
    Value config_;                            ///< The response to `GET /config`.
    std::optional<topology::Probe> probe_;
    int attempts_ = 0;
    Time probed_at_{};
    Time polled_at_{};
    std::vector<TopologyEvent> events_;  ///< Since the last phase that expected events.
    std::size_t earlier_events_ = 0;     ///< How many of them are older than this phase.
    std::map<std::string, std::uint64_t> generations_;  ///< At the end of the last phase.
    std::string phase_;
    std::vector<std::string> failures_;
};

}  // namespace patroni::testing
