#pragma once

#include <patroni/seeds.hpp>
#include <patroni/types/result.hpp>

#include <functional>
#include <string>

namespace patroni::client_config {

/// Notes that the credentials of `seeds` came from this file or directory, so that a client can
/// read them again. `read` gets the absolute path. A pipe or a device can be read only once, so it
/// is not noted.
void set_credential_origin(Seeds& seeds, const std::string& path,
                           std::function<Result<Seeds>(const std::string& path)> read);

}  // namespace patroni::client_config
