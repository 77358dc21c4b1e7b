#pragma once

#include <patroni/value.hpp>

#include <cstdint>
#include <string>

namespace patroni::settings {

/// Why this version of PostgreSQL cannot load a pg_hba.conf with these strings as lines, which
/// keeps it from starting. Empty if no fault is certain: included files, regular expressions and
/// the methods of a build are unknown here. The result has no options of a line, because they can
/// be secret.
std::string hba_fault(const Value::Array& lines, std::int64_t version);

/// False if no line can admit a replica on another host.
bool may_admit_replicas(const Value::Array& lines);

}  // namespace patroni::settings
