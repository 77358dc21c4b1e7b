// PyYAML's `safe_load` and `safe_dump`, for `patronictl show-config` and `edit-config`. The text
// must match the original's exactly, so that a diff shows only the user's changes.
#pragma once

#include "python/python_value.hpp"

#include <patroni/types/result.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace python {

/// Reads one document as PyYAML's safe_load does (YAML 1.1), with keys of any type, dates, binary
/// data and sets. An alias shares the container of its anchor. Error `config` has the line and
/// column; `file` is its endpoint.
patroni::Result<Value> load_yaml(std::string_view text, std::string_view file);

/// The defaults are patronictl's usual options.
struct YamlStyle {
    bool flow = false;        ///< `{a: [1, 2]}` instead of one line per key.
    std::size_t width = 200;  ///< A text is folded at the first blank after this column.
    bool sort_keys = true;    ///< Keys that Python cannot compare keep their order.
};

/// Writes the same text as PyYAML's safe_dump(default_flow_style=flow, allow_unicode=True,
/// width=width, sort_keys=sort_keys), which ends with a line break. Error `unsupported` for a value
/// that YAML cannot represent, such as an interval or a decimal.
patroni::Result<std::string> dump_yaml(const Value& value, const YamlStyle& style = {});

}  // namespace python
