#pragma once

#include "monitor/cluster_watcher.hpp"
#include "unit/monitor/scripted_cluster.hpp"

#include <patroni/types/value.hpp>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace patroni::testing {

/// Plays one file of conformance/ against the watcher of a Monitor, with its scheduler and its
/// transport, in virtual time. conformance/README.md describes the format.
class ConformancePlayer {
public:
    explicit ConformancePlayer(std::uint32_t seed);
    ~ConformancePlayer();
    ConformancePlayer(const ConformancePlayer&) = delete;
    ConformancePlayer& operator=(const ConformancePlayer&) = delete;

    /// Returns a line for each failed expectation.
    std::vector<std::string> play(const Value& file);

    /// Called after each phase with its events and the current cluster.
    using OnPhase = std::function<void(const std::vector<TopologyEvent>&, const Topology&)>;
    OnPhase on_phase = {};

private:
    using Phase = Value;

    void start_client(const Value& file, const Phase& first);
    void play_phase(const Phase& phase);
    void check_words(const Phase& phase);
    void change_world(const Phase& phase);
    void deliver_answers(const Phase& phase);
    void deliver(const Origin& server, requests::Query query, const requests::Answer& answer);
    void collect_events();

    void expect(const Value& expected);
    void compare(const std::string& what, const std::string& expected, const std::string& found);
    void expect_cut(const Value& expected);
    void expect_events(const Value& expected);
    void expect_selections(const Value& expected);

    VirtualWorld world_;
    VirtualClient& client_ = world_.add_client();
    ScriptedMembers members_{world_};
    transport::HttpClient http_;
    ScriptedDcs dcs_;
    bool has_store_ = true;  ///< False: the seeds name members.
    std::shared_ptr<ClusterWatcher> watcher_;

    std::shared_ptr<const Topology> topology_;
    std::vector<TopologyEvent> new_events_;
    std::vector<TopologyEvent> events_;  ///< Since the last phase that expected events.
    std::size_t earlier_events_ = 0;     ///< How many of them are older than this phase.
    std::map<std::string, std::uint64_t> generations_;  ///< At the end of the last phase.
    std::string phase_;
    std::vector<std::string> failures_;
};

}  // namespace patroni::testing
