#include "entry_points/cluster_reader.hpp"

#include "base/cluster_name.hpp"
#include "codec/roster_types.hpp"
#include "observe/cluster_choice.hpp"

#include <algorithm>
#include <utility>

namespace patroni {
namespace {

/// A long wait for one cluster must not bring back another one that the user has just forgotten.
Known known_to_save(const Client& client, const std::string& scope) {
    RosterState known = to_roster_state(client.known());
    std::erase_if(known.members, [&](const RosterEntry& member) {
        return member.seen_at && member.scope && !selects_cluster(scope, *member.scope);
    });
    return to_known(std::move(known));
}

}  // namespace

Operation ClusterReader::status(const std::string& cluster, std::chrono::milliseconds limit,
                                const Cluster* published,
                                Callback<void(Result<ClusterStatus>)> done) {
    auto on_report = [this, cluster, done = std::move(done)](Result<StatusReport> report) mutable {
        if (!report) {
            return done(std::move(report).error());
        }
        if (options_.on_report) {
            options_.on_report(seeds_of(cluster), *report);
        }
        if (options_.save_known) {
            const Seeds seeds = seeds_of(cluster);
            options_.save_known(seeds, known_to_save(client_of(cluster), seeds.scope));
        }
        last_report_ = *std::move(report);
        done(observe::select_cluster(last_report_.clusters, cluster));
    };
    // The other groups of a Citus cluster would seem to have vanished.
    if (published != nullptr && is_store(seeds_.kind) && !published->group) {
        return client_of(cluster).start_status(*published, limit, std::move(on_report));
    }
    return client_of(cluster).start_status(limit, std::move(on_report));
}

std::chrono::milliseconds ClusterReader::delay(const std::string& cluster) {
    return std::max(std::chrono::milliseconds(1000), client_of(cluster).status_delay());
}

void ClusterReader::forget_overview() {
    if (!is_store(seeds_.kind)) {
        clients_.clear();
    }
}

void ClusterReader::reload_known(const std::string& cluster) {
    if (options_.load_known) {
        client_of(cluster).remember(options_.load_known(seeds_of(cluster)));
    }
}

Seeds ClusterReader::seeds_of(const std::string& cluster) const {
    Seeds seeds = seeds_;
    seeds.scope = ClusterName::parse(cluster).scope;
    return seeds;
}

Client& ClusterReader::client_of(const std::string& cluster) {
    const Seeds seeds = seeds_of(cluster);
    if (const auto found = clients_.find(seeds.scope); found != clients_.end()) {
        return found->second;
    }
    ClientOptions options = options_.client;
    if (options_.load_known) {
        if (Known known = options_.load_known(seeds); !known.empty()) {
            options.known = std::move(known);
        }
    }
    return clients_.try_emplace(seeds.scope, runtime_, seeds, std::move(options)).first->second;
}

}  // namespace patroni
