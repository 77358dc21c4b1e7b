#pragma once

#include "codec/store_alarm.hpp"

#include <patroni/types/fleet.hpp>

namespace patroni::report {

/// Summarizes a cluster from published values only, for `Store::fleet`.
FleetCluster summarize(const Cluster& cluster, std::string scope);

/// Adds `store_unwritable` to the fleet and to each cluster. `alarm` is not `none`.
void add_alarm(StoreAlarm alarm, Fleet& fleet);

/// The worst clusters first, then by name.
void sort_fleet(std::vector<FleetCluster>& clusters);

}  // namespace patroni::report
