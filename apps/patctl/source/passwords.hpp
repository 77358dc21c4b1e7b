#pragma once

#include "patctl/options/options.hpp"
#include "patctl/terminal.hpp"

#include <patroni/seeds.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/secret.hpp>

#include <optional>
#include <string>

namespace patctl {

struct PasswordOption {
    const char* user_option;
    const char* file_option;
    std::string user;
    const std::optional<std::string>& file;
};

/// Reads the first line of the file ("-": standard input), or asks on the terminal. No option takes
/// the password itself, because every user of the host can read arguments.
patroni::Result<patroni::Secret> read_password(const PasswordOption& option, Terminal& terminal);

/// Sets the login or the token of the DCS, if the options have one.
patroni::Result<void> read_dcs_credentials(const Options& options, Terminal& terminal,
                                           patroni::Seeds& seeds);

}  // namespace patctl
