#include "base/text.hpp"
#include "codec/yaml.hpp"
#include "python/python_json.hpp"
#include "python/python_text.hpp"
#include "python/python_yaml.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace python {
namespace {

bool is_date(const Value::Other& other) {
    using enum Value::Other::Kind;
    return other.kind == date || other.kind == timestamp || other.kind == timestamp_with_zone;
}

/// Returns a copy with sorted keys, and with dates as strings.
patroni::Result<Value> prepared_for_yaml(const Value& value) {
    if (const auto* other = value.if_other()) {
        if (is_date(*other)) {
            return Value(other->str);
        }
        return patroni::Error{.kind = patroni::ErrorKind::unsupported,
                              .message = "YAML cannot hold a value such as " +
                                         patroni::escape_untrusted(repr(value), 80)};
    }
    if (const auto* list = value.if_list()) {
        Value::List items;
        for (const Value& item : *list) {
            auto prepared = prepared_for_yaml(item);
            if (!prepared) {
                return prepared;
            }
            items.push_back(*std::move(prepared));
        }
        return Value(std::move(items));
    }
    if (const auto* dict = value.if_dict()) {
        Value::Dict fields;
        for (const auto& [key, item] : dict->items) {
            auto prepared = prepared_for_yaml(item);
            if (!prepared) {
                return prepared;
            }
            fields.items.emplace_back(key, *std::move(prepared));
        }
        std::ranges::stable_sort(fields.items, {},
                                 [](const Value::Item& field) { return str(field.first); });
        return Value(std::move(fields));
    }
    return value;
}

}  // namespace

patroni::Result<std::string> dump_yaml(const Value& value, bool flow) {
    const auto prepared = prepared_for_yaml(value);
    if (!prepared) {
        return prepared.error();
    }
    const auto document = to_json_value(*prepared);
    if (!document) {
        return document.error();
    }
    return patroni::codec::to_yaml(*document, {.flow = flow, .width = 200});
}

}  // namespace python
