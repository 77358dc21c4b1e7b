#include "monitor/read_moves.hpp"

#include "base/random_engine.hpp"
#include "base/text.hpp"
#include "monitor/read_servers.hpp"
#include "observe/member_kind.hpp"
#include "routing/freshness.hpp"
#include "routing/selection.hpp"

#include <algorithm>

namespace patroni::monitor {
namespace {

/// By then, each earlier selection has its generation, and a short disturbance is over.
constexpr std::chrono::milliseconds k_settle_time{1000};
/// All clients see a change at the same time, so each delays its first step by a part of this.
constexpr std::chrono::milliseconds k_leave_spread{5000};
constexpr std::chrono::milliseconds k_renewal_spread{15'000};
constexpr std::chrono::milliseconds k_step_interval{1500};
/// More generations than this mostly belong to connections that were closed long ago.
constexpr std::uint64_t k_largest_pool = 64;
/// For each server. Limits the memory if a client of `patctl follow` keeps making new selectors.
constexpr std::size_t k_max_selectors = 1000;

std::uint64_t step_size(std::uint64_t remaining) {
    if (remaining > k_largest_pool) {
        return remaining - k_largest_pool;
    }
    return std::max<std::uint64_t>(remaining / 4, 1);
}

/// Which mismatches are urgent. An unknown lag is not, because reads continue without a primary.
bool has_wrong_data(const Topology& cluster, const TopologyMember& member,
                    const Selector& selector) {
    if (member.progress == ReplicaProgress::diverged) {
        return true;
    }
    if (member.role == Role::primary) {
        return cluster.writable && !member.writable && !member.holds_lock;
    }
    if (selector.target == Selector::Target::sync && member.role == Role::replica) {
        return cluster.writable.has_value();
    }
    if (selector.max_lag_seconds && routing::is_outdated(member, selector)) {
        return true;
    }
    return observe::is_standby(member.role) && selector.max_lag_bytes &&
           member.lag > selector.max_lag_bytes;
}

/// Empty if the member matches.
std::string mismatch_text(const Topology& cluster, const TopologyMember& member,
                          const Selector& selector) {
    const std::string reason = routing::mismatch_reason(cluster, member, selector);
    return reason.empty() ? "" : shown_word(member.name) + " " + reason;
}

}  // namespace

void ReadMoves::on_opened(const HostPort& endpoint, std::uint64_t generation,
                          const Selector& selector, Time now) {
    if (servers_.empty()) {
        renewed_at_ = now - k_settle_time;
        is_uneven_ = false;
    }
    const auto [entry, is_new] = servers_.try_emplace(endpoint);
    Server& server = entry->second;
    if (is_new) {
        server.last_stale = generation - 1;
    }
    server.last = server.last_by_selector[selector] = generation;
}

void ReadMoves::on_cleared(const HostPort& endpoint, std::uint64_t generation) {
    const auto found = servers_.find(endpoint);
    if (found == servers_.end() || generation <= found->second.last_stale) {
        return;
    }
    Server& server = found->second;
    server.last_stale = generation;
    server.has_lost_share = server.has_lost_share || generation > server.last_to_renew;
}

std::string ReadMoves::why_unusable(const HostPort& endpoint, const Topology& cluster) const {
    const auto found = servers_.find(endpoint);
    if (found == servers_.end() || found->second.last <= found->second.last_stale) {
        return {};
    }
    const Server& server = found->second;
    const TopologyMember* member = listed_member(cluster, endpoint);
    if (member == nullptr) {
        return "the member has left the cluster";
    }
    if (server.last_by_selector.size() > k_max_selectors) {
        return "the connections have too many different selectors";
    }
    for (const auto& [selector, last] : server.last_by_selector) {
        if (last > server.last_stale && has_wrong_data(cluster, *member, selector)) {
            return mismatch_text(cluster, *member, selector);
        }
    }
    return {};
}

std::vector<ReadMoves::Stale> ReadMoves::mark_stale(const Topology& cluster,
                                                    const FindDestinations& find, Time now) {
    std::vector<Stale> stale;
    const bool was_uneven = is_uneven_;
    bool can_spread = false;
    bool is_moving = false;
    for (auto& [endpoint, server] : servers_) {
        if (std::string reason = why_unusable(endpoint, cluster); !reason.empty()) {
            stale.push_back({endpoint, server.last, std::move(reason)});
            on_cleared(endpoint, server.last);
        }
        review(endpoint, server, cluster, find);
        can_spread = can_spread || server.can_spread;
        is_moving = is_moving || server.remaining() > 0;
    }
    std::erase_if(servers_,
                  [](const auto& entry) { return entry.second.last_by_selector.empty(); });
    if (is_uneven_ && !was_uneven && !is_moving) {
        next_step_.reset();  // The renewal needs its own delay, not that of a move that has ended.
    }
    const bool is_renewal_due = is_uneven_ && can_spread;
    if (!is_renewal_due && !is_moving) {
        next_step_.reset();
    } else if (!next_step_) {
        const auto spread = is_renewal_due ? k_renewal_spread : k_leave_spread;
        next_step_ = now + k_settle_time + random_part_of(spread);
    } else if (*next_step_ <= now) {
        if (is_renewal_due) {
            start_renewal(now);
        }
        step(stale);
        next_step_ = now + with_jitter(k_step_interval);
    }
    return stale;
}

void ReadMoves::review(const HostPort& endpoint, Server& server, const Topology& cluster,
                       const FindDestinations& find) {
    server.last_to_leave = 0;
    server.can_spread = false;
    for (const auto& [selector, last] : server.last_by_selector) {
        const Destinations found = find(selector);
        const bool is_destination = found.servers.contains(endpoint);
        const bool has_other = found.servers.size() > (is_destination ? 1U : 0U);
        // One slow response makes the other member seem far, which must not end a renewal.
        if (!has_other && (!is_destination || found.matching.size() < 2)) {
            continue;
        }
        if (has_other &&
            (found.widened_at > renewed_at_ || (is_destination && server.has_lost_share))) {
            is_uneven_ = true;
        }
        if (last <= server.last_stale) {
            continue;
        }
        // Beside a full server, a connection that is closed may not be replaced.
        server.can_spread = server.can_spread || (can_renew_ && !found.has_full_server);
        if (!is_destination && !found.matching.contains(endpoint)) {
            server.last_to_leave = std::max(server.last_to_leave, last);
            server.why_leaving =
                mismatch_text(cluster, *listed_member(cluster, endpoint), selector);
        }
    }
    if (!server.can_spread) {
        is_uneven_ = is_uneven_ || server.last_to_renew > server.last_stale;  // It is unfinished.
        server.last_to_renew = 0;
    }
    server.has_lost_share = false;
    std::erase_if(server.last_by_selector,
                  [&](const auto& entry) { return entry.second <= server.last_stale; });
}

void ReadMoves::start_renewal(Time now) {
    is_uneven_ = false;
    renewed_at_ = now;
    for (auto& [endpoint, server] : servers_) {
        server.last_to_renew = server.can_spread ? server.last : 0;
    }
}

void ReadMoves::step(std::vector<Stale>& stale) {
    for (const auto& [endpoint, server] : servers_) {
        if (server.remaining() == 0) {
            continue;
        }
        const bool has_reason = server.last_to_leave > 0 && !server.why_leaving.empty();
        const std::uint64_t generation = server.last_stale + step_size(server.remaining());
        stale.push_back({endpoint, generation,
                         has_reason ? server.why_leaving : "reads are moving to other members"});
        on_cleared(endpoint, generation);
    }
}

std::uint64_t ReadMoves::Server::remaining() const {
    return std::max({last_to_leave, last_to_renew, last_stale}) - last_stale;
}

}  // namespace patroni::monitor
