// Helpers for codec/documents.hpp. The documents have every field, with null for a missing value.
#pragma once

#include <patroni/error.hpp>
#include <patroni/outcome.hpp>
#include <patroni/types/discovery.hpp>
#include <patroni/types/lsn.hpp>
#include <patroni/types/timestamp.hpp>
#include <patroni/types/url.hpp>
#include <patroni/types/value.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace patroni::codec {

inline Value or_null(const std::string& text) {
    return text.empty() ? Value() : Value(text);
}

template <class T>
Value or_null(const std::optional<T>& value) {
    return value ? Value(*value) : Value();
}

inline Value or_null(const std::optional<Lsn>& lsn) {
    return lsn ? Value(lsn->text()) : Value();
}

inline Value or_null(const std::optional<Origin>& origin) {
    return origin ? Value(origin->text()) : Value();
}

inline Value or_null(const std::optional<WallTime>& time) {
    return time ? Value(to_iso(*time)) : Value();
}

Value or_null(const std::optional<HostPort>& address);
Value or_null(const std::optional<RegistratorIdentity>& identity);
Value or_null(const std::optional<Error>& error);

/// Escapes untrusted text, so the document is valid JSON and safe on a terminal.
Value server_text(std::string_view text);
Value or_null(const std::optional<Outcome>& outcome);

template <class Items, class Make>
Value array_of(const Items& items, Make make) {
    Value array = Value::array();
    for (const auto& item : items) {
        array.push_back(make(item));
    }
    return array;
}

template <class Items>
Value array_of(const Items& items) {
    return array_of(items, [](const auto& item) { return Value(item); });
}

}  // namespace patroni::codec
