#pragma once

#include <string_view>

namespace patroni {

/// PostgreSQL's SSLRequest. The server responds with "S" or "N", before any login.
inline constexpr std::string_view k_postgres_tls_request{"\0\0\0\x08\x04\xd2\x16\x2f", 8};

}  // namespace patroni
