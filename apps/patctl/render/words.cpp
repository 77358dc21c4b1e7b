#include "patctl/render/words.hpp"

#include "base/byte_size.hpp"
#include "base/text.hpp"
#include "codec/json.hpp"
#include "codec/yaml.hpp"

#include <algorithm>

namespace patctl::render {
namespace {

/// Escapes tab, line feed, carriage return and backslash, so that a row is one line.
std::string tsv_cell(std::string_view text) {
    std::string cell;
    for (const char c : text) {
        switch (c) {
            case '\t':
                cell += "\\t";
                break;
            case '\n':
                cell += "\\n";
                break;
            case '\r':
                cell += "\\r";
                break;
            case '\\':
                cell += "\\\\";
                break;
            default:
                cell += c;
        }
    }
    return cell;
}

}  // namespace

std::string size_text(const std::optional<std::uint64_t>& bytes) {
    return bytes ? patroni::byte_size_text(*bytes) : "?";
}

std::string safe(std::string_view text) {
    return patroni::escape_untrusted(text);
}

std::string complete_command(std::string_view command, const std::string& target) {
    std::string line(command);
    return "patctl " + line.insert(std::min(line.find(' '), line.size()), target);
}

std::string cell_of(const std::optional<bool>& flag) {
    return !flag ? "" : *flag ? "true" : "false";
}

std::string tsv_line(const std::vector<std::string>& cells) {
    std::string line;
    for (std::size_t i = 0; i < cells.size(); ++i) {
        line += (i == 0 ? "" : "\t") + tsv_cell(cells[i]);
    }
    return line + "\n";
}

std::string document_text(const patroni::Value& document, Format format) {
    return format == Format::yaml
               ? patroni::codec::to_yaml(document)
               : patroni::codec::to_json(document, patroni::codec::JsonStyle::pretty) + "\n";
}

}  // namespace patctl::render
