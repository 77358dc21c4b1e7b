// Parses YAML to a tree of nodes, with limits against hostile documents. `parse_yaml`
// (codec/yaml.hpp) converts it to JSON values, the drop-ins to Python's.
#pragma once

#include "codec/yaml_scalar.hpp"

#include <patroni/types/result.hpp>

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::codec {

/// Counted from 1.
struct YamlPlace {
    std::size_t line = 1;
    std::size_t column = 1;
};

/// A scalar, list or map. An alias (`*name`) is a second use of the node with the anchor (`&name`).
struct YamlNode {
    enum class Kind { scalar, sequence, mapping };
    struct Use {
        std::shared_ptr<const YamlNode> node;
        YamlPlace place;
        bool is_alias = false;
    };

    Kind kind = Kind::scalar;
    /// "int" for `!!int`, the whole tag if it is a custom one, or empty.
    std::string tag = {};
    std::string text = {};
    /// The meaning of an unquoted scalar without a tag; else `text`.
    ScalarKind meaning = ScalarKind::text;
    /// The number of lines of an unquoted scalar, else 0.
    std::size_t plain_lines = 0;
    /// For a mapping, each key is followed by its value. Keys are scalars.
    std::vector<Use> items = {};
    bool is_anchored = false;
};

/// Parses a single document. The node is null for an empty text. Following all aliases visits at
/// most 100,000 nodes and 16 MiB more than the text has. Nesting is limited to 64 levels.
Result<YamlNode::Use> parse_yaml_tree(std::string_view text, std::string_view file);

/// An error `config` with line and column. Never includes the document's text, which can contain
/// credentials.
Error yaml_error(std::string_view file, const YamlPlace& place, std::string_view message);

}  // namespace patroni::codec
