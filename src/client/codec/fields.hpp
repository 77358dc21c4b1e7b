// Typed access to the fields of a JSON object. Patroni's versions send different fields, so a
// missing field or another type is nullopt or empty, never an error.
#pragma once

#include <patroni/types/lsn.hpp>
#include <patroni/types/timestamp.hpp>
#include <patroni/types/url.hpp>
#include <patroni/types/value.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace patroni::codec {

std::optional<std::string> string_field(const Value& object, std::string_view key);
/// A pointer into `object`, or nullptr.
const std::string* find_text(const Value& object, std::string_view key);
std::string text_field(const Value& object, std::string_view key);
std::optional<std::int64_t> int_field(const Value& object, std::string_view key);
/// nullopt for 0: PostgreSQL's timelines start at 1.
std::optional<std::int64_t> timeline_field(const Value& object, std::string_view key);
std::optional<std::uint64_t> natural_field(const Value& object, std::string_view key);
std::optional<bool> bool_field(const Value& object, std::string_view key);
bool flag_field(const Value& object, std::string_view key);
/// A position in bytes.
std::optional<Lsn> lsn_field(const Value& object, std::string_view key);
std::optional<Timestamp> timestamp_field(const Value& object, std::string_view key);
std::optional<WallTime> time_field(const Value& object, std::string_view key);
/// A reference into `object`, or to an empty list.
const Value::Array& list_field(const Value& object, std::string_view key);
Value object_field(const Value& object, std::string_view key);

/// Both fields can be lists with commas, as in libpq; the first item is used. The port can be a
/// string. nullopt if one of them is invalid.
std::optional<HostPort> address_fields(const Value& object, std::string_view host_key,
                                       std::string_view port_key, std::uint16_t default_port);
/// The URL without its path. The port defaults to that of the scheme.
std::optional<Origin> api_field(const Value& object, std::string_view key);

}  // namespace patroni::codec
