#pragma once

#include "codec/roster_types.hpp"
#include "observe/grouping.hpp"

#include <patroni/status.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace patroni::topology {

struct OverviewAnswer {
    std::size_t member = 0;  ///< Index into Census::members.
    Result<ClusterOverview> overview;
    std::optional<Error> config_error = {};  ///< Of `GET /config`.
    bool has_unknown_recent_leader = false;  ///< By `GET /history`.
    bool names_previous_leader = false;      ///< Also by `GET /history`.
};

struct ReportOptions {
    bool has_other_clusters = false;     ///< See `group_members`.
    std::string system_identifier = {};  ///< Only the clusters with it; empty: all.
};

/// Makes the report of `Client::status`, without I/O or a clock. `observations` has one element for
/// each member of `discovery`.
StatusReport assemble_report(const Census& discovery, const std::vector<Observation>& observations,
                             const std::vector<OverviewAnswer>& overviews,
                             const ReportOptions& options = {});

}  // namespace patroni::topology
