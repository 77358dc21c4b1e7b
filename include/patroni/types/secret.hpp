#pragma once

#include <string>
#include <utility>

namespace [[gnu::visibility("default")]] patroni {

/// A password or token. It has no operators for printing or comparison, so it cannot be logged by
/// accident. Its memory is overwritten on destruction and assignment. The caller must clear the
/// string that it was created from.
class Secret {
public:
    Secret() = default;
    explicit Secret(std::string text) : text_(std::move(text)) {}
    Secret(const Secret&) = default;
    Secret& operator=(const Secret& other);
    Secret(Secret&& other) noexcept;
    Secret& operator=(Secret&& other) noexcept;
    ~Secret();

    bool empty() const noexcept { return text_.empty(); }
    /// Use it only in the request that needs it.
    const std::string& reveal() const& noexcept { return text_; }
    /// A temporary returns a copy.
    std::string reveal() const&& { return text_; }

private:
    void wipe() noexcept;

    std::string text_;
};

}  // namespace patroni
