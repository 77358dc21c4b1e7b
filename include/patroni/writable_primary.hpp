#pragma once

#include <patroni/status.hpp>
#include <patroni/types/timestamp.hpp>
#include <patroni/types/url.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace [[gnu::visibility("default")]] patroni {

/// The result of `Client::writable_primary`. Replaced by `Selection` of a Monitor.
/// @ingroup deprecated_parts
struct WritablePrimary {
    std::string scope;   ///< Empty if unknown.
    std::string member;  ///< Its name, or `host:port` of its REST API if the name is unknown.
    std::optional<Origin> api;
    std::optional<HostPort> postgres;  ///< nullopt if unknown.
    std::optional<std::int64_t> timeline;
    /// The source that reports it as the holder of the leader lock. none: no source knows a holder,
    /// and there is no other primary.
    FactSource lock_source = FactSource::none;
    /// Other members that also ran as a primary. Do not write to them.
    std::vector<std::string> other_primaries;
    WallTime observed_at{};  ///< When the member reported its role.
};

}  // namespace patroni
