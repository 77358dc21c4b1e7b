#pragma once

#include "simulation/scenario.hpp"

#include <optional>
#include <ostream>
#include <string>
#include <vector>

namespace patroni::many_clients {

struct Verdict {
    std::vector<std::string> violations;
    /// One for each client that has selected a primary.
    std::vector<Duration> first_selects;
    std::vector<Duration> interruptions;
};

struct Printing {
    std::ostream* timeline = nullptr;
    std::optional<int> traced_client;  ///< The timeline also gets its requests.
};

Verdict play(const Scenario& scenario, const Printing& printing);

}  // namespace patroni::many_clients
