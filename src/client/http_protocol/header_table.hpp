#pragma once

namespace patroni::http_protocol {

/// Builds the parser's table of header names. Otherwise the first response builds it.
void prepare_header_table();

}  // namespace patroni::http_protocol
