// What standbys report with an archive, in a cascade, and after a promotion by hand. The
// expectations are those of Patroni 4.1 with PostgreSQL 15.
#include "simulator/patroni/ha_loop.hpp"
#include "simulator/patroni/health.hpp"
#include "simulator/patroni/status_document.hpp"
#include "simulator/patroni/transitions.hpp"
#include "unit/simulator/field_of.hpp"

#include <gtest/gtest.h>

namespace patroni::simulation {
namespace {

using namespace std::chrono_literals;

class SimulatedWalSources : public ::testing::Test {
protected:
    static constexpr std::uint64_t k_segment = 16U << 20U;

    void start(const SimulatedCluster& options) {
        cluster = make_cluster(options, {});
        cluster.automatic = cluster.has_exact_timing = true;
        const Value archive = Value::object({{"restore_command", "cp /archive/%f %p"}});
        cluster.config.set("postgresql", Value::object({{"recovery_conf", archive}}));
        if (options.standby_of) {
            cluster.config.set("standby_cluster", archive);
        }
        apply_config(cluster);
        settle_all(cluster);
        loop.wake_all();
        clock.advance(1s);
    }
    void start_cascade() {
        start({.members = {"pg1", "pg2", {"pg3", Value::object({{"replicatefrom", "pg2"}})}}});
    }
    MemberState& member(std::string_view name) { return *cluster.find(name); }
    Value status(std::string_view name) { return status_document(cluster, member(name), {}); }
    Value stream_of(std::string_view name) { return *field_of(status(name), "replication_state"); }
    bool passes(std::string_view name, std::string_view path) {
        return is_healthy(cluster, member(name), path);
    }

    Clock clock{{}, [](SimulatedMoment) {}};
    ClusterState cluster;
    HaLoop loop{cluster, clock, {.write = [] {}, .read = [] { return false; }}};
};

TEST_F(SimulatedWalSources, a_replica_without_its_primary_is_in_archive_recovery) {
    start_cascade();
    kill(cluster, member("pg1"));
    EXPECT_EQ(stream_of("pg2"), Value("in archive recovery"));
    EXPECT_TRUE(passes("pg2", "/replica"));
    EXPECT_EQ(stream_of("pg3"), Value("streaming"));
}

TEST_F(SimulatedWalSources, an_archive_has_only_complete_segments) {
    start({});
    const std::uint64_t streamed = member("pg2").location;
    member("pg2").is_stream_refused = true;
    write(cluster, k_segment / 2, {});
    EXPECT_EQ(member("pg2").replayed, streamed);

    write(cluster, k_segment, {});
    const Value xlog = *field_of(status("pg2"), "xlog");
    EXPECT_EQ(*xlog.find("received_location"), Value(streamed));
    EXPECT_EQ(*xlog.find("replayed_location"), Value((streamed / k_segment + 1) * k_segment));
}

TEST_F(SimulatedWalSources, a_cascade_passes_on_only_what_its_first_replica_has) {
    start_cascade();
    member("pg2").is_stream_refused = true;
    write(cluster, 1000, {});
    EXPECT_EQ(stream_of("pg3"), Value("streaming"));
    EXPECT_EQ(member("pg3").location, member("pg1").location - 1000);
}

TEST_F(SimulatedWalSources, a_cascade_uses_the_leader_after_the_key_of_its_sender_has_expired) {
    start_cascade();
    kill(cluster, member("pg2"));
    clock.advance(cluster.ttl / 2);
    EXPECT_EQ(stream_of("pg3"), Value("in archive recovery"));

    clock.advance(cluster.ttl);
    EXPECT_EQ(cluster.upstream(member("pg3")), &member("pg1"));
}

TEST_F(SimulatedWalSources, a_standby_leader_can_have_only_an_archive) {
    start({.standby_of = HostPort{"upstream", 5432}});
    EXPECT_EQ(stream_of("pg1"), Value("in archive recovery"));
    EXPECT_TRUE(passes("pg1", "/read-only"));
    EXPECT_FALSE(passes("pg1", "/replica"));

    const std::uint64_t before = member("pg2").replayed;
    write(cluster, k_segment, {});
    EXPECT_EQ(stream_of("pg2"), Value("streaming"));
    EXPECT_EQ(member("pg2").replayed, (before / k_segment + 1) * k_segment);
}

TEST_F(SimulatedWalSources, without_a_replication_login_only_a_stream_shows_the_timeline) {
    start({});
    cluster.has_local_replication_login = false;
    EXPECT_EQ(*field_of(status("pg1"), "timeline"), Value(1));
    EXPECT_TRUE(field_of(status("pg2"), "timeline")->is_null());
    EXPECT_NE(field_of(member_key(cluster, member("pg2")), "timeline"), nullptr);

    kill(cluster, member("pg1"));
    EXPECT_EQ(field_of(member_key(cluster, member("pg2")), "timeline"), nullptr);
}

TEST_F(SimulatedWalSources, a_replica_that_was_promoted_by_hand_is_rewound_and_stays_behind) {
    start({});
    end_recovery(member("pg2"));
    EXPECT_EQ(*field_of(status("pg2"), "role"), Value("primary"));
    EXPECT_EQ(*field_of(status("pg2"), "timeline"), Value(2));
    EXPECT_FALSE(passes("pg2", "/primary") || passes("pg2", "/read-only"));

    clock.advance(2 * cluster.loop_wait);
    write(cluster, 2 * k_segment, {});
    EXPECT_EQ(cluster.lock, "pg1");
    EXPECT_EQ(*field_of(status("pg2"), "timeline"), Value(1));
    EXPECT_EQ(stream_of("pg2"), Value("in archive recovery"));
    EXPECT_EQ(member("pg2").replayed, member("pg1").location - 2 * k_segment);
}

}  // namespace
}  // namespace patroni::simulation
