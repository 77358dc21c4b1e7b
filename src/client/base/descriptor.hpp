#pragma once

#include <unistd.h>
#include <utility>

namespace patroni {

/// Owns a file descriptor.
class Descriptor {
public:
    Descriptor() = default;
    explicit Descriptor(int number) noexcept : number_(number) {}
    Descriptor(Descriptor&& other) noexcept : number_(other.release()) {}
    Descriptor& operator=(Descriptor&& other) noexcept {
        close();
        number_ = other.release();
        return *this;
    }
    ~Descriptor() { close(); }

    /// -1: none.
    int number() const noexcept { return number_; }
    int release() noexcept { return std::exchange(number_, -1); }
    void close() noexcept {
        if (number_ >= 0) {
            ::close(release());
        }
    }

private:
    int number_ = -1;
};

}  // namespace patroni
