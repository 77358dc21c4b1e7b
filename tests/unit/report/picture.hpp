#pragma once

#include "report/status_report.hpp"

#include <patroni/status.hpp>
#include <patroni/types/cluster.hpp>
#include <patroni/types/discovery.hpp>

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace patroni::testing {

/// A running primary, as reported by Patroni 4.1.
MemberStatus primary_at(std::uint64_t lsn, std::int64_t timeline = 1);
/// A streaming replica, as reported by Patroni 4.1.
MemberStatus replica_at(std::optional<std::uint64_t> received,
                        std::optional<std::uint64_t> replayed, std::int64_t timeline = 1);
/// The same with another Patroni version.
MemberStatus of_version(MemberStatus status, const std::string& version);

/// A row of `/cluster` or a member key.
PublishedMember published(const std::string& name, Role role,
                          std::optional<std::uint64_t> lag = std::nullopt);

/// The input of a status report.
class Picture {
public:
    /// `name` is that of the discovery and of the response; empty: neither has one.
    Picture& answers(const std::string& name, MemberStatus status);
    Picture& silent(const std::string& name, ErrorKind kind = ErrorKind::timeout);
    Picture& add(RosterEntry member, Result<MemberStatus> answer);
    Picture& store(Cluster cluster);
    /// The response of the member at this index to `GET /cluster`.
    Picture& overview(std::size_t member, Result<ClusterOverview> answer);

    StatusReport report() const;
    /// The report's only cluster.
    ClusterStatus only() const;

    Census discovery;
    std::vector<observe::Observation> observations;
    std::vector<observe::OverviewAnswer> overviews;
};

/// The cluster "demo" in a DCS, with the system identifier "1".
Cluster stored(std::vector<PublishedMember> members, std::optional<std::string> leader);
ClusterOverview overview_of(std::vector<PublishedMember> members);

/// The member of that name; otherwise a test failure.
MemberHealth row(const ClusterStatus& cluster, const std::string& name);
std::vector<std::string> row_names(const ClusterStatus& cluster);
/// "kind member" of each problem.
std::vector<std::string> problem_kinds(const ClusterStatus& cluster);
/// The report as JSON.
std::string fingerprint(const StatusReport& report);

}  // namespace patroni::testing
