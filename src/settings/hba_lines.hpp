#pragma once

#include <patroni/value.hpp>

#include <string>

namespace patroni::settings {

/// Why PostgreSQL cannot load a pg_hba.conf with these lines, which keeps it from starting. Empty
/// if no fault is certain. The result has no options of a line, because they can be secret.
std::string hba_fault(const Value::Array& lines);

}  // namespace patroni::settings
