#pragma once

#include "dcs/kubernetes/leader_clock.hpp"

#include <patroni/types/value.hpp>

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace patroni::dcs::kubernetes {

/// A read that shows whether a stream has missed changes, and its result.
struct Probe {
    enum class Extent {
        first_page,  ///< It has all objects of a cluster, and a sample of many clusters.
        one_lease,
        everything,
    };

    Extent extent = Extent::first_page;
    std::string lease_object = {};  ///< The id, for `one_lease`.
    LeaderClock::Time sent_at = {};

    std::uint64_t revision = 0;       ///< Of the API server.
    std::uint64_t newest_change = 0;  ///< The highest revision of an object.
    std::set<std::string> objects = {};
    bool has_all_objects = false;
};

/// What the stream of one listing has delivered, and whether probes confirm that it is up to date.
class SeenObjects {
public:
    using Time = LeaderClock::Time;

    /// A read of everything begins, or begins again.
    void on_read_started(Time now);
    void on_read_ended();
    /// The stream is opened again after a failure.
    void on_resumed();
    void add(const Value& object, const std::optional<Lease>& lease, Time now);
    void remove(const Value& object, const std::optional<Lease>& lease);

    Probe plan_probe(Time now) const;
    /// The stream has delivered the changes up to `cursor`. These return true if it has thereby
    /// reached the state that a probe has read.
    bool on_probed(Probe probe, std::uint64_t cursor, Time now);
    bool on_delivered(std::uint64_t cursor, Time now);

    /// True if a probe has read changes that the stream has not delivered yet.
    bool is_behind() const noexcept { return awaited_.has_value(); }
    bool needs_probe(Time now) const;
    /// Why the stream must be replaced; nullopt if there is no reason.
    std::optional<Error> failure(Time now) const;
    /// The keys of dead leaders; see LeaderClock.
    std::vector<std::string> expire(Time now);
    LeaderClock& leases() noexcept { return leases_; }

private:
    bool lacks_changes(const Probe& probe, std::uint64_t cursor) const;

    LeaderClock leases_;
    std::set<std::string> objects_;
    LeaderClock::Arrival arrival_ = LeaderClock::Arrival::late;
    Time read_at_ = {};
    std::optional<Probe> awaited_;  ///< Until the stream has caught up with it.
    Time progress_at_ = {};         ///< When that wait began, or the stream last delivered data.
};

}  // namespace patroni::dcs::kubernetes
