// Python's `json.dumps` for PostgreSQL rows and YAML documents. For values that were read from
// JSON, use `patroni::codec::to_json`.
#pragma once

#include "codec/json.hpp"
#include "python/python_value.hpp"

#include <patroni/types/result.hpp>

#include <string>

namespace python {

/// Converts a value to JSON. Numeric keys become strings. `NaN` and `Infinity` are written as
/// words, although they are not valid JSON. Error `unsupported` for a date, binary data or a set.
patroni::Result<patroni::Value> to_json_value(const Value& value);

/// `json.dumps(value)`.
patroni::Result<std::string> dump_json(
    const Value& value, patroni::codec::JsonStyle style = patroni::codec::JsonStyle::python);

}  // namespace python
