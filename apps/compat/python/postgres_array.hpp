// For postgres_value.cpp: arrays in PostgreSQL's text format.
#pragma once

#include "python/python_value.hpp"

#include <patroni/types/result.hpp>

#include <functional>
#include <string_view>

namespace python {

/// Reads an array such as `{1,NULL}`, `{{1,2},{3,4}}` or `[0:1]={1,2}` into a list, which can be
/// nested. `item` converts the text of each item. Error `decode` if the text is not an array, or
/// the Error of `item`.
patroni::Result<Value> postgres_array(
    std::string_view text, const std::function<patroni::Result<Value>(std::string_view)>& item);

}  // namespace python
