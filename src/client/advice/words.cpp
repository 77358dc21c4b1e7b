#include "advice/words.hpp"

#include "base/cluster_name.hpp"
#include "base/text.hpp"

#include <algorithm>

namespace patroni::advice {

/// "sync_standby" is printed as "sync standby".
std::string role_text(const MemberHealth& member) {
    if (member.role == Role::unknown) {
        return member.role_reported.empty() ? "?" : escape_untrusted(member.role_reported);
    }
    std::string text(to_string(member.role));
    std::replace(text.begin(), text.end(), '_', ' ');
    return text;
}

std::string store_name(std::string_view source) {
    if (source == "zookeeper") {
        return "ZooKeeper";
    }
    if (source == "consul") {
        return "Consul";
    }
    if (source == "kubernetes") {
        return "Kubernetes";
    }
    return "etcd";
}

std::string command_text(std::string_view command, const std::string& options,
                         const std::string& cluster) {
    const ClusterName name = ClusterName::parse(cluster);
    std::string text = "patctl " + std::string(command) + options;
    if (!cluster.empty()) {
        text += " " + shell_word(name.scope);
    }
    if (name.group) {
        text += " --group " + std::to_string(*name.group);
    }
    return text;
}

}  // namespace patroni::advice
