#pragma once

#include "dcs/backend.hpp"

#include <memory>

namespace patroni::dcs::kubernetes {

/// Error `config`: the file of the token is unreadable, or there are too many namespaces.
Result<std::shared_ptr<Backend>> make_backend(transport::HttpClient& http, const Seeds& seeds);

}  // namespace patroni::dcs::kubernetes
