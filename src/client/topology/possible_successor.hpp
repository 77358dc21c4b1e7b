#pragma once

#include <patroni/status.hpp>
#include <patroni/value.hpp>

#include <string_view>

namespace patroni::topology {

enum class Successor {
    none,
    unknown,  ///< No eligible member has responded, but another one may be running.
    possible,
};

/// Whether Patroni may promote another member when the lock of `leader` expires. `config` is the
/// dynamic configuration, or null.
///
/// `MemberHealth::can_take_over` is the state of this moment. This function excludes only members
/// that stay ineligible: lag, a restart or an old timeline can end before the lock does.
Successor find_successor(const ClusterStatus& cluster, std::string_view leader,
                         const Value& config);

}  // namespace patroni::topology
