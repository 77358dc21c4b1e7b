// Decodes the reports of members in all versions of Patroni.
#pragma once

#include <patroni/types/cluster.hpp>
#include <patroni/types/member_status.hpp>
#include <patroni/types/result.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace patroni::codec {

/// Decodes `GET /patroni` and responses of health checks, of Patroni 0.90 to 5.0. Fields of a wrong
/// type are ignored. Error `decode` if the response is not from Patroni.
Result<MemberStatus> decode_member_status(std::string_view body);

/// True if a cluster called `name` by a source can have this scope. Sources add the Citus group
/// ("demo/0") or the Kubernetes namespace ("demo@default").
bool matches_scope(std::string_view name, std::string_view scope);

/// Describes the member that responded, if it is not the expected one: addresses get reused, and
/// lists can name members of other clusters. Empty if it matches or is unknown. Unknown arguments
/// are empty.
std::string identity_mismatch(const MemberStatus& answer, std::string_view scope,
                              std::string_view name, std::string_view system_identifier);

/// Limits the memory that a hostile list can use.
constexpr std::size_t k_max_members = 100'000;
Error too_many_members(std::size_t count);

/// Decodes `GET /cluster` (Patroni >= 1.6.1). Members are sorted by name. Error `limit` for too
/// many.
Result<ClusterOverview> decode_cluster_overview(std::string_view body);

}  // namespace patroni::codec
