// The fields in the body of a POST.
#pragma once

#include <patroni/types/value.hpp>

#include <initializer_list>
#include <string>
#include <string_view>

namespace console {

struct BodyField {
    enum class Type { text, name, texts, number, number_or_null, flag };

    std::string_view name;
    Type type = Type::text;
};

/// Null if the text is not JSON.
patroni::Value parse_body(const std::string& text);

/// Why a body is not an object with only these fields; empty: it is. An ignored field could widen a
/// request from one member to its cluster.
std::string body_error(const patroni::Value& body, std::initializer_list<BodyField> fields);

}  // namespace console
