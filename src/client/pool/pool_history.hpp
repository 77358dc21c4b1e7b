#pragma once

#include "entry_points/record_reader.hpp"
#include "pool/pool_call.hpp"
#include "pool/pool_queue.hpp"

#include <patroni/history.hpp>
#include <patroni/runtime.hpp>
#include <patroni/seeds.hpp>
#include <patroni/tls_settings.hpp>
#include <patroni/topology.hpp>

#include <chrono>
#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>

namespace patroni {

/// Reads Patroni's history of timelines once for each timeline, on the thread of a call.
/// PostgreSQL shows its own history only to superusers. Thread-safe.
class PoolHistory {
public:
    /// The arguments must outlive this object.
    PoolHistory(const Seeds& seeds, const TlsSettings& member_tls)
        : seeds_(seeds), member_tls_(member_tls) {}

    /// Returns the history that leads to `timeline`. nullptr: a later try may succeed, and
    /// `call.last_error` has the reason. Throws Failure (conflict) if Patroni has no history.
    std::shared_ptr<const History> find(PoolCall& call, const Topology& cluster,
                                        std::int64_t timeline);
    /// Like `find`, but never reads.
    std::shared_ptr<const History> known(std::int64_t timeline);

private:
    /// It is kept between tries, so that they need no further login to the DCS and no further
    /// `GET /cluster`.
    struct Source {
        Source(const Seeds& seeds, const TlsSettings& member_tls)
            : records(runtime, seeds, {.member_tls = member_tls}) {}

        Runtime runtime;
        RecordReader records;
    };

    Result<History> read(PoolCall& call, const Topology& cluster);

    const Seeds& seeds_;
    const TlsSettings& member_tls_;
    std::mutex mutex_;
    std::shared_ptr<const History> known_;

    PoolQueue reader_{1};  ///< Only the call with its turn uses the members below.
    std::optional<Source> source_;
    std::int64_t wanted_timeline_ = 0;
    std::chrono::milliseconds delay_{0};
    std::chrono::steady_clock::time_point next_read_;
    Error last_error_;
};

}  // namespace patroni
