#pragma once

#include "cluster_script.hpp"
#include "console/history/memory_codec.hpp"

#include <gtest/gtest.h>

namespace console {

class Outages : public testing::Test {
protected:
    void fail_over(const std::string& from, const std::string& to) {
        script.member(from, "replica");
        script.member(to, "primary");
        script.key("leader", to);
    }
    /// The new run knows only what was stored.
    void restart_console() {
        const std::string stored = encode(script.cluster.memory(script.now()));
        script.cluster = WatchedCluster("demo", std::nullopt);
        script.cluster.restore(decode_cluster_memory(stored));
    }
    std::vector<LeaderChange> changes() {
        return script.cluster.leadership().pop_finished_changes();
    }
    /// pg2 is the synchronous standby, and commits arrive all the time.
    void begin_busy_synchronous_mode() {
        script.key("config", R"({"synchronous_mode":true})");
        script.key("sync", R"({"leader":"pg1","sync_standby":"pg2"})");
        script.commit(script.now() + std::chrono::seconds(5));
        script.advance();
    }
    void poll_each_second(int count) {
        for (int round = 0; round < count; ++round) {
            script.advance(std::chrono::seconds(1));
        }
    }
    /// The busy pg1 fails after a last commit. pg2 takes the lock 21 s later.
    Outage failover_after(const std::string& failure) {
        script.commit(script.now() + std::chrono::seconds(5));
        script.advance();
        script.commit(script.now() + std::chrono::seconds(1));
        script.respond("pg1", failure);
        script.advance(std::chrono::seconds(2));
        poll_each_second(16);
        script.remove("leader");
        poll_each_second(3);
        script.member("pg2", "primary");
        script.key("leader", "pg2");
        script.remove("sync");
        poll_each_second(1);
        return only_outage();
    }
    Outage only_outage() {
        const auto all = changes();
        EXPECT_EQ(all.size(), 1U);
        return all.at(0).outage.value();
    }

    ClusterScript script = healthy_cluster();
};

}  // namespace console
