#pragma once

#include "patctl/terminal.hpp"
#include "patronictl/session.hpp"

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace patronictl {

/// Runs patronictl's commands as `patctl list`, `patctl history` and so on. They accept the same
/// sources as patctl's own commands, including a single member.
struct PatctlSource {
    std::vector<std::string> words;             ///< The command line without the source options.
    patroni::client_config::Settings settings;  ///< Has the DCS, or the Error why there is none.
    Session::ClusterReader members;             ///< Set if the source is members instead of a DCS.
    std::optional<std::chrono::milliseconds> limit;  ///< From --timeout.
};

/// Parses the source options and finds the source. Members are queried only if there is no DCS.
PatctlSource take_source(const std::vector<std::string>& arguments, patctl::Terminal& terminal);

}  // namespace patronictl
