#include "base/base64.hpp"
#include "base/float_text.hpp"
#include "base/text.hpp"
#include "codec/yaml_scalar.hpp"
#include "python/python_text.hpp"
#include "python/python_yaml.hpp"
#include "python/yaml_emitter.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace python {
namespace {

using Other = Value::Other;
using patroni::codec::ScalarKind;

// PyYAML sorts the keys of a map with Python's `sorted`. If two keys cannot be compared, it keeps
// their order.

/// Only keys of the same class can be compared.
enum class KeyClass { number, text, bytes, date, timestamp, none, other };

KeyClass class_of(const Value& key) {
    if (key.if_bool() || key.if_integer() || key.if_real()) {
        return KeyClass::number;
    }
    if (key.if_text()) {
        return KeyClass::text;
    }
    if (key.if_bytes()) {
        return KeyClass::bytes;
    }
    if (const Other* other = key.if_other()) {
        return other->kind == Other::Kind::date        ? KeyClass::date
               : other->kind == Other::Kind::timestamp ? KeyClass::timestamp
                                                       : KeyClass::other;
    }
    return key.is_none() ? KeyClass::none : KeyClass::other;
}

double number_of(const Value& key) {
    if (const auto* boolean = key.if_bool()) {
        return *boolean ? 1 : 0;
    }
    if (const auto* integer = key.if_integer()) {
        return patroni::Value::Number{integer->digits}.as_double();
    }
    return key.if_real() ? *key.if_real() : 0;
}

/// Compares integers of any size by their digits.
bool less_integer(const std::string& left, const std::string& right) {
    const bool negative = left.starts_with('-');
    if (negative != right.starts_with('-')) {
        return negative;
    }
    const bool less = left.size() != right.size() ? left.size() < right.size() : left < right;
    return negative ? left != right && !less : less;
}

/// Both keys must be of the same class.
bool less(const Value& left, const Value& right) {
    if (left.if_integer() && right.if_integer()) {
        return less_integer(left.if_integer()->digits, right.if_integer()->digits);
    }
    switch (class_of(left)) {
        case KeyClass::number:
            return number_of(left) < number_of(right);
        case KeyClass::text:
            // Python compares code points, and UTF-8 bytes have the same order.
            return *left.if_text() < *right.if_text();
        case KeyClass::bytes:
            return left.if_bytes()->data < right.if_bytes()->data;
        default:
            return left.if_other() && right.if_other() &&
                   left.if_other()->str < right.if_other()->str;
    }
}

std::vector<Value::Item> ordered(Value::Dict dict, bool sort) {
    const auto same_class = [&](const Value::Item& item) {
        const KeyClass first = class_of(dict.items.front().first);
        return class_of(item.first) == first && first != KeyClass::other;
    };
    if (sort && std::all_of(dict.items.begin(), dict.items.end(), same_class)) {
        std::stable_sort(
            dict.items.begin(), dict.items.end(),
            [](const auto& left, const auto& right) { return less(left.first, right.first); });
    }
    return std::move(dict.items);
}

/// YAML writes a set as a map with null values.
std::vector<Value::Item> members(const Value::Set& set, bool sort) {
    Value::Dict dict;
    for (const Value& item : set.items) {
        dict.items.emplace_back(item, Value());
    }
    return ordered(std::move(dict), sort);
}

// Scalars

/// The tag is written only if the text alone would be read as another type.
struct Scalar {
    std::string text;
    std::string_view tag;
    ScalarKind kind = ScalarKind::text;  ///< The type that needs no tag.
    bool is_binary = false;
};

/// Base64 in lines of 76 characters, as Python's `base64.encodebytes` writes it.
std::string base64_lines(const std::string& data) {
    constexpr std::size_t line = 76;
    const std::string letters = patroni::encode_base64(data);
    std::string out;
    for (std::size_t i = 0; i < letters.size(); i += line) {
        out += letters.substr(i, line) + '\n';
    }
    return out;
}

/// nullopt for containers and for values that YAML cannot represent.
std::optional<Scalar> scalar_of(const Value& value) {
    if (value.is_none()) {
        return Scalar{"null", "!!null", ScalarKind::null};
    }
    if (const auto* boolean = value.if_bool()) {
        return Scalar{*boolean ? "true" : "false", "!!bool", ScalarKind::boolean};
    }
    if (const auto* integer = value.if_integer()) {
        return Scalar{integer->digits, "!!int", ScalarKind::integer};
    }
    if (const auto* real = value.if_real()) {
        return Scalar{patroni::yaml_float_text(*real), "!!float", ScalarKind::real};
    }
    if (const auto* text = value.if_text()) {
        return Scalar{*text, "!!str", ScalarKind::text};
    }
    if (const auto* bytes = value.if_bytes()) {
        return Scalar{base64_lines(bytes->data), "!!binary", ScalarKind::text, true};
    }
    const Other* other = value.if_other();
    if (other && (other->kind == Other::Kind::date || other->kind == Other::Kind::timestamp ||
                  other->kind == Other::Kind::timestamp_with_zone)) {
        return Scalar{other->str, "!!timestamp", ScalarKind::timestamp};
    }
    return std::nullopt;
}

/// `simple_key` is a key on the same line as its value, which is the usual form.
enum class Place { root, sequence, mapping, simple_key };

/// PyYAML's Representer, Serializer and Emitter in one class. A first pass finds the containers
/// that need an anchor, and a second pass writes.
class PythonDumper {
public:
    explicit PythonDumper(const YamlStyle& style) : style_(style), pen_(style.width) {}

