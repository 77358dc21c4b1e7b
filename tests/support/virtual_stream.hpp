#pragma once

#include "support/virtual_world.hpp"

namespace patroni::testing {

/// Implements `transport::VirtualIo::connect` with a VirtualSocket.
Operation connect_stream(VirtualClient& client, VirtualPort& port,
                         transport::VirtualIo::Connected done);

}  // namespace patroni::testing
