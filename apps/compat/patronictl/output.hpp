#pragma once

#include "patronictl/session.hpp"
#include "python/pretty_table.hpp"
#include "python/python_value.hpp"

#include <patroni/types/value.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace patronictl {

using Cell = python::Value;

/// Rows and their output format, for `print_output`.
struct Output {
    /// Without columns, the table has the headings "Field 1" and so on, and tsv has no header line.
    std::vector<python::PrettyTable::Column> columns;
    std::vector<std::vector<Cell>> rows;
    std::string_view format = "pretty";  ///< pretty, topology, tsv, json, yaml, yml.
    /// Printed above the table. With a title, json and yaml omit empty cells.
    std::string title = {};
    std::string_view delimiter = "\t";
    bool is_query_result = false;
};

/// Prints on standard output. An unknown format prints nothing, as in patronictl, where `query
/// --format` accepts any text.
void print_output(const Session& session, const Output& output);

/// YAML in patronictl's format: sorted keys, and lines folded after column 200. With `flow` it is
/// in braces on one line. Throws Fail for a value that YAML cannot represent.
std::string config_yaml(const python::Value& value, bool flow = false);
std::string config_yaml(const patroni::Value& value, bool flow = false);

}  // namespace patronictl