    patroni::Result<std::string> dump(const Value& value) && {
        number_anchors(value);
        write(value, Place::root);
        pen_.end_document(root_is_plain_);
        if (!unsupported_.empty()) {
            return patroni::Error{.kind = patroni::ErrorKind::unsupported, .message = unsupported_};
        }
        return std::move(pen_).take();
    }

private:
    /// Names every container that occurs more than once, such as "id001". As in PyYAML, the number
    /// is assigned at the second occurrence.
    void number_anchors(const Value& value) {
        const void* identity = value.identity();
        if (identity) {
            const auto [place, is_new] = anchors_.try_emplace(identity);
            if (!is_new) {
                if (place->second.name.empty()) {
                    const std::string number = std::to_string(++last_anchor_);
                    const std::size_t zeros = number.size() < 3 ? 3 - number.size() : 0;
                    place->second.name = "id" + std::string(zeros, '0') + number;
                }
                return;
            }
        }
        if (const auto* list = value.if_list()) {
            for (const Value& item : *list) {
                number_anchors(item);
            }
        }
        for (const auto& [key, item] : items_of(value)) {
            number_anchors(key);
            number_anchors(item);
        }
    }

    /// The items of a map or set in output order; empty for other values.
    std::vector<Value::Item> items_of(const Value& value) const {
        if (const auto* dict = value.if_dict()) {
            return ordered(*dict, style_.sort_keys);
        }
        return value.if_set() ? members(*value.if_set(), style_.sort_keys)
                              : std::vector<Value::Item>();
    }

    /// Writes the anchor of a value that has one. If the value was already written, writes the
    /// alias instead and returns true. The caller then writes nothing else.
    bool write_anchor(const Value& value) {
        const auto anchor = anchors_.find(value.identity());
        if (!value.identity() || anchor == anchors_.end() || anchor->second.name.empty()) {
            return false;
        }
        const bool again = std::exchange(anchor->second.is_written, true);
        pen_.write_indicator((again ? '*' : '&') + anchor->second.name, true);
        return again;
    }

    void write(const Value& value, Place place) {
        if (write_anchor(value)) {
            return;
        }
        if (const auto scalar = scalar_of(value)) {
            write_scalar(*scalar, place);
        } else if (const auto* list = value.if_list()) {
            if (flow_ > 0 || style_.flow || list->empty()) {
                write_flow_list(*list);
            } else {
                write_block_list(*list, place);
            }
        } else if (value.if_dict() || value.if_set()) {
            if (value.if_set()) {
                pen_.write_indicator("!!set", true);
            }
            const auto items = items_of(value);
            if (flow_ > 0 || style_.flow || items.empty()) {
                write_flow_map(items);
            } else {
                write_block_map(items);
            }
        } else if (unsupported_.empty()) {
            unsupported_ =
                "YAML cannot hold a value such as " + patroni::escape_untrusted(repr(value), 80);
        }
    }

    /// Plain if the text then reads as the right type, else single quotes if they can hold it, else
    /// double quotes.
    YamlScalarStyle style_of(const Scalar& scalar, const YamlScalarAnalysis& analysis) const {
        const bool allow_plain = flow_ > 0 ? analysis.allow_flow_plain : analysis.allow_block_plain;
        if (scalar.is_binary) {
            return flow_ == 0 && analysis.allow_block ? YamlScalarStyle::literal
                                                      : YamlScalarStyle::double_quoted;
        }
        if (patroni::codec::classify_plain_scalar(scalar.text) == scalar.kind && allow_plain) {
            return YamlScalarStyle::plain;
        }
        return analysis.allow_single_quoted ? YamlScalarStyle::single_quoted
                                            : YamlScalarStyle::double_quoted;
    }

