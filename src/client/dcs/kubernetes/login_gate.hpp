#pragma once

#include "base/proxy.hpp"
#include "dcs/kubernetes/token_source.hpp"

#include <memory>

namespace patroni::dcs::kubernetes {

/// For the origin of an API server whose credentials come from a program. It holds each request
/// while that program is needed, without blocking the loop, and then adds the token or certificate.
std::shared_ptr<const Proxy> make_login_gate(std::shared_ptr<TokenSource> tokens);

}  // namespace patroni::dcs::kubernetes
