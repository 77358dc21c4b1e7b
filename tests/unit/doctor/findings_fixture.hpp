#pragma once

#include "doctor/findings.hpp"
#include "doctor/log_errors.hpp"
#include "unit/patctl/reports.hpp"

#include <gmock/gmock.h>

namespace patroni::doctor {

using Settings = std::map<std::string, std::string>;

inline LogSummary log_with(const std::string& text) {
    return {.known = find_errors(text)};
}

inline MemberConfig config_with(const std::string& json) {
    return {{Value::parse(json).value(), {}, client_config::Dialect::patctl}};
}

inline MemberConfig usual_config() {
    return config_with(R"({"postgresql": {"data_dir": "/data", "config_dir": "/etc/pg"}})");
}

/// pg1 is the primary, and pg2 its replica. Both have been examined.
class Findings : public ::testing::Test {
protected:
    Findings() {
        for (const patroni::MemberHealth& member : status.members) {
            cluster.servers.push_back(
                {.member = member.name, .user = "postgres", .is_superuser = true});
        }
        replica().is_standby = true;
    }

    ServerFacts& primary() { return cluster.servers[0]; }
    ServerFacts& replica() { return cluster.servers[1]; }
    void set_replication_user(const std::string& name) {
        const std::string text =
            R"({"postgresql": {"authentication": {"replication": {"username": ")" + name + "\"}}}}";
        cluster.hosts = {{.member = "pg1", .config = config_with(text)}};
    }

    patroni::ClusterStatus status = patroni::testing::cluster(
        patroni::Verdict::ok, {patroni::testing::healthy("pg1", 1, patroni::Role::primary),
                               patroni::testing::healthy("pg2", 2, patroni::Role::replica)});
    ClusterFacts cluster{.status = status, .source = " --etcd3 10.0.0.9"};
};

}  // namespace patroni::doctor
