// psycopg2 converts each value of a query to a Python object, and patronictl prints that object:
// `t` becomes `True`, and an interval "1 day, 2:03:04".
#pragma once

#include "python/python_value.hpp"

#include <patroni/types/result.hpp>

#include <cstdint>
#include <string_view>

namespace python {

/// Converts a value in PostgreSQL's text format. `type` is the OID of its type. psycopg2 converts
/// numbers, dates, intervals, JSON, and arrays and ranges of these. Other types stay text. Error
/// `decode` for a value that Python cannot represent, such as the year 10000. Error `unsupported`
/// for a format that psycopg2 cannot read either, such as dates with a `DateStyle` other than ISO.
patroni::Result<Value> postgres_value(std::uint32_t type, std::string_view text);

}  // namespace python