    void write_scalar(const Scalar& scalar, Place place) {
        const YamlScalarAnalysis analysis = analyze_yaml_scalar(scalar.text);
        const YamlScalarStyle style = style_of(scalar, analysis);
        const bool is_text = scalar.kind == ScalarKind::text && !scalar.is_binary;
        if (style != YamlScalarStyle::plain && !is_text) {
            pen_.write_indicator(scalar.tag, true);
        }
        root_is_plain_ = place == Place::root && style == YamlScalarStyle::plain;
        pen_.write_scalar(analysis.text, style, place != Place::simple_key);
    }

    void write_flow_list(const Value::List& list) {
        begin_flow("[");
        for (std::size_t i = 0; i < list.size(); ++i) {
            separate_flow(i == 0);
            write(list[i], Place::sequence);
        }
        end_flow("]");
    }

    void write_flow_map(const std::vector<Value::Item>& items) {
        begin_flow("{");
        bool first = true;
        for (const auto& [key, value] : items) {
            separate_flow(std::exchange(first, false));
            if (is_simple_key(key)) {
                write(key, Place::simple_key);
                pen_.write_indicator(":", false);
            } else {
                pen_.write_indicator("?", true);
                write(key, Place::mapping);
                if (pen_.is_beyond_width()) {
                    pen_.write_indent();
                }
                pen_.write_indicator(":", true);
            }
            write(value, Place::mapping);
        }
        end_flow("}");
    }

    void begin_flow(std::string_view bracket) {
        pen_.write_indicator(bracket, true, true);
        ++flow_;
        pen_.push_indent(true);
    }
    void separate_flow(bool first) {
        if (!first) {
            pen_.write_indicator(",", false);
        }
        if (pen_.is_beyond_width()) {
            pen_.write_indent();
        }
    }
    void end_flow(std::string_view bracket) {
        pen_.pop_indent();
        --flow_;
        pen_.write_indicator(bracket, false);
    }

    void write_block_list(const Value::List& list, Place place) {
        // The `-` of a list below a key is in the column of the key.
        pen_.push_indent(false, place == Place::mapping && !pen_.is_at_indention());
        for (const Value& item : list) {
            pen_.write_indent();
            pen_.write_indicator("-", true, false, true);
            write(item, Place::sequence);
        }
        pen_.pop_indent();
    }

    void write_block_map(const std::vector<Value::Item>& items) {
        pen_.push_indent(false);
        for (const auto& [key, value] : items) {
            pen_.write_indent();
            if (is_simple_key(key)) {
                write(key, Place::simple_key);
                pen_.write_indicator(":", false);
            } else {
                pen_.write_indicator("?", true, false, true);
                write(key, Place::mapping);
                pen_.write_indent();
                pen_.write_indicator(":", true, false, true);
            }
            write(value, Place::mapping);
        }
        pen_.pop_indent();
    }

    /// True if a key fits on the line of its value: it is short, on one line and not empty. Any
    /// other key gets its own line after a `?`. PyYAML also counts the anchor and the tag, even if
    /// it does not write them.
    bool is_simple_key(const Value& key) const {
        constexpr std::size_t limit = 128;
        const auto anchor = anchors_.find(key.identity());
        const bool is_anchored = key.identity() && anchor != anchors_.end();
        const std::size_t anchor_size = is_anchored ? anchor->second.name.size() : 0;
        if (is_anchored && anchor->second.is_written && anchor_size > 0) {
            return true;
        }
        const auto scalar = scalar_of(key);
        if (!scalar) {
            return false;
        }
        const YamlScalarAnalysis analysis = analyze_yaml_scalar(scalar->text);
        return anchor_size + scalar->tag.size() + analysis.text.size() < limit &&
               !analysis.text.empty() && !analysis.multiline;
    }

    struct Anchor {
        std::string name;  ///< Empty if the value occurs only once.
        bool is_written = false;
    };

    YamlStyle style_;
    YamlEmitter pen_;
    std::map<const void*, Anchor> anchors_;
    std::size_t last_anchor_ = 0;
    std::size_t flow_ = 0;  ///< Number of open brackets.
    bool root_is_plain_ = false;
    std::string unsupported_;
};

}  // namespace

patroni::Result<std::string> dump_yaml(const Value& value, const YamlStyle& style) {
    return PythonDumper(style).dump(value);
}

}  // namespace python
