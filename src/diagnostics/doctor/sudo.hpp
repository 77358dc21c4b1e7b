// Changes the user of a shell with sudo.
#pragma once

#include "doctor/shell_channel.hpp"

#include <patroni/types/result.hpp>
#include <patroni/types/secret.hpp>

#include <atomic>
#include <optional>
#include <string>

namespace patroni::doctor {

/// Shared by the threads of all hosts.
struct SudoLogin {
    std::string user;
    std::optional<Secret> password = {};
    std::atomic<bool> lacks_password = false;  ///< Set if a host has demanded one.
};

/// Starts `shell`, a command of sh that ends with `exec sh`, as the user of `login`. The password
/// is sent only after sudo has asked for it, only once, and on its standard input. Error
/// unauthorized: sudo has refused.
Result<void> change_user(ShellChannel& channel, SudoLogin& login, const std::string& shell);

}  // namespace patroni::doctor
