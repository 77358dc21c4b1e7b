#pragma once

#include "pool/pool_call.hpp"
#include "pool/pool_history.hpp"
#include "pool/pool_supply.hpp"

#include <patroni/monitor.hpp>

#include <atomic>
#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

namespace patroni {

/// Finds a connection that sees the transaction of `PoolCallOptions::after`. Thread-safe.
///
/// A replica shows an ordinary user how far it has replayed, but not on which timeline. So the
/// evidence has three parts:
/// 1. The transaction is part of the primary's timeline. The primary reports that timeline, and
///    Patroni's history has the earlier ones.
/// 2. Patroni reports that the replica follows this timeline.
/// 3. The replica has replayed the position, and the Monitor has seen no other primary until then.
class PoolReads {
public:
    /// The arguments must outlive this object.
    PoolReads(Monitor::Impl& monitor, const Selector& selector, PoolSupply& supply,
              PoolHistory& history);

    /// Like `PoolSupply::find`. Also throws DiscardedWrite, and Failure (conflict or config).
    /// It gives up `turn` while it waits for the cluster, so that other reads can use the replicas.
    PoolEntry* find(PoolCall& call, PoolQueue::Turn& turn);

private:
    /// The primary, as the Monitor sees it. A promotion changes at least one field.
    struct Term {
        std::string member;
        std::optional<HostPort> postgres;
        std::uint64_t generation = 0;
        std::optional<std::int64_t> published_timeline;

        friend bool operator==(const Term&, const Term&) = default;
    };
    struct Primary {
        Term term;
        std::int64_t timeline = 0;  ///< From PostgreSQL, because the published one can be late.
    };

    std::shared_ptr<const Topology> cluster() const;
    std::optional<Term> current_term() const;
    bool identify_cluster(PoolCall& call, PoolQueue::Turn& turn);
    void require_same_cluster(const PoolCall& call, PoolEntry& entry);
    void regain(PoolCall& call, PoolQueue::Turn& turn);
    PoolEntry* find_with_turn(PoolCall& call, PoolQueue::Turn& turn);
    PoolEntry* find_in_standby_cluster(PoolCall& call, PoolQueue::Turn& turn);
    std::optional<Primary> identify_primary(PoolCall& call, PoolQueue::Turn& turn);
    bool is_kept(PoolCall& call, std::int64_t timeline);
    PoolEntry* find_standby(PoolCall& call, PoolQueue::Turn& turn, const Selector& selector,
                            std::int64_t timeline);
    PoolEntry* find_primary(PoolCall& call, PoolQueue::Turn& turn);
    bool may_read_from(const Primary& primary) const;
    std::optional<std::string> query(PoolCall& call, PoolEntry& entry, const char* statement);

    Monitor::Impl& monitor_;
    const Selector& selector_;
    PoolSupply& supply_;
    PoolHistory& history_;
    const Selector primary_selector_;
    std::atomic<std::uint64_t> system_identifier_ = 0;  ///< Of the last connection.
    std::mutex mutex_;
    std::optional<Primary> primary_;
};

}  // namespace patroni
