#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::http_protocol {

/// The body of a response while it arrives. It grows in blocks: a single string would copy up to
/// 128 MiB when it grows, and delay all deadlines.
class BodyBuffer {
public:
    static constexpr std::size_t k_block_bytes = 1024 * 1024;

    void reserve(std::size_t bytes);
    void append(std::string_view bytes);

    std::size_t size() const noexcept { return size_; }
    /// Ignores white space; 0 if there is nothing else.
    char last_character() const noexcept;
    /// Returns the whole body and clears the buffer.
    std::string take();

private:
    std::string& last() { return blocks_.empty() ? first_ : blocks_.back(); }

    std::string first_;
    std::vector<std::string> blocks_;  ///< After the first.
    std::size_t size_ = 0;
};

}  // namespace patroni::http_protocol
