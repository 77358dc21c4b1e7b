#pragma once

#include "patctl/options/options.hpp"

#include <patroni/status.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace patctl::render {

struct StatusStyle {
    Format format = Format::pretty;
    bool details = false;  ///< -v: more columns, and a table for each cluster.
    /// The options that select the source, and the requested cluster, for the hints.
    std::string source;
    std::optional<std::string> scope;
    std::string sql_option = {};  ///< Without it, `doctor` would lack the evidence of this status.
};

/// The output of `patctl status`.
std::string status_text(const patroni::StatusReport& report, const StatusStyle& style);

/// Returns the pretty text with coloured verdicts, escaped otherwise.
std::string with_colors(std::string_view text);

}  // namespace patctl::render
