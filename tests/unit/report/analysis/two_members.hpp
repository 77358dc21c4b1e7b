#pragma once

#include "codec/json.hpp"
#include "unit/report/picture.hpp"

#include <gtest/gtest.h>

namespace patroni::testing::cluster_problems {

/// A healthy primary "p" and replica "r" with this configuration in the DCS.
inline Picture two_members(const char* config, MemberStatus primary = primary_at(1000),
                           MemberStatus replica = replica_at(1000, 1000)) {
    auto cluster = stored({published("p", Role::primary), published("r", Role::replica, 0)}, "p");
    cluster.config = codec::parse_json(config).value();
    Picture picture;
    picture.answers("p", std::move(primary)).answers("r", std::move(replica)).store(cluster);
    return picture;
}

inline MemberStatus primary_with_standby(const char* state, const char* sync_state) {
    auto status = primary_at(1000);
    status.replication.push_back({"r", "replicator", "127.0.0.2", state, sync_state, 1});
    return status;
}

inline Cluster& cluster_in(Picture& picture) {
    return picture.discovery.clusters.at("demo");
}

inline const std::string& message_of(const ClusterStatus& cluster, std::string_view kind) {
    static const std::string none;
    for (const auto& problem : cluster.problems) {
        if (problem.kind == kind) {
            return problem.message;
        }
    }
    ADD_FAILURE() << "no " << kind << " in " << ::testing::PrintToString(problem_kinds(cluster));
    return none;
}

}  // namespace patroni::testing::cluster_problems
