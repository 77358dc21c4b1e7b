#include "client_config/own_member.hpp"

#include <string>
#include <string_view>
#include <utility>

namespace patroni::client_config {

std::optional<DiscoveredMember> own_member(const Configuration& configuration) {
    const auto text = [&](std::string_view path) {
        const Value* value = configuration.find(path);
        const std::string* found = value != nullptr ? value->if_string() : nullptr;
        return found != nullptr ? *found : std::string();
    };
    auto address = parse_host_port(text("restapi.connect_address"), 8008);
    if (!address || text("scope").empty() || text("name").empty()) {
        return std::nullopt;
    }
    return DiscoveredMember{.name = text("name"),
                            .scope = text("scope"),
                            .api = Origin{!text("restapi.certfile").empty(), *std::move(address)},
                            .postgres = {},
                            .registrator = {}};
}

}  // namespace patroni::client_config
