#include "codec/cluster_decoder.hpp"

#include "base/host.hpp"
#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/member_tags.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/dcs_values.hpp"
#include "codec/gone_members.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

namespace patroni::codec {
namespace {

/// Decodes one cluster. The leader lock and the cluster's modes come first, because the members
/// depend on them.
class ClusterDecoder {
public:
    ClusterDecoder(std::string scope, std::string path, std::vector<Entry> keys, RawKeys raw_keys)
        : raw_keys_(raw_keys) {
        cluster_.scope = std::move(scope);
        cluster_.path = std::move(path);
        for (Entry& key : keys) {
            if (key.object) {
                use_object(*key.object);
                objects_.emplace(key.key, std::move(key.object));
            }
            keys_.insert_or_assign(std::move(key.key),
                                   StoredKey{std::move(key.value), key.revision});
        }
    }

    Cluster decode() {
        read_plain_keys();
        read_modes();
        decode_members();
        find_gone_members();
        if (raw_keys_ == RawKeys::kept) {
            cluster_.keys = std::move(keys_);
        } else if (has_delayed_member()) {
            cluster_.keys.insert(keys_.extract("history"));
        }
        return std::move(cluster_);
    }

private:
    bool has_delayed_member() const {
        return std::ranges::any_of(cluster_.members, cluster_settings::may_be_delayed,
                                   &PublishedMember::tags);
    }

    const std::string* find(std::string_view key) const {
        const auto found = keys_.find(key);
        return found == keys_.end() ? nullptr : &found->second.value;
    }

    /// Reads a key with a function of dcs_values.hpp. A missing key is no problem.
    template <class T>
    T read(std::string_view key, Read<T> (*reader)(std::string_view)) {
        const std::string* text = find(key);
        if (!text) {
            return T{};
        }
        Read<T> result = reader(*text);
        report(key, result.problem);
        return std::move(result.value);
    }

    void report(std::string_view key, const std::string& problem) {
        if (!problem.empty()) {
            cluster_.problems.push_back(
                {problem_kind::bad_value, cluster_.path + std::string(key), problem});
        }
    }

    /// An empty `initialize` differs from a missing one: Patroni writes it while the first member
    /// bootstraps the cluster.
    void read_plain_keys() {
        if (const std::string* text = find("initialize")) {
            cluster_.initialize = *text;
        }
        if (const std::string* text = find("leader"); text && !text->empty()) {
            cluster_.leader = *text;
        }
    }

    void read_modes() {
        cluster_.config = read("config", &read_config);
        sync_ = read("sync", &read_sync);
        // Patroni >= 2.1.0 writes `status`. It still writes the old key while older members exist.
        status_ = read(find("status") ? "status" : "optime/leader", &read_status);
        cluster_.leader_lsn = status_.leader_lsn;
        cluster_.slots = status_.slots;
        cluster_.current_site = status_.current_site;
        report("config", cluster_settings::ignored_reason(cluster_.config));
        report("config", cluster_settings::loop_failure_reason(cluster_.config));
        if (!cluster_.config.is_null()) {
            cluster_.paused = cluster_settings::is_truthy(cluster_.config.find("pause"));
        }
        cluster_.standby_cluster = cluster_settings::is_standby_cluster(cluster_.config);
        // The key can be left over from before the mode was switched off.
        if (cluster_settings::is_synchronous(cluster_.config)) {
            cluster_.sync = sync_;
            cluster_.quorum_mode = cluster_settings::is_quorum_mode(cluster_.config);
        }
        const FailoverRequest request = read("failover", &read_failover);
        if (request.scheduled_at) {
            const auto at = Timestamp::parse(*request.scheduled_at);
            report("failover",
                   at && at->time
                       ? ""
                       : "the time " + in_quotes(*request.scheduled_at) +
                             " of the scheduled switchover is invalid. A leader that fails on it "
                             "steps down. Cancel it with `patctl flush CLUSTER switchover`");
            cluster_.scheduled_switchover = ScheduledSwitchover{
                *request.scheduled_at, request.leader, request.candidate, request.site};
        } else if (request.active()) {
            cluster_.waiting_switchover =
                ScheduledSwitchover{"", request.leader, request.candidate, request.site};
        }
    }

    void use_object(const ObjectFacts& object) {
        if (object.service_addresses) {
            cluster_.service_addresses = object.service_addresses;
            cluster_.missing_labels = object.missing_labels;
        }
        cluster_.lock_renewed_at = std::max(cluster_.lock_renewed_at, object.lock_renewed_at);
        if (object.lock_expires_at) {
            cluster_.lock_expired_at = object.lock_expires_at;
        }
        if (!object.managed_by.empty()) {
            cluster_.managed_by = object.managed_by;
        }
    }

    /// Other namespaces cannot resolve "demo-0.demo-pods", so such a name gets the pod's IP
    /// address.
    void use_pod(const ObjectFacts& object, PublishedMember& member) const {
        member.pod = object.pod;
        if (member.api) {
            member.api->proxy = object.proxy;
        }
        if (!object.pod || address_bytes(object.pod->ip).empty()) {
            return;
        }
        // The REST API may have any domain, because the proxy reaches it if the IP address fails.
        if (member.api && member.api->address.host.starts_with(member.name + ".")) {
            member.api->ip = object.pod->ip;
        }
        if (member.postgres && is_name_of_pod(member.postgres->host, member.name, object)) {
            member.postgres->ip = object.pod->ip;
        }
        if (member.pooler && is_name_of_pod(member.pooler->host, member.name, object)) {
            member.pooler->ip = object.pod->ip;
        }
    }

