#pragma once

#include "base/system.hpp"

namespace patroni {

/// Remembers the process that created an object. It needs no hook of `fork`.
class OwningProcess {
public:
    /// True in a child process, which has only a copy of the object.
    bool is_inherited() const noexcept { return process_id() != id_; }

private:
    pid_t id_ = process_id();
};

}  // namespace patroni
