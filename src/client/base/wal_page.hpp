#pragma once

#include <cstdint>

namespace patroni {

constexpr std::uint64_t k_wal_page_bytes = 8192;

}  // namespace patroni
