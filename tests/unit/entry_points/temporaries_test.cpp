// No accessor of a temporary returns a reference, a pointer or a view into it.
#include <patroni/client.hpp>
#include <patroni/simulator.hpp>
#include <patroni/types/metrics.hpp>
#include <patroni/types/topology.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <concepts>
#include <utility>

namespace patroni::testing {
namespace {

// NOLINTNEXTLINE(bugprone-macro-parentheses): the argument is the call of a member function.
#define ACCESSOR(call) \
    [](auto&& owner) -> decltype(std::forward<decltype(owner)>(owner).call) { return {}; }

template <class Owner, class Accessor>
constexpr bool needs_a_name(Accessor /*accessor*/) {
    return std::invocable<Accessor, Owner&> && std::invocable<Accessor, const Owner&> &&
           !std::invocable<Accessor, Owner> && !std::invocable<Accessor, const Owner>;
}

static_assert(needs_a_name<StatusReport>(ACCESSOR(find(""))));
static_assert(needs_a_name<ClusterStatus>(ACCESSOR(find(""))));
static_assert(needs_a_name<ClusterStatus>(ACCESSOR(leader())));
static_assert(needs_a_name<ClusterStatus>(ACCESSOR(starting_leader())));
static_assert(needs_a_name<ClusterStatus>(ACCESSOR(successors())));
static_assert(needs_a_name<ClusterStatus>(ACCESSOR(heir())));
static_assert(needs_a_name<Cluster>(ACCESSOR(find(""))));
static_assert(needs_a_name<ClusterOverview>(ACCESSOR(find(""))));
static_assert(needs_a_name<ClusterOverview>(ACCESSOR(leader())));
static_assert(needs_a_name<Topology>(ACCESSOR(find(""))));
static_assert(needs_a_name<Topology>(ACCESSOR(lock_holder())));
static_assert(needs_a_name<Metrics>(ACCESSOR(find(""))));
static_assert(needs_a_name<Metrics>(ACCESSOR(family(""))));
static_assert(needs_a_name<MetricSample>(ACCESSOR(label(""))));
static_assert(needs_a_name<Value>(ACCESSOR(find(""))));
static_assert(needs_a_name<Value>(ACCESSOR(if_bool())));
static_assert(needs_a_name<Value>(ACCESSOR(if_int())));
static_assert(needs_a_name<Value>(ACCESSOR(if_uint())));
static_assert(needs_a_name<Value>(ACCESSOR(if_number())));
static_assert(needs_a_name<Value>(ACCESSOR(if_string())));
static_assert(needs_a_name<Value>(ACCESSOR(if_array())));
static_assert(needs_a_name<Value>(ACCESSOR(if_object())));

#undef ACCESSOR

static_assert(std::same_as<decltype(StatusReport().cluster("")), ClusterStatus>);
static_assert(std::same_as<decltype(ClusterStatus().member("")), MemberHealth>);
static_assert(std::same_as<decltype(Value().set("", 1)), Value>);
static_assert(std::same_as<decltype(*Result<Value>()), Value>);
static_assert(std::same_as<decltype(Result<Value>().error()), Error>);
static_assert(std::same_as<decltype(Result<void>().error()), Error>);

TEST(TemporaryReport, ReturnsCopiesThatOutliveIt) {
    Simulator sim;
    sim.add_cluster({});
    Client client(Seeds::etcd3(sim.etcd().text()).value());
    const std::chrono::seconds ample(60);
    const auto& members = client.status(ample).cluster("batman").members;
    const auto& replica = client.status(ample).cluster("batman").member("pg2");
    const auto named = [](const char* name) { return ::testing::Field(&MemberHealth::name, name); };
    EXPECT_THAT(members, ::testing::ElementsAre(named("pg1"), named("pg2"), named("pg3")));
    EXPECT_THAT(replica, named("pg2"));
    EXPECT_TRUE(client.status(ample).cluster("batman").is_led_by("pg1"));
}

}  // namespace
}  // namespace patroni::testing
