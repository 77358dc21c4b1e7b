#pragma once

#include "patronictl/dcs_view.hpp"

#include <patroni/types/value.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patronictl {

/// One member in `list` and `topology`, before formatting.
struct MemberRow {
    /// Indented in a topology.
    std::string name;
    patroni::Value::Object fields;  ///< By column: "host", "receive_lag".

    const patroni::Value* find(std::string_view field) const;
};

/// The members of one group, sorted by name. The fields come from the member key; the role and the
/// lag also depend on the other keys.
std::vector<MemberRow> member_rows(const DcsCluster& cluster);

/// The rows as a tree: the leader, then its replicas, each followed by the replicas that stream
/// from it. Members that replicate from each other in a circle are omitted, as in patronictl.
std::vector<MemberRow> sorted_by_topology(std::vector<MemberRow> rows);

}  // namespace patronictl
