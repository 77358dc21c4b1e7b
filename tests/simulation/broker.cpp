#include "simulation/broker.hpp"

#include "codec/roster_types.hpp"
#include "simulation/dice.hpp"
#include "simulation/tenant.hpp"
#include "simulation/violations.hpp"

#include <algorithm>
#include <map>

namespace patroni::many_clients {
namespace {

constexpr Duration k_time_for_new_pool = 10s;
constexpr Duration k_time_for_failover = 2min;
/// Stale keys, listings and the last packets have ended by then.
constexpr Duration k_time_for_silence = 2min;

class Broker {
public:
    Broker(const Scenario& scenario, const Printing& printing)
        : scenario_(scenario),
          world_(scenario.seed),
          timeline_{world_, printing.timeline},
          application_(world_, {world_, printing.traced_client ? printing.timeline : nullptr}) {}

    Verdict play() {
        application_.start(host_.seeds());
        create("bystander");
        watch_bystander();
        for (int step = 0; step < scenario_.broker_steps && violations_.lines().empty(); ++step) {
            play_step();
            world_.run_for(dice_.between(0s, dice_.pick({0s, 2s, 30s})));
        }
        for (const auto& [scope, service] : std::map(services_)) {
            if (scope != "bystander") {
                remove(scope);
            }
        }
        expect_silence();
        verdict_.violations = violations_.lines();
        return verdict_;
    }

private:
    struct Service {
        DockerHost::Deployment* deployment = nullptr;
        std::vector<Tenant*> pools;
    };

    void play_step() {
        const std::string scope = dice_.pick({"a", "b"});
        if (!services_.contains(scope)) {
            create(scope);
        } else if (dice_.one_in(2)) {
            replace_member(scope);
        } else {
            remove(scope);
        }
    }

    void create(const std::string& scope) {
        using enum Tenant::Check;
        DockerHost::Deployment& deployment = host_.create(scope);
        services_[scope].deployment = &deployment;
        for (const auto& member : deployment.cluster.members) {
            timeline_.note("CREATE " + scope + "/" + member.name + " at " + member.api.text());
        }
        const Duration interval = dice_.between(1s, 20s);
        add_pool({{.scope = scope}, interval, scenario_.is_careless ? none : identifier});
        if (dice_.one_in(2)) {
            add_pool({{.target = Selector::Target::replica, .scope = scope}, interval, identifier});
        }
        if (dice_.one_in(2)) {
            add_pool({{.scope = scope}, 1s, rest_api});
        }
        verdict_.first_selects.push_back(
            await_pools(scope, &Tenant::has_logged_in, k_time_for_new_pool));
    }

    void add_pool(const Tenant::Options& options) {
        Service& service = services_.at(options.selector.scope);
        Tenant& pool = tenants_.emplace_back(application_, host_, options);
        pool.on_login = [this, own = service.deployment](const DockerHost::Container& reached) {
            if (reached.deployment != own) {
                violations_.report(11, "a pool of " + own->cluster.scope,
                                   "has a session in another cluster");
            }
        };
        service.pools.push_back(&pool);
    }

    /// Another cluster may get its ports in between.
    void replace_member(const std::string& scope) {
        DockerHost::Deployment& deployment = *services_.at(scope).deployment;
        auto& member = *deployment.cluster.find(dice_.pick({"pg1", "pg2"}));
        timeline_.note("STOP " + scope + "/" + member.name);
        host_.stop(deployment, member);
        const bool has_guest = !dice_.one_in(3);
        if (has_guest) {
            create("guest");
        }
        world_.run_for(dice_.between(0s, dice_.pick({3s, 60s})));
        host_.start(deployment, member);
        timeline_.note("START " + scope + "/" + member.name + " at " + member.api.text());
        world_.run_for(scenario_.cluster.loop_wait);
        await_pools(scope, &Tenant::has_session, k_time_for_failover);
        if (has_guest) {
            remove("guest");
        }
    }

    void remove(const std::string& scope) {
        timeline_.note("DELETE " + scope);
        host_.remove(*services_.extract(scope).mapped().deployment);
        world_.run_for(dice_.pick({0s, 0s, 1s, 25s}));
        timeline_.note("FORGET " + scope);
        application_.monitor().forget_cluster(scope);
        world_.run_for(0s);
    }

    /// Returns how long they have taken.
    Duration await_pools(const std::string& scope,
                         const std::function<bool(const Tenant&)>& is_ready, Duration limit) {
        const Duration start = world_.now();
        for (const Tenant* pool : services_.at(scope).pools) {
            while (!is_ready(*pool) && world_.now() < start + limit) {
                world_.run_for(100ms);
            }
            if (!is_ready(*pool)) {
                violations_.report(12, "a pool of " + scope,
                                   "has no session: " + pool->last_error());
            }
        }
        return world_.now() - start;
    }

    void watch_bystander() {
        if (!std::ranges::all_of(services_.at("bystander").pools, &Tenant::has_session)) {
            violations_.report(13, "a pool of the bystander", "has lost its session");
        }
        world_.after(200ms, [this] { watch_bystander(); });
    }

    void expect_silence() {
        world_.run_for(k_time_for_silence);
        const int packets = host_.packets_to_free_ports();
        const int warnings = application_.warnings();
        world_.run_for(1min);
        if (host_.packets_to_free_ports() > packets || application_.warnings() > warnings) {
            violations_.report(14, "the Monitor", "still queries or warns of deleted containers");
        }
        const RosterState known = to_roster_state(application_.monitor().known());
        for (const RosterEntry& member : known.members) {
            if (member.scope.value_or("bystander") != "bystander") {
                violations_.report(14, "the Monitor", "still knows " + *member.scope);
            }
        }
    }

    const Scenario& scenario_;
    testing::VirtualWorld world_;
    Timeline timeline_;
    Dice dice_{scenario_.seed << 16U};
    DockerHost host_{world_,
                     scenario_,
                     {.stale_time = dice_.pick({0s, 1s, 30s}), .reuses_names = dice_.one_in(3)}};
    Application application_;
    std::deque<Tenant> tenants_;               ///< Also those of deleted clusters.
    std::map<std::string, Service> services_;  ///< By scope.
    Violations violations_{timeline_};
    Verdict verdict_;
};

}  // namespace

Verdict play_broker(const Scenario& scenario, const Printing& printing) {
    return Broker(scenario, printing).play();
}

}  // namespace patroni::many_clients
