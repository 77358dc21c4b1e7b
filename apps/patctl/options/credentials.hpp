#pragma once

#include <patroni/types/secret.hpp>

#include <optional>
#include <string>

namespace patctl {

/// Credentials that a program has passed as values. Options that name a file take precedence.
struct Credentials {
    struct Login {
        std::string user;
        patroni::Secret password;
    };

    std::optional<Login> api = std::nullopt;
    std::optional<Login> dcs = std::nullopt;
    patroni::Secret consul_token = {};
};

}  // namespace patctl
