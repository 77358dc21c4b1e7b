#include "python/python_json.hpp"

#include "base/float_text.hpp"
#include "base/text.hpp"
#include "codec/json.hpp"
#include "python/python_text.hpp"

#include <cmath>
#include <string>
#include <string_view>
#include <utility>

namespace python {
namespace {

/// Converts a Python value to JSON. A value that JSON cannot represent becomes null and is reported
/// by `unfit()`. The copy must then be discarded.
class JsonCopy {
public:
    patroni::Value copy(const Value& value, std::string_view what = "a value") {
        if (const auto* text = value.if_text()) {
            return *text;
        }
        if (const auto* dict = value.if_dict()) {
            patroni::Value::Object fields;
            for (const auto& [key, item] : dict->items) {
                fields.emplace_back(key_text(key), copy(item));
            }
            return fields;
        }
        if (const auto* list = value.if_list()) {
            patroni::Value::Array items;
            for (const Value& item : *list) {
                items.push_back(copy(item));
            }
            return items;
        }
        if (const auto* boolean = value.if_bool()) {
            return *boolean;
        }
        if (const auto* integer = value.if_integer()) {
            return patroni::Value::Number{integer->digits};
        }
        if (const auto* real = value.if_real()) {
            return patroni::Value::Number{std::isnan(*real) ? "NaN"
                                          : std::isinf(*real)
                                              ? (*real < 0 ? "-Infinity" : "Infinity")
                                              : patroni::float_text(*real)};
        }
        if (!value.is_none() && unfit_.empty()) {
            unfit_ = "JSON cannot hold " + std::string(what) + " such as " +
                     patroni::escape_untrusted(repr(value), 80);
        }
        return {};
    }

    /// A message about the first value that JSON cannot represent; empty if there was none.
    const std::string& unfit() const { return unfit_; }

private:
    /// JSON keys are strings. Python quotes keys of other types: {"1": "a"}.
    std::string key_text(const Value& key) {
        const auto* text = key.if_text();
        return text ? *text : patroni::codec::to_json(copy(key, "a key"));
    }

    std::string unfit_;
};

}  // namespace

patroni::Result<patroni::Value> to_json_value(const Value& value) {
    JsonCopy json;
    patroni::Value document = json.copy(value);
    if (!json.unfit().empty()) {
        return patroni::Error{.kind = patroni::ErrorKind::unsupported, .message = json.unfit()};
    }
    return document;
}

patroni::Result<std::string> dump_json(const Value& value, patroni::codec::JsonStyle style) {
    auto document = to_json_value(value);
    return document ? patroni::Result<std::string>(patroni::codec::to_json(*document, style))
                    : std::move(document).error();
}

}  // namespace python
