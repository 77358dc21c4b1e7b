#pragma once

#include <patroni/types/version.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace patroni::simulation {

// The simulated versions of Patroni. Differences are marked in the code: `cluster.since(3, 2)` is
// true for Patroni 3.2.0 and later.

/// True if the version has a change that was released in three lines: in these patches of 3.3, 4.0
/// and 4.1. All later versions have it.
bool is_patched(const Version& version, int patch_of_3_3, int patch_of_4_0, int patch_of_4_1);

/// "0.90" to "4.1".
std::vector<std::string> simulated_lines();

/// Returns the version that the members report: "2.1" selects the last one of its line. Throws
/// std::invalid_argument for a line that is not simulated.
std::string simulated_version(std::string_view asked);

/// True if the responses of exactly this version were compared with recordings.
bool is_verified(std::string_view version);

}  // namespace patroni::simulation
