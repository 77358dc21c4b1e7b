#pragma once

#include "requests/port_response.hpp"
#include "routing/pod_evidence.hpp"

#include <patroni/types/topology.hpp>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>

namespace patroni {

/// What the Monitor knows about the Patroni of a server. A hung PostgreSQL blocks the HA loop, so
/// that the member key expires.
enum class KeyState : std::uint8_t {
    renewed,    ///< The DCS has a running member, and will report when its key expires.
    pod_ready,  ///< Kubernetes will report a hang, but only if the pod has a readiness probe.
    unknown,    ///< Nothing would report a hang.
    missing,    ///< No member has this address.
};

/// `has_dcs`: the source of the Monitor is a DCS. `pods`: only in Kubernetes.
KeyState key_state_of(const Topology& cluster, const HostPort& postgres, bool has_dcs,
                      const std::optional<routing::PodEvidence>& pods = std::nullopt);

/// Decides when a server with read connections is probed, and whether it is hung.
/// docs/operations/load.md has the cost of the probes.
///
/// No I/O and no clock: the caller probes when `is_due` is true, and passes in the response.
class HangRules {
public:
    using Time = std::chrono::steady_clock::time_point;

    struct Facts {
        KeyState key = KeyState::unknown;
        Time used_at{};           ///< A pool has last opened or checked a connection.
        Time failed_at{};         ///< A pool has last reported an error.
        std::size_t servers = 1;  ///< Of the cluster, with read connections.
    };

    bool is_due(const Facts& facts, Time now) const;
    /// Returns the request to send. Nothing is due until `on_response`.
    PortRequest on_probe(Time now);
    void on_response(PortResponse response, KeyState key, Time now);

    bool is_hung() const noexcept { return state_ == State::hung; }

private:
    enum class State : std::uint8_t {
        untested,
        running,   ///< As far as the probes show.
        stopped,   ///< Its connections have ended, so they need no probes.
        doubtful,  ///< One probe got no response.
        hung,
    };

    std::optional<Time> next_probe(const Facts& facts) const;
    std::optional<Time> next_probe_of_running(const Facts& facts) const;
    std::optional<Time> next_probe_of_unused(const Facts& facts) const;
    void on_no_response();

    State state_ = State::untested;
    bool has_responded_ = false;
    PortRequest request_ = PortRequest::gss;
    bool logs_probes_ = false;  ///< With either request.
    bool is_probing_ = false;
    bool is_first_probe_ = true;  ///< The last one.
    Time started_at_{};           ///< Of the last probe.
    Time ended_at_{};
};

}  // namespace patroni
