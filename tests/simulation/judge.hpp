#pragma once

#include "simulation/violations.hpp"
#include "simulation/writer.hpp"

#include <deque>
#include <map>
#include <set>
#include <string>

namespace patroni::many_clients {

/// Checks invariants 1 to 4 of README.md against the true state of the servers.
class Judge {
public:
    Judge(testing::VirtualWorld& world, const Scenario& scenario, const Servers& servers,
          const std::deque<Writer>& writers, Timeline timeline, Violations& violations)
        : world_(world),
          scenario_(scenario),
          servers_(servers),
          writers_(writers),
          timeline_(timeline),
          violations_(violations) {}

    void on_incident(const Incident& incident, bool is_active);
    void on_servers_changed();
    void on_crowded_out(const MemberState& member, PeerRequest request);
    void on_started_writing(const Writer& writer) { check_sessions(writer); }
    void on_stopped_writing(const Writer& writer, const std::string& reason);

    /// Call it repeatedly after the incidents. Returns true when invariant 4 is fulfilled.
    bool has_recovered();
    void on_recovery_timeout();

private:
    bool is_deposed(const MemberState& member) const;
    Duration time_to_close(const Writer& writer) const;
    void check_sessions(const Writer& writer);
    bool is_load_supported() const;
    std::string what_is_missing(const Writer& writer) const;

    testing::VirtualWorld& world_;
    const Scenario& scenario_;
    const Servers& servers_;
    const std::deque<Writer>& writers_;
    Timeline timeline_;
    Violations& violations_;
    /// For each deposed primary and each client: when the sessions must be closed.
    std::map<std::string, std::map<int, Duration>> close_by_;
    bool is_dcs_down_ = false;
    bool had_other_fault_ = false;
    std::set<int> recovered_;
};

}  // namespace patroni::many_clients