    /// True for POD.SERVICE[.NAMESPACE[.svc[.DOMAIN]]]. Any other name can belong to a load
    /// balancer, whose clients have no route to the pod.
    bool is_name_of_pod(std::string_view host, const std::string& pod,
                        const ObjectFacts& object) const {
        if (!host.starts_with(pod + ".")) {
            return false;
        }
        const auto labels = split(host.substr(pod.size() + 1), '.');
        if (labels.empty() || labels[0].empty()) {
            return false;
        }
        const bool has_service = object.subdomain.empty() || labels[0] == object.subdomain;
        const bool has_namespace =
            labels.size() < 2 || cluster_.path.starts_with("/" + std::string(labels[1]) + "/");
        return has_service && has_namespace && (labels.size() < 3 || labels[2] == "svc");
    }

    void decode_members() {
        constexpr std::string_view prefix = "members/";
        std::set<std::string, std::less<>> standbys;
        if (cluster_.sync) {
            for (const std::string& name : cluster_.sync->standbys) {
                standbys.insert(to_lower(name));
            }
        }
        for (auto entry = keys_.lower_bound(prefix);
             entry != keys_.end() && entry->first.starts_with(prefix); ++entry) {
            const std::string_view name = std::string_view(entry->first).substr(prefix.size());
            // Not a member key.
            if (name.empty() || name.find('/') != std::string_view::npos) {
                continue;
            }
            auto [member, problem] = decode_published_member(name, entry->second.value);
            report(entry->first, problem);
            if (const auto object = objects_.find(entry->first); object != objects_.end()) {
                use_pod(*object->second, member);
            }
            derive(member, standbys.contains(to_lower(name)));
            cluster_.members.push_back(std::move(member));
        }
    }

    /// Derives the role from the leader lock, as Patroni does. A member writes its own key only
    /// once per HA loop, so that is outdated after a switchover.
    void derive(PublishedMember& member, bool is_sync_standby) const {
        if (cluster_.leader == member.name) {
            member.role = cluster_.standby_cluster ? Role::standby_leader : Role::primary;
            if (member.role == Role::primary) {
                member.state = member.state_reported;
            }
            return;
        }
        const Role sync_role = cluster_.quorum_mode ? Role::quorum_standby : Role::sync_standby;
        member.role = is_sync_standby ? sync_role : Role::replica;
        member.lag = lag(member.position);
        member.receive_lag = lag(member.receive_lsn);
        member.replay_lag = lag(member.replay_lsn);
    }

    /// 0 if the member is ahead: the leader publishes its position less often than it writes.
    std::optional<std::uint64_t> lag(const std::optional<Lsn>& position) const {
        if (!cluster_.leader_lsn || !position) {
            return std::nullopt;
        }
        return lag_bytes(*cluster_.leader_lsn, *position);
    }

    /// Only the first key that names a member is reported, so the most informative keys come first.
    void find_gone_members() {
        GoneMembers gone(cluster_.members, cluster_.path);
        if (cluster_.leader) {
            gone.add(*cluster_.leader, "leader", NamedIn::leader_key);
        }
        if (sync_) {
            gone.add(sync_->leader, "sync", NamedIn::sync_key);
            for (const std::string& name : sync_->standbys) {
                gone.add(name, "sync", NamedIn::sync_key);
            }
        }
        for (auto& [name, api] : read("failsafe", &read_failsafe)) {
            gone.add(name, "failsafe", NamedIn::other_key, api);
            cluster_.failsafe.push_back(name);
        }
        const auto history = read("history", &read_history).entries;
        if (find("history") != nullptr) {
            cluster_.timeline = history.empty() ? 1 : history.back().timeline + 1;
        }
        cluster_.promoted_at = history.empty() ? std::nullopt : time_of(history.back());
        if (!history.empty() && history.back().new_leader) {
            gone.add(*history.back().new_leader, "history", NamedIn::other_key);
        }
        for (const std::string& name : recent_leaders(history, cluster_.leader, wall_now())) {
            gone.add(name, "history", NamedIn::other_key);
        }
        for (const std::string& slot : status_.retain_slots) {
            gone.add_slot(slot);
        }
        cluster_.gone = std::move(gone).members();
        // The very first leader is in no history entry and had no predecessor.
        const bool is_first = history.empty() && cluster_.leader;
        const auto former = former_leaders(history, cluster_.leader, wall_now());
        for (GoneMember& member : cluster_.gone) {
            const auto is_member = [&](const std::string& name) {
                return slot_name_from_member_name(name) == slot_name_from_member_name(member.name);
            };
            member.may_have_led =
                !is_first && (former.has_unknown || std::ranges::any_of(former.names, is_member));
        }
    }

    std::map<std::string, StoredKey, std::less<>> keys_;
    std::map<std::string, std::shared_ptr<const ObjectFacts>> objects_;  ///< By key.
    RawKeys raw_keys_;
    Cluster cluster_;
    std::optional<SyncState> sync_;  ///< The key's content, even if synchronous mode is off.
    StatusKey status_;
};

}  // namespace

Cluster decode_cluster(std::string scope, std::string path, std::vector<Entry> keys,
                       RawKeys raw_keys) {
    return ClusterDecoder(std::move(scope), std::move(path), std::move(keys), raw_keys).decode();
}

bool has_same_facts(const Entry& left, const Entry& right) {
    const auto facts = [](const ObjectFacts& object) {
        return std::tie(object.pod, object.service_addresses, object.lock_expires_at);
    };
    return left.object && right.object ? facts(*left.object) == facts(*right.object)
                                       : left.object == right.object;
}

}  // namespace patroni::codec
