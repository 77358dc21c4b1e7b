#pragma once

#include <patroni/types/value.hpp>

#include <memory>
#include <string_view>

namespace patroni {

/// Like `Value::find`, but returns a copy, so `object` can be a temporary.
inline std::unique_ptr<const Value> field_of(const Value& object, std::string_view key) {
    const Value* found = object.find(key);
    return found != nullptr ? std::make_unique<const Value>(*found) : nullptr;
}

}  // namespace patroni
