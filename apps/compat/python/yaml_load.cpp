#include "base/base64.hpp"
#include "codec/yaml_tree.hpp"
#include "python/datetime.hpp"
#include "python/python_text.hpp"
#include "python/python_yaml.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

namespace python {
namespace {

using patroni::codec::ScalarKind;
using patroni::codec::YamlNode;

/// Returns the same text for keys that Python considers equal, such as 1, 1.0 and True. Comparing
/// each key with all others would be too slow for large documents.
std::string key_text(const Value& key) {
    if (const auto* text = key.if_text()) {
        return 's' + *text;
    }
    if (const auto* boolean = key.if_bool()) {
        return *boolean ? "n1" : "n0";
    }
    if (const auto* real = key.if_real(); real && *real > -9e15 && *real < 9e15) {
        const auto whole = static_cast<std::int64_t>(*real);
        if (static_cast<double>(whole) == *real) {
            return 'n' + std::to_string(whole);
        }
    }
    if (key.if_integer()) {
        return 'n' + key.if_integer()->digits;
    }
    return 'r' + repr(key);
}

/// As in Python, a repeated key keeps its first position and its last value.
class DictBuilder {
public:
    void set(Value key, Value value) {
        const auto [place, is_new] = places_.try_emplace(key_text(key), dict_.items.size());
        if (is_new) {
            dict_.items.emplace_back(std::move(key), std::move(value));
        } else {
            dict_.items[place->second].second = std::move(value);
        }
    }
    Value::Dict take() && { return std::move(dict_); }

private:
    Value::Dict dict_;
    std::unordered_map<std::string, std::size_t> places_;
};

/// Converts a document tree to Python values. After the first error, reading continues, but the
/// result is dropped.
class Loader {
public:
    explicit Loader(std::string_view file) : file_(file) {}

    patroni::Result<Value> load(const YamlNode::Use& root) {
        Value result = root.node ? value(root) : Value();
        return error_ ? patroni::Result<Value>(*std::move(error_)) : std::move(result);
    }

private:
    void fail(std::string_view message, const patroni::codec::YamlPlace& place) {
        if (!error_) {
            error_ = patroni::codec::yaml_error(file_, place, message);
        }
    }

    /// YAML 1.1 gives the words `<<` and `=` a special meaning, and PyYAML refuses them here.
    Value value(const YamlNode::Use& use) {
        if (use.node->meaning == ScalarKind::merge ||
            use.node->meaning == ScalarKind::default_value) {
            fail("this word must be quoted", use.place);
        }
        return object(use);
    }

    /// Returns the existing value of a node that was converted before.
    Value object(const YamlNode::Use& use) {
        if (!use.node->is_anchored) {
            return made(use);
        }
        // In Python an alias is the same object, so a change affects each of its uses.
        const auto known = anchored_.find(use.node.get());
        return known != anchored_.end()
                   ? known->second
                   : anchored_.emplace(use.node.get(), made(use)).first->second;
    }

    Value made(const YamlNode::Use& use) {
        const YamlNode& node = *use.node;
        if (node.kind == YamlNode::Kind::scalar) {
            return scalar(use);
        }
        const bool is_set = node.kind == YamlNode::Kind::mapping && node.tag == "set";
        const bool is_list = node.kind == YamlNode::Kind::sequence;
        if (!node.tag.empty() && !is_set && node.tag != (is_list ? "seq" : "map")) {
            fail("a tag that plain YAML does not know", use.place);
        }
        if (!is_list) {
            return mapping(node, is_set);
        }
        Value::List items;
        for (const YamlNode::Use& item : node.items) {
            items.push_back(value(item));
        }
        return Value(std::move(items));
    }

    Value scalar(const YamlNode::Use& use) {
        const YamlNode& node = *use.node;
        if (!node.tag.empty() && node.tag != "str") {
            return tagged(use);
        }
        return node.meaning == ScalarKind::text ? Value(node.text) : plain(use, node.meaning);
    }

