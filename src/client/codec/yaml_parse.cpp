#include "cluster_settings/setting_value.hpp"
#include "codec/json.hpp"
#include "codec/pasted_character.hpp"
#include "codec/yaml.hpp"
#include "codec/yaml_tree.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <string>
#include <utility>

namespace patroni::codec {
namespace {

/// In a deeply nested document, all paths together can be much longer than the text.
constexpr std::size_t max_path_bytes = 512;

std::string child_path(const std::string& parent, const std::string& part) {
    // One character beyond the limit marks a path as too long.
    return parent.size() > max_path_bytes ? parent : parent + part.substr(0, max_path_bytes + 1);
}

std::string key_path(const std::string& parent, const std::string& key) {
    return child_path(parent, parent.empty() ? key : '.' + key);
}

/// Converts a tree to a value, and notes the lines of its keys. After an error, the result is
/// dropped.
class YamlReader {
public:
    explicit YamlReader(std::string_view file) : file_(file) {}

    Result<YamlDocument> read(const YamlNode::Use& root) {
        if (root.node) {
            document_.value = value(root, "", true);
        }
        return error_ ? Result<YamlDocument>(*std::move(error_)) : std::move(document_);
    }

private:
    void fail(std::string_view message, const YamlPlace& place) {
        if (!error_) {
            error_ = yaml_error(file_, place, message);
        }
    }

    /// A key from `<<` can be set again in the map itself, whose line and value are used.
    void note_line(const std::string& path, const YamlPlace& place, bool is_merged = false) {
        if (path.empty() || path.size() > max_path_bytes) {
            return;
        }
        const auto [known, is_new] = document_.lines.try_emplace(path, place.line);
        if (!is_new && !is_merged) {
            known->second = place.line;
        }
    }

    /// `with_lines` is false below an alias: the lines belong to the anchor.
    Value value(const YamlNode::Use& use, const std::string& path, bool with_lines) {
        const YamlNode& node = *use.node;
        with_lines = with_lines && !use.is_alias;
        switch (node.kind) {
            case YamlNode::Kind::sequence:
                return sequence(use, path, with_lines);
            case YamlNode::Kind::mapping:
                return mapping(use, path, with_lines);
            case YamlNode::Kind::scalar:
                break;
        }
        if (node.meaning == ScalarKind::merge || node.meaning == ScalarKind::default_value) {
            fail("put this word in quotes", use.place);
        }
        Value read = scalar(use);
        if (with_lines) {
            note_pasted(path, use);
        }
        if (with_lines && node.meaning != ScalarKind::text && !read.is_null() &&
            cluster_settings::scalar_text(read) != node.text && path.size() <= max_path_bytes) {
            document_.retyped.insert(path);
        }
        return read;
    }

    /// A tag such as `!!int` sets the type even of a quoted word.
    Value scalar(const YamlNode::Use& use) {
        const YamlNode& node = *use.node;
        const std::string_view tag = node.tag;
        if (tag == "int" || tag == "float" || tag == "bool" || tag == "null" ||
            tag == "timestamp" || node.meaning != ScalarKind::text) {
            return resolve_plain_scalar(node.text);
        }
        if (!tag.empty() && tag != "str") {
            fail_at_tag(use);
        }
        return node.text;
    }

    void check_tag(const YamlNode::Use& use, std::string_view expected) {
        if (!use.node->tag.empty() && use.node->tag != expected) {
            fail_at_tag(use);
        }
    }
    void fail_at_tag(const YamlNode::Use& use) {
        fail("unknown YAML tag. Put text that starts with ! in quotes", use.place);
    }

    Value sequence(const YamlNode::Use& use, const std::string& path, bool with_lines) {
        check_tag(use, "seq");
        Value::Array items;
        for (const YamlNode::Use& item : use.node->items) {
            const std::string item_path =
                child_path(path, '[' + std::to_string(items.size()) + ']');
            if (with_lines) {
                note_line(item_path, item.place);
            }
            items.push_back(value(item, item_path, with_lines));
        }
        return items;
    }

