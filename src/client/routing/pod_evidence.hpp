#pragma once

#include <patroni/types/cluster.hpp>

#include <cstdint>
#include <map>
#include <string>

namespace patroni::routing {

/// What the pods of one cluster show about their members (R14). In Kubernetes, a member key is an
/// annotation of the pod. It never expires, even when another pod has its address.
///
/// No I/O and no clock.
class PodEvidence {
public:
    /// Needs `Cluster::keys`.
    void on_cluster(const Cluster& cluster);

    /// Why the member is not at its published address: "its pod is gone". Empty if it may be there.
    std::string absence(const std::string& member) const;
    bool is_ready(const std::string& member) const;
    /// The revision with which the annotation has changed. The kubelet changes that of the pod too.
    std::uint64_t key_revision(const std::string& member) const;

private:
    /// Whether the published host is the IP address of the pod.
    enum class Host {
        unknown,
        of_pod,     ///< The pod was seen with it.
        elsewhere,  ///< Patroni has published it while the pod had another one.
    };
    struct Record {
        std::string absence;
        bool is_ready = false;
        StoredKey key;
        std::string published_ip;  ///< As bytes; empty for a host name.
        std::string pod_ip;        ///< As bytes.
        Host host = Host::unknown;

        void update(const PublishedMember& member, const StoredKey& newest);
        bool has_lost_address(bool do_pods_publish_own_ip) const;
    };

    /// Includes pods that are gone, because a restored pod has its old annotation.
    std::map<std::string, Record> records_;
};

}  // namespace patroni::routing
