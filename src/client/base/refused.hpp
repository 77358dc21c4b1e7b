#pragma once

#include <patroni/error.hpp>

#include <string>
#include <utility>

namespace patroni {

/// Returns an Error about the state of the cluster.
inline Error refused(std::string message) {
    return Error{.kind = ErrorKind::conflict, .message = std::move(message)};
}

}  // namespace patroni
