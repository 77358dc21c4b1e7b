#pragma once

#include "codec/roster_types.hpp"
#include "observe/observed_source.hpp"

#include <patroni/status.hpp>

#include <string>
#include <vector>

namespace patroni::report {

struct ReportOptions {
    bool has_other_clusters = false;     ///< See `group_members`.
    std::string system_identifier = {};  ///< Only the clusters with it; empty: all.
};

/// Makes the report of `Client::status`, without I/O or a clock. `observations` has one element for
/// each member of `discovery`.
StatusReport assemble_report(const Census& discovery,
                             const std::vector<observe::Observation>& observations,
                             const std::vector<observe::OverviewAnswer>& overviews,
                             const ReportOptions& options = {});

}  // namespace patroni::report
