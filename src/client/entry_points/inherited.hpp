#pragma once

// Objects that a child process has inherited through `fork`. They share their sockets and their
// epoll instance with the parent, and a thread that no longer exists may hold their locks. So the
// child must neither use nor destroy them.

#include "base/owning_process.hpp"

#include <patroni/error.hpp>
#include <patroni/types/operation.hpp>

#include <memory>
#include <utility>

namespace patroni {

/// Throws Failure (config) in a child process.
inline void refuse_if_inherited(const OwningProcess& owner) {
    if (owner.is_inherited()) {
        throw Failure(Error{.kind = ErrorKind::config,
                            .message = "this libpatroni object belongs to the parent process. "
                                       "Create a new one after fork()"});
    }
}

/// In a child process, gives up `impl` without destroying it. `impl` may be empty.
template <class Impl>
void abandon_if_inherited(std::unique_ptr<Impl>& impl) noexcept {
    if (impl && impl->owner().is_inherited()) {
        [[maybe_unused]] const Impl* abandoned = impl.release();
    }
}

/// Returns a handle whose `cancel` has no effect in a child process.
inline Operation only_for(OwningProcess owner, Operation operation) {
    return Operation([owner, operation = std::move(operation)]() mutable {
        if (!owner.is_inherited()) {
            operation.cancel();
        }
    });
}

}  // namespace patroni
