#include "patroni-router/pause_file.hpp"

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace patroni::router {
namespace {

std::uint64_t little_endian(std::string_view bytes) {
    std::uint64_t number = 0;
    for (std::size_t i = 0; i < bytes.size(); ++i) {
        number |= std::uint64_t{static_cast<unsigned char>(bytes[i])} << (8 * i);
    }
    return number;
}

/// This is MurmurHash64A with the seed of libstdc++, whose `std::hash` the first release used.
std::uint64_t stable_hash(std::string_view text) {
    constexpr std::uint64_t k_seed = 0xc70f6907;
    constexpr std::uint64_t k_factor = 0xc6a4a7935bd1e995;
    constexpr std::size_t k_block = 8;
    const auto mixed = [](std::uint64_t value) { return value ^ (value >> 47U); };
    std::uint64_t hash = k_seed ^ (text.size() * k_factor);
    for (; text.size() >= k_block; text.remove_prefix(k_block)) {
        hash ^= mixed(little_endian(text.substr(0, k_block)) * k_factor) * k_factor;
        hash *= k_factor;
    }
    if (!text.empty()) {
        hash = (hash ^ little_endian(text)) * k_factor;
    }
    return mixed(mixed(hash) * k_factor);
}

}  // namespace

std::string pause_file_name(const std::string& pgbouncer, const std::string& database) {
    return "paused-" + std::to_string(stable_hash(pgbouncer + " " + database));
}

}  // namespace patroni::router
