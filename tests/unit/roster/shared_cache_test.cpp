// One process forgets a cluster, while another one with the same cache still remembers it.
#include "client_config/known_members.hpp"
#include "codec/packed_cluster.hpp"
#include "codec/roster_types.hpp"
#include "unit/roster/directory_fixture.hpp"

#include <set>
#include <thread>

namespace patroni::testing {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

class SharedCache : public TwoClustersUnderOneKey {
protected:
    SharedCache() {
        cache_.variable = [this](const std::string& name) {
            return name == "XDG_CACHE_HOME" ? std::optional(root_) : std::nullopt;
        };
    }

    /// Returns the status of another process, which then saves what it knows.
    StatusReport poll_and_save(Client& other, const Seeds& source) const {
        std::this_thread::sleep_for(std::chrono::seconds(1));
        StatusReport report = other.status(k_limit);
        client_config::save_known_members(source, other.known(), cache_);
        return report;
    }
    void stop_b() {
        sim_.kill("b1");
        sim_.kill("b2");
    }
    void forget_b() const { client_config::remove_known_cluster(seeds(), "b", cache_); }
    std::vector<RosterEntry> cached_members(const Seeds& source) const {
        RosterState known = to_roster_state(client_config::load_known_members(source, cache_));
        codec::unpack_all(known);
        return known.members;
    }
    std::set<std::string> cached_scopes(const Seeds& source) const {
        std::set<std::string> scopes;
        for (const RosterEntry& member : cached_members(source)) {
            scopes.insert(member.scope.value_or(""));
        }
        return scopes;
    }

    client_config::Environment cache_;
};

TEST_F(SharedCache, DoesNotGetBackTheMissingContainersOfAForgottenCluster) {
    Client other(seeds());
    poll_and_save(other, seeds());
    stop_b();
    unlist("b1");
    unlist("b2");
    forget_b();
    ASSERT_EQ(poll_and_save(other, seeds()).clusters.size(), 2U);
    EXPECT_THAT(cached_scopes(seeds()), ElementsAre("a"));
}

TEST_F(SharedCache, DoesNotGetItBackFromAProcessThatSkipsItsStaleKeys) {
    Client other(seeds("a"));
    poll_and_save(other, seeds("a"));
    ASSERT_THAT(cached_scopes(seeds()), ElementsAre("a", "b"));
    stop_b();
    forget_b();
    poll_and_save(other, seeds("a"));
    EXPECT_THAT(cached_scopes(seeds()), ElementsAre("a"));
}

TEST_F(SharedCache, KeepsOnlyTheNewClusterOfAForgottenScope) {
    Client other(seeds());
    poll_and_save(other, seeds());
    stop_b();
    forget_b();
    twin_.add_cluster({.scope = "b", .members = {"n1"}, .system_identifier = "9"});
    put("host1:new1", twin_, "n1");
    poll_and_save(other, seeds());
    std::vector<std::string> of_b;
    for (const RosterEntry& member : cached_members(seeds("b"))) {
        if (member.scope == "b") {
            of_b.push_back(member.memory.patroni_name);
        }
    }
    EXPECT_THAT(of_b, ElementsAre("n1"));
}

TEST_F(SharedCache, TakesMembersOfADcsOnlyFromALaterListing) {
    const Seeds dcs = Seeds::etcd3(sim_.etcd().text(), "b").value();
    Client other(dcs);
    poll_and_save(other, dcs);
    client_config::remove_known_cluster(dcs, "b", cache_);
    client_config::save_known_members(dcs, other.known(), cache_);
    EXPECT_THAT(cached_scopes(dcs), IsEmpty());
    poll_and_save(other, dcs);
    EXPECT_THAT(cached_scopes(dcs), ElementsAre("b"));
}

TEST_F(SharedCache, KeepsWhatStatusHasForgotten) {
    Client other(seeds());
    poll_and_save(other, seeds());
    stop_b();
    unlist("b1");
    unlist("b2");
    ASSERT_EQ(run({"status", "--forget", "b"}).code, 0);
    poll_and_save(other, seeds());
    const Printed printed = run({"status"});
    EXPECT_EQ(printed.code, 0) << printed.out;
    EXPECT_THAT(printed.out, ::testing::Not(::testing::HasSubstr("b1")));
}

}  // namespace
}  // namespace patroni::testing
