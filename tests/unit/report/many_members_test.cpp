// A hostile response can list very many members.
#include "routing/live_cluster.hpp"
#include "unit/report/picture.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <ctime>
#include <functional>

namespace patroni::testing {
namespace {

std::string name_of(std::size_t i) {
    return "m" + std::to_string(i);
}

std::chrono::nanoseconds cpu_time_of(const std::function<void(std::size_t)>& work,
                                     std::size_t count) {
    const auto now = [] {
        timespec time{};
        ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
        return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
    };
    const auto begin = now();
    work(count);
    return now() - begin;
}

/// Ten times as many members take about ten times as long; in quadratic time, a hundred times.
void expect_no_square(const std::function<void(std::size_t)>& work) {
    const auto few = cpu_time_of(work, 3000);
    EXPECT_LT(cpu_time_of(work, 30'000), 40 * few);
}

std::vector<PublishedMember> published_members(std::size_t count) {
    std::vector<PublishedMember> members;
    for (std::size_t i = 0; i < count; ++i) {
        members.push_back(published(name_of(i), i == 0 ? Role::primary : Role::replica, 0));
        members.back().api = Origin{false, {"h" + std::to_string(i), 8008}};
    }
    return members;
}

TEST(ManyMembers, UnreachableInLinearTime) {
    expect_no_square([](std::size_t count) {
        Picture picture;
        for (std::size_t i = 0; i < count; ++i) {
            picture.silent(name_of(i));
        }
        picture.overview(0, overview_of(published_members(count)));
        EXPECT_EQ(picture.only().members.size(), count);
        picture.store(stored(published_members(count), "m0"));
        EXPECT_EQ(picture.only().members.size(), count);
    });
}

TEST(ManyMembers, OneServerInLinearTime) {
    expect_no_square([](std::size_t count) {
        Picture picture;
        for (std::size_t i = 0; i < count; ++i) {
            auto status = primary_at(100);
            status.postmaster_start_time = Timestamp{"2026-07-24 15:03:35+00:00", {}};
            picture.answers("pg1", status);
        }
        EXPECT_EQ(picture.only().members.size(), 1U);
    });
}

TEST(ManyMembers, LiveClusterInLinearTime) {
    expect_no_square([](std::size_t count) {
        Cluster cluster;
        cluster.scope = "demo";
        cluster.members = published_members(count);
        std::ranges::sort(cluster.members, {}, &PublishedMember::name);
        routing::LiveCluster live("demo", std::nullopt);
        live.start_events();
        for (std::uint64_t i = 0; i < 3; ++i) {
            cluster.members.front().lag = i;
            live.on_cluster_changed(&cluster, routing::LiveCluster::Time{});
        }
        EXPECT_EQ(live.topology()->members.size(), count);
    });
}

}  // namespace
}  // namespace patroni::testing
