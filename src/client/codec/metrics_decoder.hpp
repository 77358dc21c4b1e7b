#pragma once

#include <patroni/types/metrics.hpp>
#include <patroni/types/result.hpp>

#include <string_view>

namespace patroni::codec {

/// Decodes `GET /metrics` (Patroni >= 2.1.0): Prometheus' text format 0.0.4, with a space before
/// labels, "None" as a value, and comments between HELP and TYPE.
///
/// Error `decode` for a malformed or incomplete line (the message has its number) or no samples.
/// Error `limit` for more than 65536 samples or families, or 64 labels.
Result<Metrics> decode_metrics(std::string_view body);

}  // namespace patroni::codec
