#include "codec/source_name.hpp"

#include "base/text.hpp"

#include <cstdint>
#include <utility>

namespace patroni::codec {

std::string source_name(const Seeds& source) {
    const Seeds::KubernetesAccess& kubernetes = source.kubernetes;
    const std::pair<std::string_view, std::string> parts[] = {
        {"path", kubernetes.path},
        // Tunnels can use the same local port, and K3s names every context "default", but each
        // cluster has its own CA.
        {"login", kubernetes.login},
        {"ca", source.kind != Seeds::Kind::kubernetes || source.tls.ca_file.empty()
                   ? ""
                   : name_hash(source.tls.ca_file)},
        {"node", kubernetes.node},
        {"labels", joined(kubernetes.labels, ",",
                          [](const auto& label) { return label.first + "=" + label.second; })},
        {"datacenter", source.consul_options.datacenter},
        {"members", source.registrator_options.members_use_tls ? "https" : ""},
        {"srv-suffix", source.etcd_options.srv_suffix},
        {"exhibitors", joined(source.zookeeper_options.exhibitors, ",", &Origin::text)},
        {"server-name", source.tls.server_name},
        {"proxy", source.endpoints.empty() || !source.endpoints.front().way
                      ? ""
                      : source.endpoints.front().way->text()}};
    std::string name =
        std::string(to_string(source.kind)) + " " + joined(source.endpoints, ",", &Origin::text) +
        " " + source.etcd_options.srv_domain + " " + source.zookeeper_options.chroot + " " +
        source.registrator_options.directory + " " + source.name_space + " " + source.scope;
    for (const auto& [what, value] : parts) {
        name += value.empty() ? "" : " " + std::string(what) + "=" + value;
    }
    return name;
}

std::string source_of_site(Seeds source) {
    if (source.kind == Seeds::Kind::api || source.kind == Seeds::Kind::members) {
        return {};
    }
    source.scope.clear();
    return name_hash(source_name(source));
}

std::uint64_t stable_hash(std::string_view text, std::uint64_t before) {
    std::uint64_t hash = before;
    for (const char c : text) {
        hash = (hash ^ static_cast<unsigned char>(c)) * 0x100000001b3U;
    }
    return hash;
}

std::string name_hash(std::string_view name) {
    return std::to_string(stable_hash(name));
}

}  // namespace patroni::codec
