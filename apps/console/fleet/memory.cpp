#include "console/fleet/memory.hpp"

#include <algorithm>
#include <utility>

namespace console {
namespace {

constexpr std::chrono::seconds k_save_interval{30};
/// `keep_firing_for` in alerts.yml.
constexpr std::chrono::minutes k_alert_lifetime{5};

/// Each partner can have its own DCS. No DCS has an empty name.
EventHistory::StateKey key_of_partners() {
    return {"", "partners"};
}

}  // namespace

void Memory::use(EventHistory& history) {
    history_ = &history;
    for (const auto& [key, json] : history.read_states()) {
        if (key == key_of_partners()) {
            partnerships_ = decode_partnerships(json);
            continue;
        }
        const auto& [name, cluster] = key;
        Store& store = stores_[name];
        if (cluster.empty()) {
            store.earlier = decode_store_memory(json);
        } else {
            store.earlier_clusters[cluster] = decode_cluster_memory(json);
            store.saved_clusters.insert(cluster);
        }
    }
}

void Memory::save(const std::string& store, const WatchedCluster& cluster, patroni::WallTime now) {
    if (history_ != nullptr && (cluster.checked_at() || !cluster.is_remembered())) {
        stores_[store].saved_clusters.insert(cluster.name());
        history_->write_state({store, cluster.name()}, encode(cluster.memory(now)));
    }
}

void Memory::save(const std::string& store, StoreMemory memory) {
    StoreMemory& saved = stores_[store].saved;
    const bool is_same =
        std::ranges::equal(saved.alerts, memory.alerts,
                           [](const auto& a, const auto& b) { return a.first == b.first; });
    if (history_ != nullptr &&
        (!is_same || memory.watched_until - saved.watched_until >= k_save_interval)) {
        saved = std::move(memory);
        history_->write_state({store, ""}, encode(saved));
    }
}

void Memory::save(const std::vector<patroni::Partnership>& partnerships) {
    if (history_ != nullptr && partnerships != partnerships_) {
        partnerships_ = partnerships;
        history_->write_state(key_of_partners(), encode(partnerships_));
    }
}

std::optional<ClusterMemory> Memory::take(const std::string& store, const std::string& cluster,
                                          patroni::WallTime now) {
    Store& stored = stores_[store];
    auto node = stored.earlier_clusters.extract(cluster);
    if (!node) {
        return std::nullopt;
    }
    ClusterMemory& memory = node.mapped();
    const auto last = std::ranges::max_element(memory.roles, {}, &RoleSpan::end);
    const auto saved_at = last != memory.roles.end() ? last->end : patroni::WallTime();
    memory.watched_until = std::max(memory.watched_until, stored.earlier.watched_until);
    if (now - memory.watched_until >= k_alert_lifetime) {
        memory.problems.clear();  // An equal problem may be a new one.
    }
    for (RoleSpan& span : memory.roles) {
        span.end = span.end == saved_at ? memory.watched_until : span.end;
    }
    return std::move(memory);
}

std::vector<std::shared_ptr<const patroni::Cluster>> Memory::clusters(
    const std::string& store, const std::string& selection) const {
    std::vector<std::shared_ptr<const patroni::Cluster>> all;
    const auto found = stores_.find(store);
    if (found != stores_.end() &&
        (found->second.earlier.selection.empty() || found->second.earlier.selection == selection)) {
        for (const auto& [name, memory] : found->second.earlier_clusters) {
            all.push_back(memory.published);
        }
    }
    return all;
}

Alerts Memory::alerts(const std::string& store, patroni::WallTime now) const {
    const auto found = stores_.find(store);
    return found != stores_.end() && now - found->second.earlier.watched_until < k_alert_lifetime
               ? Alerts(found->second.earlier.alerts)
               : Alerts();
}

void Memory::keep_only(const std::string& store, const std::set<std::string>& clusters) {
    Store& stored = stores_[store];
    for (const std::string& name : std::exchange(stored.saved_clusters, {})) {
        if (clusters.contains(name)) {
            stored.saved_clusters.insert(name);
        } else {
            stored.earlier_clusters.erase(name);
            history_->write_state({store, name}, "");
        }
    }
}

void Memory::keep_only(const std::set<std::string>& stores) {
    for (const auto& [name, store] : stores_) {
        if (history_ != nullptr && !stores.contains(name)) {
            keep_only(name, {});
            history_->write_state({name, ""}, "");
        }
    }
}

}  // namespace console