    Value mapping(const YamlNode::Use& use, const std::string& path, bool with_lines) {
        check_tag(use, "map");
        Value::Object merged;  // From `<<`.
        Value::Object fields;
        std::map<std::string, std::size_t> lines;
        for (std::size_t i = 0; i + 1 < use.node->items.size(); i += 2) {
            const YamlNode::Use& key_use = use.node->items[i];
            const YamlNode::Use& item_use = use.node->items[i + 1];
            if (key_use.node->meaning == ScalarKind::merge) {
                const std::size_t before = merged.size();
                merge(merged, value(item_use, key_path(path, "<<"), with_lines), item_use.place);
                for (std::size_t k = before; k < merged.size() && with_lines; ++k) {
                    note_line(key_path(path, merged[k].first), key_use.place, true);
                }
                continue;
            }
            const Value key = scalar(key_use);
            // As in Python's JSON, the key of `1: a` is "1".
            std::string name = key.if_string() ? *key.if_string() : to_json(key);
            const std::string item_path = key_path(path, name);
            Value item = value(item_use, item_path, with_lines);
            if (with_lines) {
                note_line(item_path, key_use.place);
                check_key(item_path, name, key_use, lines);
                note_pasted(item_path, key_use);
            }
            fields.emplace_back(std::move(name), std::move(item));
        }
        // As in PyYAML, the map's own keys take precedence.
        merged.insert(merged.end(), std::make_move_iterator(fields.begin()),
                      std::make_move_iterator(fields.end()));
        make_keys_unique(merged);
        return merged;
    }

    void note_pasted(const std::string& path, const YamlNode::Use& use) {
        constexpr std::size_t k_max = 5;
        const std::size_t lines = use.node->plain_lines;
        const auto found = lines != 0 && document_.pasted.size() < k_max
                               ? pasted_in_value(use.node->text)
                               : std::nullopt;
        if (found) {
            // The column is unknown if lines were joined.
            const std::string column =
                lines == 1 ? " in column " + std::to_string(use.place.column + found->index) : "";
            document_.pasted.push_back({path, use.place.line,
                                        "has " + found->name + column +
                                            ". Replace or delete it, or put the text in quotes"});
        }
    }

    /// `lines` are those of earlier keys in the same map.
    void check_key(const std::string& path, const std::string& name, const YamlNode::Use& key,
                   std::map<std::string, std::size_t>& lines) {
        const auto [known, is_new] = lines.try_emplace(name, key.place.line);
        if (!is_new) {
            document_.warnings.push_back({path, key.place.line,
                                          "is set twice, also in line " +
                                              std::to_string(known->second) +
                                              ". The last value is used"});
        }
        if (key.node->meaning != ScalarKind::text && name != key.node->text) {
            document_.warnings.push_back({path, key.place.line, std::string(k_retyped)});
        }
    }

    /// `value` is a map or a list of maps.
    void merge(Value::Object& merged, const Value& value, const YamlPlace& place) {
        const auto add = [&](const Value& part) {
            if (const auto* object = part.if_object()) {
                merged.insert(merged.end(), object->begin(), object->end());
            } else {
                fail("expected a map or a list of maps to merge", place);
            }
        };
        if (const auto* list = value.if_array()) {
            // The first map of the list takes precedence.
            std::for_each(list->rbegin(), list->rend(), add);
        } else {
            add(value);
        }
    }

    std::string file_;
    YamlDocument document_;
    std::optional<Error> error_;
};

}  // namespace

Result<YamlDocument> parse_yaml(std::string_view text, std::string_view file) {
    const auto root = parse_yaml_tree(text, file);
    return root ? YamlReader(file).read(*root) : root.error();
}

}  // namespace patroni::codec
