#pragma once

#include "patctl/options.hpp"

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
    /// Another option that may reach members which do not respond; can be empty.
    std::string detour = {};
};

/// The output of `patctl status`.
std::string status_text(const patroni::StatusReport& report, const StatusStyle& style);

/// Returns the pretty text with coloured verdicts, escaped otherwise.
std::string with_colors(std::string_view text);

/// Returns "restart pending: max_connections 100 -> 200".
std::string pending_restart_text(const patroni::MemberHealth& member);

/// Returns the first line: verdict, cluster, primary and number of healthy replicas.
std::string headline(const patroni::ClusterStatus& cluster);

/// True if the address that the primary publishes can be that of another member.
bool is_primary_misaddressed(const patroni::ClusterStatus& cluster);

}  // namespace patctl::render
