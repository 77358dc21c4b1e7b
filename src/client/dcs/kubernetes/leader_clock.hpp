#pragma once

#include "dcs/kubernetes/object_keys.hpp"

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace patroni::dcs::kubernetes {

/// Detects dead leaders. Kubernetes does not remove their names; members take over when the lease
/// has not changed for its `ttl`.
///
/// A watch that is broken shows no renewal either. So a lease expires only after a read has
/// confirmed, shortly before its end or later, that the watch has missed nothing.
class LeaderClock {
public:
    using Time = std::chrono::steady_clock::time_point;

    /// Whether the watch has delivered a lease when it was written, or is catching up.
    enum class Arrival { on_time, late };

    /// `object` is the one that contains the lease.
    void on_lease(const Lease& lease, std::string object, Arrival arrival, Time now);
    void forget(const std::string& key) { leaders_.erase(key); }
    /// The watch has delivered all renewals that were made before `read_at`. Without an `object`,
    /// that applies to all leases.
    void confirm(Time read_at, const std::optional<std::string>& object = std::nullopt);
    /// The watch was interrupted, so a lease that has not expired yet needs a new read.
    void drop_confirmations();

    /// The objects of the leases that end soon, and are unconfirmed.
    std::vector<std::string> ending(Time now) const;
    /// True if it is time to read one of them.
    bool needs_read(Time now) const;
    /// True if a lease has ended, and is still unconfirmed.
    bool is_in_doubt(Time now) const;
    /// The keys of dead leaders. Each is returned once after its on_lease().
    std::vector<std::string> expire(Time now);
    /// The first time after `now` at which a lease needs a read or ends, unless it is renewed.
    Time next_due(Time now) const;

private:
    struct Leader {
        Lease lease = {};
        std::string object = {};
        Time renewed_at = {};
        Time confirmed_at = Time::min();
        bool is_reported = false;

        Time end() const { return renewed_at + lease.ttl; }
        bool is_confirmed() const;
    };

    bool has_unconfirmed(Time ending_by) const;

    std::map<std::string, Leader> leaders_;
};

}  // namespace patroni::dcs::kubernetes
