#pragma once

#include <cstdint>
#include <string>

namespace patroni {

/// Formats a size: "0", "812 B", "200 kB", "1.3 MB". A unit has 1024 of the previous one, as in
/// PostgreSQL's pg_size_pretty.
std::string byte_size_text(std::uint64_t bytes);

}  // namespace patroni
