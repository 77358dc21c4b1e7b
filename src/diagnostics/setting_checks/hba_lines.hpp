#pragma once

#include "setting_checks/hba_fields.hpp"

#include <patroni/types/value.hpp>

#include <cstdint>
#include <string>
#include <vector>

namespace patroni::setting_checks {

struct HbaLine {
    std::size_t number = 0;  ///< Of the entry in the list where it ends, from 1.
    std::vector<HbaField> fields;
};

/// Returns the records of a list, without comments. Continued lines are joined.
std::vector<HbaLine> hba_records(const Value::Array& lines, std::int64_t version);

/// Why this version of PostgreSQL cannot load a pg_hba.conf with these strings as lines, which
/// keeps it from starting. Empty if no fault is certain: included files, regular expressions and
/// the methods of a build are unknown here. The result has no options of a line, because they can
/// be secret.
std::string hba_fault(const Value::Array& lines, std::int64_t version);

}  // namespace patroni::setting_checks
