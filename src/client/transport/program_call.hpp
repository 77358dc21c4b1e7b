#pragma once

#include "transport/http_client.hpp"

#include <string>
#include <vector>

namespace patroni::transport {

/// Runs a program without blocking the loop, and returns its output with its errors. `variables`
/// are added to those of this process. The program is killed at the deadline, when the operation is
/// cancelled, and with `http`. Errors: timeout cancelled limit, or it cannot be started.
Operation call_program(HttpClient& http, std::vector<std::string> words,
                       const std::vector<std::string>& variables, SteadyTime deadline,
                       Callback<void(Result<std::string>)> done);

}  // namespace patroni::transport
