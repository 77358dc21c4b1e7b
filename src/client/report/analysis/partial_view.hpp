#pragma once

#include "observe/observed_source.hpp"

#include <patroni/status.hpp>

#include <string>
#include <vector>

namespace patroni::report {

/// For a cluster without a running leader. Returns why a member that is not among its rows may be
/// the primary, or an empty text if the view is whole. `unlisted` are its
/// `ObservedCluster::unlisted_members`. The reasons for the rules are in
/// docs/contributors/decisions/0004-unknown-or-no-leader.md.
std::string why_view_is_partial(const ClusterStatus& cluster,
                                const std::vector<std::string>& unlisted,
                                const observe::ObservedSource& source, const observe::Group& group);

}  // namespace patroni::report
