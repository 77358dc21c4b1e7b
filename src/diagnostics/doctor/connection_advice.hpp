#pragma once

#include <patroni/seeds.hpp>
#include <patroni/status.hpp>
#include <patroni/types/diagnosis.hpp>

#include <string>
#include <string_view>

namespace patroni::doctor {

// The next steps that `patctl doctor` prints after a failure; may be empty.

/// Returns the first failed step; empty if none failed.
std::string failed_step(const EndpointDiagnosis& diagnosis);

/// True if nothing responds there.
bool is_silent(const EndpointDiagnosis& diagnosis);
/// True if the endpoint responds, but the DCS cannot serve a read.
bool has_no_quorum(const EndpointDiagnosis& diagnosis);

/// `place` is where the endpoint is configured, and may be empty. `tls_advice` is that of the
/// source.
std::string endpoint_advice(const EndpointDiagnosis& diagnosis, const Seeds& seeds,
                            const std::string& place, const std::string& tls_advice);

/// For a member whose REST API does not respond. `error` and the address must be set.
std::string member_advice(const MemberHealth& member, const Seeds& seeds);

/// For a source that cannot be read. Empty for a DCS, whose endpoints have their own advice.
std::string source_advice(const Error& error, const Seeds& seeds);

/// For a member that responds but is unhealthy. `reason` is one of docs/reference/problems.md.
std::string reason_advice(std::string_view reason, const ClusterStatus& cluster,
                          const MemberHealth& member);

}  // namespace patroni::doctor
