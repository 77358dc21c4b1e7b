#pragma once

#include <patroni/status.hpp>
#include <patroni/types/value.hpp>

namespace patroni::advice {

/// Returns patroni.status/1. It has each claim of the text of `patctl status` as a field.
Value status_document(const StatusReport& report);

}  // namespace patroni::advice
