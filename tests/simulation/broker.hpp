#pragma once

#include "simulation/play.hpp"

namespace patroni::many_clients {

/// Plays a scenario with `broker_steps`: one Monitor serves the pools of clusters that come and go.
Verdict play_broker(const Scenario& scenario, const Printing& printing);

}  // namespace patroni::many_clients
