#pragma once

#include "dcs_checks/quorum_rules.hpp"

#include <vector>

namespace patroni {

/// Lists the voting nodes with their health, as `forecast_quorum` does. Empty if that fails.
std::vector<EtcdNode> read_etcd_nodes(const Seeds& seeds, const DiagnosisOptions& options);

}  // namespace patroni
