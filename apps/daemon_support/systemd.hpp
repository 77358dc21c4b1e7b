#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patroni::daemon_support {

/// Sends "READY=1", "RELOADING=1" or "STOPPING=1" to systemd, if the unit has Type=notify.
void notify_systemd(std::string_view state);

/// The listening sockets that systemd passes to this service, by FileDescriptorName=. Only the
/// first call returns them.
std::vector<std::pair<std::string, int>> sockets_of_systemd();

}  // namespace patroni::daemon_support
