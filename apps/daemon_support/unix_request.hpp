#pragma once

#include <patroni/types/result.hpp>

#include <chrono>
#include <string>
#include <string_view>

namespace patroni::daemon_support {

/// Sends a text to a unix socket, and returns everything that the server sends until it closes the
/// connection. Blocks for `limit` at most. Errors: unreachable timeout limit.
Result<std::string> send_unix_request(const std::string& path, std::string_view text,
                                      std::chrono::seconds limit);

}  // namespace patroni::daemon_support
