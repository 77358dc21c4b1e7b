#pragma once

#include "monitor/read_choice.hpp"

#include <patroni/types/topology.hpp>

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace patroni::monitor {

/// Decides when the connections of one read pool become stale. No I/O and no clock.
///
/// - If their data can be wrong, all connections to a server are stale immediately.
/// - They *leave* a member that no longer matches in steps, while another one can take them.
/// - When a member lacks its share, all connections are *renewed* once, in the same steps. Their
///   successors are even, because selections take turns. A pool does not report when it closes a
///   connection, so counting them would not work.
class ReadMoves {
public:
    using Time = std::chrono::steady_clock::time_point;
    using FindDestinations = std::function<Destinations(const Selector&)>;

    /// Connections of this generation and of earlier ones.
    struct Stale {
        HostPort endpoint;
        std::uint64_t generation = 0;
        std::string reason;
    };

    /// A renewal needs a generation for each connection.
    explicit ReadMoves(bool can_renew) : can_renew_(can_renew) {}

    void on_opened(const HostPort& endpoint, std::uint64_t generation, const Selector& selector,
                   Time now);
    /// These connections have become stale for another reason.
    void on_cleared(const HostPort& endpoint, std::uint64_t generation);

    /// Empty unless the connections must not be used again, even if no other member matches.
    std::string why_unusable(const HostPort& endpoint, const Topology& cluster) const;
    /// Call it about every second.
    std::vector<Stale> mark_stale(const Topology& cluster, const FindDestinations& find, Time now);

private:
    /// All numbers are generations.
    struct Server {
        std::map<Selector, std::uint64_t, SelectorOrder> last_by_selector;
        std::uint64_t last = 0;
        std::uint64_t last_stale = 0;
        std::uint64_t last_to_renew = 0;
        std::uint64_t last_to_leave = 0;
        std::string why_leaving;
        bool has_lost_share = false;  ///< Since the last review.
        bool can_spread = false;      ///< Another server can take some of its connections.

        std::uint64_t remaining() const;
    };

    void review(const HostPort& endpoint, Server& server, const Topology& cluster,
                const FindDestinations& find);
    void start_renewal(Time now);
    void step(std::vector<Stale>& stale);

    bool can_renew_;
    std::map<HostPort, Server> servers_;
    Time renewed_at_{};       ///< The start of the last renewal.
    bool is_uneven_ = false;  ///< A member has missed or lost its share since then.
    std::optional<Time> next_step_;
};

}  // namespace patroni::monitor
