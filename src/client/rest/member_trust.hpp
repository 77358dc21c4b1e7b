// Which members may get the password of the REST API.
#pragma once

#include <patroni/seeds.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/url.hpp>

#include <string>

namespace patroni::rest {

/// Error `config` if a password would go to a member with http that a host with https has listed.
/// Without a `user`, no password is sent.
Result<void> check_trust(const Seeds& seeds, const std::string& user, const Origin& api);

}  // namespace patroni::rest
