#pragma once

#include "doctor/server_facts.hpp"

#include <chrono>
#include <string>

namespace patroni::doctor {

/// Reads what a PostgreSQL reports about itself: read-only, through one connection, for `limit` at
/// most. `login` has the host, the port and the credentials.
ServerFacts read_server(std::string member, postgres::Parameters login,
                        std::chrono::milliseconds limit);

}  // namespace patroni::doctor
