#include "patronictl/output.hpp"

#include "base/text.hpp"
#include "patctl/render/words.hpp"
#include "python/python_json.hpp"
#include "python/python_text.hpp"
#include "python/python_yaml.hpp"

#include <algorithm>

namespace patronictl {
namespace {

/// Rows as objects, for json and yaml. Tables with a title omit empty cells, so a member has only
/// the fields with a value.
python::Value elements_of(const Output& output) {
    python::Value::List elements;
    for (const auto& row : output.rows) {
        python::Value::Dict element;
        for (std::size_t i = 0; i < output.columns.size() && i < row.size(); ++i) {
            if (output.title.empty() || !python::str(row[i]).empty()) {
                element.set(python::Value(output.columns[i].name), row[i]);
            }
        }
        elements.emplace_back(std::move(element));
    }
    return python::Value(std::move(elements));
}

/// patronictl prints the cells unescaped, including tabs and line breaks. patctl escapes them,
/// except for the result of a query.
void print_tsv(const Session& session, const Output& output) {
    std::string text;
    for (std::size_t i = 0; i < output.columns.size(); ++i) {
        text += (i == 0 ? std::string() : std::string(output.delimiter)) + output.columns[i].name;
    }
    text += output.columns.empty() ? "" : "\n";
    for (const auto& row : output.rows) {
        std::vector<std::string> cells;
        for (const Cell& cell : row) {
            cells.push_back(python::str(cell));
        }
        text += session.is_patctl() && !output.is_query_result
                    ? patctl::render::tsv_line(cells)
                    : patroni::joined(cells, output.delimiter) + "\n";
    }
    session.streams().out(text);
}

/// True for bytes, also within a list. prettytable copies its rows, and Python cannot copy a
/// `memoryview`.
bool is_memory(const Cell& cell) {
    if (const auto* list = cell.if_list()) {
        return std::ranges::any_of(*list, is_memory);
    }
    const auto* other = cell.if_other();
    return other != nullptr && other->str.starts_with("<memory at ");
}

/// Names, tags and query results are untrusted, so they are escaped for a terminal. This comes
/// before the layout, because the column widths depend on the escaped text.
void print_pretty(const Session& session, const Output& output) {
    const bool is_escaped = session.streams().out_is_terminal || session.is_patctl();
    const auto shown = [&](std::string text) {
        return is_escaped ? patroni::escape_lines(text) : std::move(text);
    };
    python::PrettyTable table;
    table.title = shown(output.title);
    table.columns = output.columns;
    for (auto& column : table.columns) {
        column.name = shown(std::move(column.name));
    }
    const std::size_t fields = output.rows.empty() ? 0 : output.rows.front().size();
    while (output.columns.empty() && table.columns.size() < fields) {
        table.columns.push_back({"Field " + std::to_string(table.columns.size() + 1)});
    }
    for (const auto& row : output.rows) {
        std::vector<std::string> cells;
        for (const auto& cell : row) {
            if (is_memory(cell)) {
                throw Fail("A table cannot show bytea: encode() makes a text of it");
            }
            cells.push_back(shown(python::str(cell)));
            const auto* text = cell.if_text();
            table.rule_between_rows = table.rule_between_rows ||
                                      (text != nullptr && text->find('\n') != std::string::npos);
        }
        table.rows.push_back(std::move(cells));
    }
    session.streams().out(table.text());
}

}  // namespace

std::string config_yaml(const python::Value& value, bool flow) {
    auto text = python::dump_yaml(value, flow);
    if (!text) {
        throw Fail(text.error().message);
    }
    return std::move(*text);
}

std::string config_yaml(const patroni::Value& value, bool flow) {
    return config_yaml(python::Value(value), flow);
}

void print_output(const Session& session, const Output& output) {
    if (output.format == "json") {
        auto text = python::dump_json(elements_of(output));
        if (!text) {
            throw Fail(text.error().message);
        }
        session.echo(*text);
    } else if (output.format == "yaml" || output.format == "yml") {
        session.echo(config_yaml(elements_of(output)));
    } else if (output.format == "tsv") {
        print_tsv(session, output);
    } else if (output.format == "pretty" || output.format == "topology") {
        print_pretty(session, output);
    }
}

}  // namespace patronictl
