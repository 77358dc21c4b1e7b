#pragma once

#include <patroni/types/operation.hpp>

#include <memory>

namespace patroni {

/// Returns a handle that calls `cancel` of a running operation. It does not keep the operation
/// alive.
template <class T>
Operation operation_of(const std::shared_ptr<T>& running) {
    return Operation([weak = std::weak_ptr<T>(running)] {
        if (const auto alive = weak.lock()) {
            alive->cancel();
        }
    });
}

}  // namespace patroni
