#pragma once

#include <patroni/types/result.hpp>
#include <patroni/types/value.hpp>

#include <functional>
#include <string>
#include <string_view>

namespace patroni::codec {

/// Parses one JSON document in UTF-8. Errors: `decode` with the byte offset; `limit` for more than
/// 32 levels or four million values. Messages never include the text, which can contain
/// credentials.
Result<Value> parse_json(std::string_view text);

/// Returns true if it has taken what it needs of an object. The document then has null instead.
using TakeObject = std::function<bool(const Value& object)>;
/// The same for a long list, whose elements need not all be in memory.
Result<Value> parse_json(std::string_view text, const TakeObject& take);

enum class JsonStyle {
    line,    ///< One line without spaces, in UTF-8.
    pretty,  ///< One value per line, indented by two spaces.
    python,  ///< Python's `json.dumps`, as in Patroni's REST API: a space after `,` and `:`, ASCII.
    stored,  ///< The same without spaces, as Patroni writes to the DCS.
};

/// Parsed numbers keep their digits.
std::string to_json(const Value& value, JsonStyle style = JsonStyle::line);

/// Removes repeated keys, also for YAML. As in a Python dict, the first place and the last value
/// stay. Takes O(n log n), because hostile objects can have a million keys.
void make_keys_unique(Value::Object& fields);

/// Returns a text unchanged, and other values as JSON.
std::string plain_text(const Value& value);

}  // namespace patroni::codec
