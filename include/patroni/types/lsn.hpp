#pragma once

#include <patroni/detail/printing.hpp>

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace [[gnu::visibility("default")]] patroni {

/// A position in PostgreSQL's write-ahead log (WAL), in bytes. PostgreSQL prints it as "0/6000060".
/// Patroni's REST API and keys use plain numbers. Compare positions only within one timeline.
class Lsn {
public:
    constexpr Lsn() = default;
    explicit constexpr Lsn(std::uint64_t bytes) : bytes_(bytes) {}

    constexpr std::uint64_t bytes() const noexcept { return bytes_; }

    /// In PostgreSQL's format: "0/6000060".
    std::string text() const;

    /// Parses PostgreSQL's format. nullopt for anything else, such as Patroni's "unknown".
    static std::optional<Lsn> parse(std::string_view text);

    friend constexpr auto operator<=>(Lsn, Lsn) = default;

private:
    std::uint64_t bytes_ = 0;
};

/// The number of bytes that `behind` is behind `ahead`; 0 if it is not behind.
constexpr std::uint64_t lag_bytes(Lsn ahead, Lsn behind) noexcept {
    return ahead > behind ? ahead.bytes() - behind.bytes() : 0;
}

}  // namespace patroni