    /// Converts a plain scalar that is not a string. Of these types, JSON lacks only dates.
    Value plain(const YamlNode::Use& use, ScalarKind kind) {
        if (kind != ScalarKind::timestamp) {
            return Value(patroni::codec::resolve_plain_scalar(use.node->text));
        }
        const auto time = yaml_time(use.node->text);
        if (!time) {
            fail("there is no such date or time", use.place);
            return {};
        }
        return Value(*time);
    }

    /// Converts a scalar with an explicit type, such as `!!int "5"`. It must look like that type.
    Value tagged(const YamlNode::Use& use) {
        const std::string& name = use.node->tag;
        const ScalarKind kind = patroni::codec::classify_plain_scalar(use.node->text);
        if (name == "null") {
            return {};
        }
        if (name == "binary") {
            std::string letters = use.node->text;
            std::erase_if(letters, [](char c) { return c == ' ' || c == '\n'; });
            if (auto data = patroni::decode_base64(letters)) {
                return Value(Value::Bytes{std::move(*data)});
            }
        }
        const bool is_number = kind == ScalarKind::integer || kind == ScalarKind::real;
        if ((name == "int" && kind == ScalarKind::integer) ||
            (name == "bool" && kind == ScalarKind::boolean) || (name == "float" && is_number) ||
            (name == "timestamp" && kind == ScalarKind::timestamp)) {
            Value value = plain(use, kind);
            if (name == "float" && value.if_integer()) {
                return Value(patroni::Value::Number{value.if_integer()->digits}.as_double());
            }
            return value;
        }
        fail("a tag that plain YAML does not know, or a value that does not fit it", use.place);
        return {};
    }

    /// YAML writes a set as a map without values.
    Value mapping(const YamlNode& node, bool is_set) {
        DictBuilder merged;
        std::vector<Value::Item> own;
        for (std::size_t i = 0; i + 1 < node.items.size(); i += 2) {
            const YamlNode::Use& key = node.items[i];
            Value item = value(node.items[i + 1]);
            if (key.node->meaning == ScalarKind::merge) {
                merge(merged, item, node.items[i + 1].place);
            } else {
                own.emplace_back(object(key), std::move(item));
            }
        }
        // As in PyYAML, merged keys (`<<`) come first, and the map's own keys override them.
        for (auto& [key, item] : own) {
            merged.set(std::move(key), std::move(item));
        }
        Value::Dict dict = std::move(merged).take();
        if (!is_set) {
            return Value(std::move(dict));
        }
        Value::Set set;
        for (auto& item : dict.items) {
            set.items.push_back(std::move(item.first));
        }
        return Value(std::move(set));
    }

    /// Adds the value of `<<`: a map, or a list of maps.
    void merge(DictBuilder& merged, const Value& value, const patroni::codec::YamlPlace& place) {
        const auto add = [&](const Value& part) {
            if (const auto* dict = part.if_dict()) {
                for (const auto& [key, item] : dict->items) {
                    merged.set(key, item);
                }
            } else if (const auto* set = part.if_set()) {
                for (const Value& key : set->items) {
                    merged.set(key, Value());
                }
            } else {
                fail("expected a map or a list of maps to merge", place);
            }
        };
        if (const auto* list = value.if_list()) {
            // The first map of the list takes precedence. The last value of a repeated key is kept,
            // so the maps are added in reverse.
            std::for_each(list->rbegin(), list->rend(), add);
        } else {
            add(value);
        }
    }

    std::string file_;
    std::optional<patroni::Error> error_;
    std::unordered_map<const YamlNode*, Value> anchored_;
};

}  // namespace

patroni::Result<Value> load_yaml(std::string_view text, std::string_view file) {
    const auto root = patroni::codec::parse_yaml_tree(text, file);
    return root ? Loader(file).load(*root) : root.error();
}

}  // namespace python
