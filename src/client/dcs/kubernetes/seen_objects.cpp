#include "dcs/kubernetes/seen_objects.hpp"

#include <algorithm>
#include <utility>

namespace patroni::dcs::kubernetes {
namespace {

/// The response to a probe can overtake the event of a change.
constexpr std::chrono::seconds k_delivery_limit{2};

}  // namespace

void SeenObjects::on_read_started(Time now) {
    on_resumed();
    objects_.clear();
    read_at_ = now;
}

void SeenObjects::on_read_ended() {
    leases_.confirm(read_at_);
}

void SeenObjects::on_resumed() {
    arrival_ = LeaderClock::Arrival::late;
    awaited_.reset();
    leases_.drop_confirmations();
}

void SeenObjects::add(const Value& object, const std::optional<Lease>& lease, Time now) {
    const std::string& id = *objects_.insert(id_of(object)).first;
    if (lease) {
        leases_.on_lease(*lease, id, arrival_, now);
    }
}

void SeenObjects::remove(const Value& object, const std::optional<Lease>& lease) {
    objects_.erase(id_of(object));
    if (lease) {
        leases_.forget(lease->key);
    }
}

Probe SeenObjects::plan_probe(Time now) const {
    const std::vector<std::string> ending = leases_.ending(now);
    if (ending.empty()) {
        return {.extent = Probe::Extent::first_page, .sent_at = now};
    }
    if (ending.size() == 1) {
        return {.extent = Probe::Extent::one_lease, .lease_object = ending.front(), .sent_at = now};
    }
    return {.extent = Probe::Extent::everything, .sent_at = now};
}

/// A further probe does not extend the wait for an earlier one.
bool SeenObjects::on_probed(Probe probe, std::uint64_t cursor, Time now) {
    if (awaited_) {
        return false;
    }
    awaited_ = std::move(probe);
    return on_delivered(cursor, now);
}

bool SeenObjects::on_delivered(std::uint64_t cursor, Time now) {
    if (!awaited_) {
        return false;
    }
    if (lacks_changes(*awaited_, cursor)) {
        progress_at_ = now;
        arrival_ = LeaderClock::Arrival::late;
        return false;
    }
    if (awaited_->has_all_objects) {
        leases_.confirm(awaited_->sent_at);
    } else if (awaited_->extent == Probe::Extent::one_lease) {
        leases_.confirm(awaited_->sent_at, awaited_->lease_object);
    }
    awaited_.reset();
    arrival_ = LeaderClock::Arrival::on_time;
    return true;
}

/// A deletion leaves no revision in a list. It shows only as an object that is missing.
bool SeenObjects::lacks_changes(const Probe& probe, std::uint64_t cursor) const {
    if (cursor >= probe.revision) {
        return false;
    }
    if (cursor < probe.newest_change) {
        return true;
    }
    if (probe.extent == Probe::Extent::one_lease) {
        return objects_.contains(probe.lease_object) && !probe.objects.contains(probe.lease_object);
    }
    return probe.has_all_objects && !std::ranges::includes(probe.objects, objects_);
}

bool SeenObjects::needs_probe(Time now) const {
    return !is_behind() && leases_.needs_read(now);
}

std::optional<Error> SeenObjects::failure(Time now) const {
    if (is_behind() && now - progress_at_ >= k_delivery_limit) {
        return Error{.kind = ErrorKind::timeout,
                     .message = "the watch has missed changes, and is opened again"};
    }
    if (leases_.is_in_doubt(now)) {
        return Error{.kind = ErrorKind::timeout,
                     .message =
                         "the API server has not shown in time whether a leader lock was "
                         "renewed, so the watch is opened again"};
    }
    return std::nullopt;
}

std::vector<std::string> SeenObjects::expire(Time now) {
    return is_behind() ? std::vector<std::string>() : leases_.expire(now);
}

}  // namespace patroni::dcs::kubernetes
