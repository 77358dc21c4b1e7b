#pragma once

#include <patroni/types/discovery.hpp>

#include <optional>
#include <string_view>

namespace patroni::codec {

/// Parses the last part of registrator's key: `HOST:CONTAINER:PORT` with an optional `:udp`.
/// Returns nullopt if SERVICE_ID was set for the container.
std::optional<RegistratorIdentity> parse_registrator_id(std::string_view id);

/// Sets that part, and the names that follow from it. An existing `name` stays.
void set_registrator_id(DiscoveredMember& member, std::string_view id);

}  // namespace patroni::codec
