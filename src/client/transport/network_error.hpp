#pragma once

#include <patroni/error.hpp>

#include <string>
#include <string_view>
#include <system_error>

namespace patroni::transport {

/// Returns the Error for a failed connect(): `connect_refused`, `unreachable`, `timeout`, `reset`,
/// or `limit` if this process has no file descriptors left. `address` is for the message.
Error connect_error(std::error_code code, std::string_view address);

/// Sets the endpoint, except in an error about a local file such as a certificate.
void locate(Error& error, std::string server);

}  // namespace patroni::transport
