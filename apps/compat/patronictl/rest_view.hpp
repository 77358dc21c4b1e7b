#pragma once

#include "patronictl/dcs_view.hpp"

#include <patroni/member.hpp>

#include <string>

namespace patronictl {

/// Returns "demo" for "/service/demo/".
std::string scope_of(const std::string& path);

/// Like `view_of`, for a cluster that was read from the REST API. With
/// `needs_config`, it throws Fail if no member has returned the dynamic configuration.
DcsCluster view_of_members(const patroni::Cluster& seen, const std::string& path,
                           const patroni::MemberOptions& options, bool needs_config);

}  // namespace patronictl
