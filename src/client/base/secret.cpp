#include "base/system.hpp"

#include <patroni/types/secret.hpp>

namespace patroni {

// Short strings are stored inside the object, where a plain move would leave the secret.
Secret::Secret(Secret&& other) noexcept : text_(std::move(other.text_)) {
    other.wipe();
}

Secret& Secret::operator=(Secret&& other) noexcept {
    if (this != &other) {
        wipe();
        text_ = std::move(other.text_);
        other.wipe();
    }
    return *this;
}

Secret& Secret::operator=(const Secret& other) {
    if (this != &other) {
        wipe();
        text_ = other.text_;
    }
    return *this;
}

Secret::~Secret() {
    wipe();
}

void Secret::wipe() noexcept {
    // Includes the capacity, where an earlier, longer text can remain.
    text_.resize(text_.capacity());
    wipe_memory(text_.data(), text_.size());
    text_.clear();
}

}  // namespace patroni
