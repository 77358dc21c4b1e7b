#pragma once

#include "client_config/configuration.hpp"

#include <patroni/types/discovery.hpp>

#include <optional>

namespace patroni::client_config {

/// The member that a patroni.yml configures; nullopt for any other file. It can list the other
/// members if the DCS does not respond to this host.
std::optional<DiscoveredMember> own_member(const Configuration& configuration);

}  // namespace patroni::client_config
