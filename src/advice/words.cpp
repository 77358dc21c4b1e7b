#include "advice/words.hpp"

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
    const std::size_t slash = cluster.find('/');
    std::string text = "patctl " + std::string(command) + options;
    if (!cluster.empty()) {
        text += " " + shell_word(cluster.substr(0, slash));
    }
    if (slash != std::string::npos) {
        text += " --group " + shell_word(cluster.substr(slash + 1));
    }
    return text;
}

}  // namespace patroni::advice
