#pragma once

#include <patroni/types/result.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace patroni::http_protocol {

/// Error kinds: `limit` if the result is larger than `max_bytes`, `protocol` if the data is
/// damaged.
Result<std::string> gunzip(std::string_view compressed, std::size_t max_bytes);

}  // namespace patroni::http_protocol
