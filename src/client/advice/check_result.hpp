#pragma once

#include <patroni/status.hpp>

namespace patroni::advice {

/// What a status means for monitoring. A later value is worse.
enum class CheckResult {
    ok,
    degraded,
    unknown,
    critical,  ///< No server accepts writes, or two may do so.
};

CheckResult check_result(Verdict verdict);
CheckResult check_result(const ClusterStatus& cluster);
/// For a problem of the source.
CheckResult check_result(const Problem& problem);
/// The worst result of its clusters and problems; `unknown` without a cluster.
CheckResult check_result(const StatusReport& report);

}  // namespace patroni::advice
