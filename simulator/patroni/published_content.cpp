// The content of a cluster's keys, in the order in which its members write them.
#include "codec/json.hpp"
#include "simulator/patroni/published_keys.hpp"

#include <utility>

namespace patroni::simulation {
namespace {

Value status_key(const ClusterState& cluster) {
    // Since 4.0 the key contains the slots of all members. Earlier versions list only permanent
    // slots, of which there are none here.
    if (!cluster.since(4)) {
        return Value::object({{"optime", cluster.optime}});
    }
    Value slots = Value::object();
    Value names = Value::array();
    for (const MemberState& member : cluster.members) {
        if (member.has_key && member.state != Postgres::creating_replica) {
            const auto position = cluster.has_exact_timing ? member.slot_location : member.location;
            slots.set(member.name, cluster.lock == member.name ? cluster.optime : position);
            names.push_back(member.name);
        }
    }
    return Value::object({{"optime", cluster.optime}, {"slots", slots}, {"retain_slots", names}});
}

Value sync_key(const ClusterState& cluster) {
    std::string standbys;
    for (const std::string& name : cluster.sync_standbys) {
        standbys += (standbys.empty() ? "" : ",") + name;
    }
    // One of the standbys has every commit. This many others must respond to find it.
    const auto quorum = cluster.sync == SimulatedSync::quorum && !cluster.sync_standbys.empty()
                            ? cluster.sync_standbys.size() - 1
                            : 0;
    Value key = Value::object({{"leader", cluster.sync_leader}});
    if (cluster.since(4)) {
        key.set("quorum", static_cast<std::uint64_t>(quorum));
    }
    key.set("sync_standby", standbys.empty() ? Value() : Value(standbys));
    return key;
}

}  // namespace

/// The order matters, because each write is a separate watch event.
std::vector<PublishedKeys::Key> PublishedKeys::keys() const {
    const ClusterState& cluster = cluster_;
    std::vector<Key> keys;
    const auto add = [&](std::string_view name, std::string value,
                         const MemberState* owner = nullptr) {
        keys.push_back({.name = std::string(name), .value = std::move(value), .owner = owner});
    };
    add("initialize", cluster.system_identifier);
    if (cluster.since(1) && cluster.has_config) {
        add("config", codec::to_json(cluster.config, codec::JsonStyle::stored));
    }
    // An HA loop without changes writes the member key first.
    std::vector<Key> news;
    for (const MemberState& member : cluster.members) {
        if (member.has_key) {
            add("members/" + member.name,
                codec::to_json(member.published, codec::JsonStyle::stored), &member);
            const Written* before = written(keys.back().name);
            if (before == nullptr || before->value != keys.back().value) {
                news.push_back(std::move(keys.back()));
                keys.pop_back();
            }
        }
    }
    const auto add_status = [&] {
        if (cluster.since(2, 1)) {  // one key for the position and the slots
            add("status", codec::to_json(status_key(cluster), codec::JsonStyle::stored));
        } else {
            add("optime/leader", std::to_string(cluster.optime));
        }
    };
    // The last position is written before the lock is released, otherwise after the lock is
    // renewed.
    const Written* leader = written("leader");
    const bool same_leader = leader != nullptr && cluster.lock == leader->value;
    if (!same_leader) {
        add_status();
    }
    if (cluster.lock) {
        add("leader", *cluster.lock, cluster.find(*cluster.lock));
    }
    if (same_leader) {
        add_status();
    }
    if (cluster.failover_key) {
        add("failover", *cluster.failover_key);
    }
    if (!cluster.failsafe.is_null()) {
        add("failsafe", codec::to_json(cluster.failsafe, codec::JsonStyle::stored));
    }
    if (!cluster.sync_leader.empty()) {
        add("sync", codec::to_json(sync_key(cluster), codec::JsonStyle::stored));
    }
    if (cluster.since(1, 4) && !cluster.history.if_array()->empty()) {
        add("history", codec::to_json(cluster.history, codec::JsonStyle::stored));
    }
    keys.insert(keys.end(), news.begin(), news.end());
    return keys;
}

/// Registrator's keys are HOST:CONTAINER:PORT, with a separate tree for each port of an image.
void register_members(const ClusterState& cluster, const std::string& image, EtcdStore& store) {
    int cell = 0;
    for (const MemberState& member : cluster.members) {
        const std::string id = std::to_string(cell++) +
                               ".cell_z1.patroni1.dingo-postgresql.bosh:container-" + member.name;
        store.put("/" + image + "-8008/" + id + ":8008", member.api.text());
        store.put("/" + image + "-5432/" + id + ":5432", member.postgres.text());
    }
}

}  // namespace patroni::simulation
