#pragma once

#include <patroni/types/discovery.hpp>

#include <memory>
#include <utility>

namespace patroni {

/// The friend of Known, MemberHealth, ClusterStatus and Monitor. Only the source that defines the
/// private type of each one uses it.
struct [[gnu::visibility("hidden")]] StatusAccess {
    /// nullptr unless the library has filled the object.
    template <class Owner>
    static const auto* notes(const Owner& owner) noexcept {
        return owner.notes_.get();
    }

    /// Copies of `owner` keep their notes.
    template <class Owner, class... Fields>
    static void set_notes(Owner& owner, Fields&&... fields) {
        owner.notes_ =
            std::make_shared<const typename Owner::Notes>(std::forward<Fields>(fields)...);
    }

    template <class Owner>
    static const auto& impl(Owner& owner) noexcept {
        return owner.impl_;
    }
};

}  // namespace patroni
