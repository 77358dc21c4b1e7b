#include "listing/key_search.hpp"

#include "base/cluster_name.hpp"
#include "discovery/discover.hpp"
#include "observe/dcs_contact.hpp"
#include "observe/unlisted_leader.hpp"

#include <algorithm>

namespace patroni {
namespace {

bool is_old_patroni(const observe::Observation& seen) {
    return seen.answer && !observe::has_cluster_route(*seen.answer);
}

bool needs_leader_key(const observe::Group& cluster, const Census& polled,
                      const roster::Observations& observations) {
    const auto is_old = [&](std::size_t index) { return is_old_patroni(observations[index]); };
    return std::ranges::any_of(cluster.members, is_old) &&
           observe::unlisted_leader(cluster, polled, observations);
}

}  // namespace

std::vector<Seeds> stores_beside(Seeds registrator, std::string scope) {
    const bool is_etcd = registrator.registrator_options.registry == Seeds::Registry::etcd2;
    registrator.kind = is_etcd ? Seeds::Kind::etcd2 : Seeds::Kind::consul;
    registrator.scope = std::move(scope);
    std::vector<Seeds> all{registrator};
    if (is_etcd) {
        all.emplace_back(std::move(registrator)).kind = Seeds::Kind::etcd3;
    }
    return all;
}

std::vector<Seeds> KeySearch::sources(const Seeds& registrator, const Census& polled,
                                      const roster::Observations& observations,
                                      const std::vector<observe::Group>& clusters,
                                      bool needs_names) {
    const auto earlier = std::exchange(sought_, {});
    std::set<std::string> scopes;  // An empty one: any.
    for (const observe::Group& cluster : clusters) {
        for (const std::size_t index : cluster.members) {
            const RosterEntry& member = polled.members[index];
            const auto& response = observations[index].answer;
            const bool lacks_name =
                is_old_patroni(observations[index]) && member.memory.patroni_name.empty();
            if (!lacks_name && member.scope) {
                continue;
            }
            const std::pair question(member.memory.key, response.has_value());
            sought_.insert(question);
            if (!earlier.contains(question) || (lacks_name && needs_names)) {
                scopes.insert(member.scope.value_or(""));
            }
        }
        if (needs_leader_key(cluster, polled, observations)) {
            scopes.insert(cluster.scope);
        }
    }
    if (scopes.empty()) {
        return {};
    }
    std::vector<Seeds> all = stores_beside(registrator, scopes.size() == 1 ? *scopes.begin() : "");
    if (scopes.contains("")) {
        stopped_.clear();
    } else {
        all.resize(1);  // Such an old Patroni does not use the v3 API.
    }
    return all;
}

void KeySearch::on_read(const Result<Discovery>& stored) {
    if (!stored) {
        if (discovery::is_temporary(stored.error().kind) && stored.error().http_status != 404) {
            sought_.clear();  // The keys may be there.
        }
        return;
    }
    for (const auto& [name, cluster] : stored->clusters) {
        if (cluster.members.empty()) {
            stopped_.insert(ClusterName::parse(name).scope);
        }
    }
}

bool KeySearch::has_stopped_cluster_beside(const std::vector<RosterEntry>& members) const {
    std::set<std::string> others = stopped_;
    bool has_placed_member = false;
    for (const RosterEntry& member : members) {
        if (member.scope) {
            has_placed_member = true;
            others.erase(*member.scope);
        }
    }
    return has_placed_member && !others.empty();
}

std::vector<roster::ClusterRecords> records_of(const Discovery& stored) {
    std::vector<roster::ClusterRecords> records;
    records.reserve(stored.clusters.size());
    for (const auto& [name, cluster] : stored.clusters) {
        records.push_back({.scope = ClusterName::parse(name).scope,
                           .system_identifier = cluster.initialize.value_or(""),
                           .leader = cluster.leader.value_or(""),
                           .members = &cluster.members});
    }
    return records;
}

}  // namespace patroni
