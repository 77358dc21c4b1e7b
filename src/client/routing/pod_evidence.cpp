#include "routing/pod_evidence.hpp"

#include "base/host.hpp"
#include "base/redirect.hpp"
#include "base/text.hpp"
#include "codec/pod_text.hpp"

#include <algorithm>
#include <utility>

namespace patroni::routing {
namespace {

constexpr const char* k_gone = "its pod is gone";
/// Some operators never use the name of a pod again.
constexpr std::size_t k_max_gone_pods = 100;

std::string published_host(const PublishedMember& member) {
    const auto postgres = published_postgres(member.api, member.postgres);
    return postgres ? postgres->host : "";
}

bool publishes_own_ip(const PublishedMember& member) {
    const std::string ip = member.pod ? address_bytes(member.pod->ip) : "";
    return !ip.empty() && ip == address_bytes(published_host(member));
}

/// The pod has finished, or waits for a new network. "Pending" only shows that no kubelet has
/// reported on it.
bool is_without_network(const PublishedMember& member) {
    return codec::is_down(member.pod) && member.pod->ip.empty() && member.pod->fault != "Pending";
}

}  // namespace

void PodEvidence::on_cluster(const Cluster& cluster) {
    if (records_.size() > cluster.members.size() + k_max_gone_pods) {
        std::erase_if(records_, [](const auto& entry) { return entry.second.absence == k_gone; });
    }
    for (auto& [name, record] : records_) {
        record.absence = k_gone;
        record.is_ready = false;
    }
    const bool do_pods_publish_own_ip = std::ranges::any_of(cluster.members, publishes_own_ip);
    for (const PublishedMember& member : cluster.members) {
        const auto key = cluster.keys.find("members/" + member.name);
        Record& record = records_[member.name];
        record.update(member, key != cluster.keys.end() ? key->second : StoredKey());
        if (member.postgres && is_without_network(member)) {
            record.absence = "its pod is in the state " + shown_word(member.pod->fault);
        } else if (record.has_lost_address(do_pods_publish_own_ip)) {
            record.absence =
                "its pod no longer has the address " + shown_word(published_host(member));
        } else {
            record.absence.clear();
        }
    }
}

void PodEvidence::Record::update(const PublishedMember& member, const StoredKey& newest) {
    const std::string earlier_pod_ip =
        std::exchange(pod_ip, member.pod ? address_bytes(member.pod->ip) : "");
    const std::string earlier_published_ip =
        std::exchange(published_ip, address_bytes(published_host(member)));
    const bool is_rewritten = newest.value != key.value;
    if (is_rewritten) {
        key = newest;
    }
    if (published_ip != earlier_published_ip) {
        host = Host::unknown;
    }
    if (publishes_own_ip(member)) {
        host = Host::of_pod;
    } else if (host == Host::unknown && is_rewritten && !pod_ip.empty() &&
               pod_ip == earlier_pod_ip) {
        host = Host::elsewhere;
    }
    is_ready = member.pod && member.pod->fault.empty();
}

/// A member can publish the address of a Service or a node. A client that has never seen the pod
/// with the address goes by the other pods, which have the same template.
bool PodEvidence::Record::has_lost_address(bool do_pods_publish_own_ip) const {
    if (published_ip.empty() || published_ip == pod_ip) {
        return false;
    }
    return host == Host::of_pod || (host == Host::unknown && do_pods_publish_own_ip);
}

std::string PodEvidence::absence(const std::string& member) const {
    const auto found = records_.find(member);
    return found != records_.end() ? found->second.absence : k_gone;
}

bool PodEvidence::is_ready(const std::string& member) const {
    const auto found = records_.find(member);
    return found != records_.end() && found->second.is_ready;
}

std::uint64_t PodEvidence::key_revision(const std::string& member) const {
    const auto found = records_.find(member);
    return found != records_.end() ? found->second.key.revision : 0;
}

}  // namespace patroni::routing
