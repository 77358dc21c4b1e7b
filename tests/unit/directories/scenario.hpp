#pragma once

#include <compare>
#include <cstddef>
#include <map>
#include <string>
#include <vector>

namespace patroni::testing::directories {

/// The true identity of a member. It is the same in all variants of a scenario.
struct MemberId {
    std::size_t cluster = 0;
    std::size_t index = 0;

    std::string patroni_name() const { return "pg" + std::to_string(index + 1); }
    std::string text() const { return "c" + std::to_string(cluster) + "." + patroni_name(); }
    friend auto operator<=>(const MemberId&, const MemberId&) = default;
};

enum class Naming {
    unique,
    equal,       ///< Each container is "patroni".
    misleading,  ///< Each container has Patroni's name of the next member.
};

struct ClusterPlan {
    std::string scope;
    std::string version;
    Naming naming = Naming::unique;
    bool repeats_scope = false;  ///< It runs in the second Simulator, with another DCS.
    /// For each member: registrator lists other addresses than Patroni publishes.
    std::vector<bool> is_forwarded = {};
};

struct Step {
    enum class Kind {
        look,                ///< The client runs, and the test checks its report.
        end,                 ///< The container ends, and registrator deletes its key.
        die,                 ///< The host dies, and the key stays.
        restart,             ///< A dead container starts with the same key.
        move,                ///< A dead container starts on another host.
        rename,              ///< A running container gets another key for the same address.
        expire,              ///< The keys of the member expire in registrator's directory.
        expire_cluster,      ///< Those of its whole cluster expire.
        refresh,             ///< Registrator lists a running container again.
        promote,             ///< A switchover or failover to the member.
        expire_member_keys,  ///< Patroni's keys of all dead members expire.
    };
    Kind kind = Kind::look;
    MemberId member = {};
    /// The number of the ports that a forwarded container gets when it starts. They are reused if
    /// another container had this number. It cannot start while they are in use.
    std::size_t ports = 0;
};

enum class ClientKind {
    first_run,     ///< Each look has a new Client.
    long_running,  ///< All looks have the same Client.
    saved_runs,    ///< Each new Client gets `known_to_json` of the last one.
};

struct Scenario {
    ClientKind client = ClientKind::first_run;
    std::string compared_scope;  ///< It also runs without the other scopes.
    std::map<std::size_t, ClusterPlan> clusters;
    std::vector<Step> steps;  ///< A step that is impossible at its time has no effect.
};

/// Steps affect only the first clusters, so that several faults meet in one cluster.
inline constexpr std::size_t k_active_clusters = 3;

/// The number of the ports that a member has at the start.
std::size_t first_ports(MemberId member);

/// The result depends only on the seed, with any standard library.
Scenario generate_scenario(unsigned seed);
Scenario with_other_names(Scenario scenario);
Scenario with_only_scope(Scenario scenario, const std::string& scope);
std::string describe(const Scenario& scenario);

}  // namespace patroni::testing::directories
