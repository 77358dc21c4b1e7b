#pragma once

namespace patroni::protocol {

/// Builds the parser's table of header names. Otherwise the first response builds it.
void prepare_header_table();

}  // namespace patroni::protocol
