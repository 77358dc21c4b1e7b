#include "console/site/body_fields.hpp"

#include "base/text.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"

#include <algorithm>

namespace console {
namespace {

/// What the field must be; empty: it is.
std::string_view expected_type(const patroni::Value& body, const BodyField& field) {
    const patroni::Value& value = *body.find(field.name);
    const auto is_text = [](const patroni::Value& one) { return one.if_string() != nullptr; };
    switch (field.type) {
        case BodyField::Type::text:
            return is_text(value) ? "" : "a text";
        case BodyField::Type::name:
            return patroni::codec::text_field(body, field.name).empty() ? "a name" : "";
        case BodyField::Type::texts:
            return value.if_array() != nullptr && std::ranges::all_of(*value.if_array(), is_text)
                       ? ""
                       : "a list of texts";
        case BodyField::Type::number:
            return patroni::codec::natural_field(body, field.name) ? "" : "a whole number";
        case BodyField::Type::number_or_null:
            return value.is_null() || patroni::codec::natural_field(body, field.name)
                       ? ""
                       : "a whole number or null";
        case BodyField::Type::flag:
            return value.if_bool() != nullptr ? "" : "true or false";
    }
    return "";
}

}  // namespace

patroni::Value parse_body(const std::string& text) {
    auto parsed = patroni::codec::parse_json(text);
    return parsed ? *std::move(parsed) : patroni::Value();
}

std::string body_error(const patroni::Value& body, std::initializer_list<BodyField> fields) {
    if (body.if_object() == nullptr) {
        return "the body is not a JSON object";
    }
    for (const auto& [name, value] : *body.if_object()) {
        const auto* field = std::ranges::find(fields, std::string_view(name), &BodyField::name);
        if (field == fields.end()) {
            return patroni::in_quotes(name) + " is not a valid field; use " +
                   patroni::joined(fields, ", ", [](const BodyField& one) { return one.name; });
        }
        if (const auto type = expected_type(body, *field); !type.empty()) {
            return std::string(name) + ": expected " + std::string(type);
        }
    }
    return "";
}

}  // namespace console
