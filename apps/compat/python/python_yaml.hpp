// YAML with Python's types, for `patronictl show-config` and `edit-config`.
#pragma once

#include "python/python_value.hpp"

#include <patroni/types/result.hpp>

#include <string>
#include <string_view>

namespace python {

/// Reads one document as PyYAML's safe_load does (YAML 1.1), with keys of any type, dates, binary
/// data and sets. An alias shares the container of its anchor. Error `config` has the line and
/// column; `file` is its endpoint.
patroni::Result<Value> load_yaml(std::string_view text, std::string_view file);

/// Writes YAML in the layout of patronictl: sorted keys, and lines folded after column 200. With
/// `flow` it is in braces. Dates and keys become strings. Error `unsupported` for other values that
/// JSON lacks, such as an interval or a set.
patroni::Result<std::string> dump_yaml(const Value& value, bool flow = false);

}  // namespace python
