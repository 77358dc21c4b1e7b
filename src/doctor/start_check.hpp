#pragma once

#include "doctor/server_facts.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace patroni::doctor {

/// Why a stopped PostgreSQL on this host could not start. Its first errors are not in its log,
/// because they come before the log is open.
struct StartCheck {
    std::vector<LogError> errors = {};                ///< In its configuration.
    std::uint64_t shared_buffers = 0;                 ///< In bytes; 0 if unknown.
    std::uint64_t memory = 0;                         ///< Of the host, in bytes.
    std::vector<std::string> missing_libraries = {};  ///< In `shared_preload_libraries`.
    std::string missing_certificate = {};             ///< The certificate or the key of the server.
    std::string other_libraries = {};                 ///< The same setting without them.
};

/// The directories of the PostgreSQL on this host.
struct Installation {
    std::string programs;  ///< Empty: the search path.
    std::string data;
    std::string configuration;  ///< Has postgresql.conf.
};

// Both functions use `postgres -C`, which starts no server and changes nothing.

/// Returns the value that a parameter would have at the next start; empty if that is unknown.
std::string read_parameter(const Installation& installation, const char* name);

StartCheck check_start(const Installation& installation);

}  // namespace patroni::doctor
