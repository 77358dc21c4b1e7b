#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::dcs::zookeeper {

// Jute is ZooKeeper's format: numbers have their highest byte first, texts follow their length.

class JuteWriter {
public:
    void put_bool(bool value) { bytes_ += static_cast<char>(value ? 1 : 0); }
    void put_int(std::int32_t value);
    void put_long(std::int64_t value);
    /// A text or a buffer.
    void put_text(std::string_view text);

    std::string take() { return std::move(bytes_); }

private:
    std::string bytes_;
};

/// After a missing or invalid field, all further ones are empty. Read the whole message, then check
/// is_broken().
class JuteReader {
public:
    explicit JuteReader(std::string_view bytes) : bytes_(bytes) {}

    /// The limit for all lists of a message together. In memory, a short text takes up to ten times
    /// its size.
    static constexpr std::size_t k_max_texts = 1'000'000;

    bool is_broken() const noexcept { return is_broken_; }
    bool has_too_many_texts() const noexcept { return texts_ > k_max_texts; }
    bool at_end() const noexcept { return bytes_.empty(); }

    bool read_bool();
    std::int32_t read_int();
    std::int64_t read_long();
    /// Valid as long as the message. Empty for null.
    std::string_view read_text();
    std::vector<std::string> read_texts();

private:
    std::string_view read(std::size_t count);

    std::string_view bytes_;
    std::size_t texts_ = 0;
    bool is_broken_ = false;
};

}  // namespace patroni::dcs::zookeeper
