#include "patronictl/dcs_view.hpp"

#include "base/cluster_name.hpp"
#include "base/text.hpp"
#include "cluster_settings/known_patroni.hpp"
#include "cluster_settings/member_tags.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/dcs_values.hpp"
#include "codec/json.hpp"
#include "patronictl/patronictl_failure.hpp"
#include "patronictl/schedule.hpp"

#include <algorithm>
#include <chrono>

namespace patronictl {
namespace {

using patroni::StoredKey;
using patroni::Value;
using Keys = std::map<std::string, StoredKey, std::less<>>;

const StoredKey* find_key(const Keys& keys, std::string_view name) {
    const auto found = keys.find(name);
    return found == keys.end() ? nullptr : &found->second;
}

DcsMember member_of(std::string name, const StoredKey& key) {
    auto data = patroni::codec::read_member(key.value).value;
    return {std::move(name), key.revision, data.is_null() ? Value::object() : std::move(data)};
}

/// Deeper keys are ignored.
void read_members(DcsCluster& cluster) {
    constexpr std::string_view folder = "members/";
    for (auto entry = cluster.keys.lower_bound(folder);
         entry != cluster.keys.end() && entry->first.starts_with(folder); ++entry) {
        std::string name = entry->first.substr(folder.size());
        if (name.find('/') == std::string::npos) {
            cluster.members.push_back(member_of(std::move(name), entry->second));
        }
    }
}

/// Builds a cluster from the keys below its path, with relative names.
DcsCluster cluster_of(std::string path, std::optional<int> group, Keys keys) {
    DcsCluster cluster;
    cluster.group = group;
    cluster.path = std::move(path);
    cluster.keys = std::move(keys);
    if (const auto* key = find_key(cluster.keys, "initialize")) {
        cluster.initialize = key->value;
    }
    if (const auto* key = find_key(cluster.keys, "config")) {
        auto read = patroni::codec::read_config(key->value);
        cluster.config = read.value.is_null() ? Value::object() : std::move(read.value);
        cluster.config_fault = std::move(read.problem);
    }
    if (const auto* key = find_key(cluster.keys, "history")) {
        const auto value = patroni::codec::parse_json(key->value);
        if (value && value->if_array() != nullptr) {
            cluster.history = *value->if_array();
        }
    }
    const auto* status = find_key(cluster.keys, "status");
    status = status != nullptr ? status : find_key(cluster.keys, "optime/leader");
    if (status != nullptr) {
        cluster.leader_lsn = patroni::codec::read_status(status->value).value.leader_lsn;
    }
    read_members(cluster);
    if (const auto* key = find_key(cluster.keys, "leader")) {
        const DcsMember* member = cluster.find(key->value);
        // The leader's member key may already have expired.
        cluster.leader = member != nullptr ? *member : DcsMember{key->value};
    }
    if (const auto* key = find_key(cluster.keys, "failover")) {
        cluster.failover = patroni::codec::read_failover(key->value).value;
        if (auto& at = cluster.failover.scheduled_at) {
            at = iso_of_stored(*at);
        }
    }
    if (const auto* key = find_key(cluster.keys, "sync")) {
        cluster.sync = patroni::codec::read_sync(key->value).value;
    }
    return cluster;
}

}  // namespace

std::string DcsMember::text(std::string_view field) const {
    const Value* value = data.find(field);
    const auto* text = value == nullptr ? nullptr : value->if_string();
    return text == nullptr ? std::string() : *text;
}

bool DcsMember::has(std::string_view field) const {
    return patroni::cluster_settings::is_set(data.find(field));
}

bool DcsMember::nofailover() const {
    const Value* tags = data.find("tags");
    return tags != nullptr && !patroni::cluster_settings::allows_promotion(*tags);
}

bool DcsMember::is_being_promoted() const {
    return text("role") == "promoted" && patroni::cluster_settings::is_5_or_later(text("version"));
}

const DcsMember* DcsCluster::find(std::string_view name) const {
    const auto found = std::find_if(members.begin(), members.end(),
                                    [&](const DcsMember& one) { return one.name == name; });
    return found == members.end() ? nullptr : &*found;
}

bool DcsCluster::holds_groups() const {
    return std::any_of(keys.begin(), keys.end(), [](const auto& key) {
        const auto slash = key.first.find('/');
        return slash != std::string::npos &&
               patroni::group_number(std::string_view(key.first).substr(0, slash));
    });
}

std::uint64_t DcsCluster::revision(std::string_view key) const {
    const auto* found = find_key(keys, key);
    return found == nullptr ? 0 : found->revision;
}

const Value& DcsCluster::readable_config() const {
    if (!config_fault.empty()) {
        throw Fail("The configuration in " + path + "config cannot be read: " + config_fault +
                   "; edit-config --replace FILE puts another one in its place");
    }
    return config;
}

bool DcsCluster::paused() const {
    return patroni::cluster_settings::is_truthy(config.find("pause"));
}

DcsCluster view_of(const std::map<std::string, StoredKey>& keys, const std::string& path,
                   std::optional<int> group, bool all_groups) {
    std::map<std::string, Keys> folders;  // In DCS order; "" is the cluster itself.
    for (auto entry = keys.lower_bound(path); entry != keys.end() && entry->first.starts_with(path);
         ++entry) {
        std::string_view name = std::string_view(entry->first).substr(path.size());
        std::string folder;
        if (all_groups) {
            folder = std::string(name.substr(0, name.find('/')));
            if (folder.size() == name.size() || !patroni::group_number(folder)) {
                continue;
            }
            name.remove_prefix(folder.size() + 1);
        }
        folders[folder].emplace(name, entry->second);
    }
    if (!all_groups) {
        return cluster_of(path, group, std::move(folders[""]));
    }
    DcsCluster cluster = cluster_of(path + "0/", 0, std::move(folders["0"]));
    folders.erase("0");
    for (auto& [folder, group_keys] : folders) {
        cluster.workers.push_back(
            cluster_of(path + folder + "/", patroni::group_number(folder), std::move(group_keys)));
    }
    return cluster;
}

}  // namespace patronictl
