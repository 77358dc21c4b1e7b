#pragma once

#include <utility>

namespace patroni {

/// For a static variable. The thread of a global Monitor can still use it during `exit`.
template <class T>
union NeverDestroyed {
    NeverDestroyed() : value() {}
    explicit NeverDestroyed(T initial) : value(std::move(initial)) {}
    NeverDestroyed(const NeverDestroyed&) = delete;
    NeverDestroyed& operator=(const NeverDestroyed&) = delete;
    ~NeverDestroyed() {}  // NOLINT(modernize-use-equals-default): that would delete it.

    T value;
};

}  // namespace patroni
