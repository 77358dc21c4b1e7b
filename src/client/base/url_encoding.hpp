#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patroni {

/// Encodes everything except unreserved characters and `/`, `:`, `@`, `,`. Pass a path without its
/// query: `?` becomes %3F.
std::string percent_encode_path(std::string_view path);

std::string percent_encode_query(std::string_view text);

/// Encodes a form value (application/x-www-form-urlencoded) as Python's urlencode does: a space
/// becomes `+`.
std::string encode_form(std::string_view text);

/// Leaves invalid escapes unchanged, as Python's unquote does.
std::string percent_decode(std::string_view text, bool plus_is_space);

using Query = std::vector<std::pair<std::string, std::string>>;

/// Parses the query of a request target as Patroni does, with Python's parse_qs: empty values are
/// dropped. Keeps the first value of a repeated key.
Query parse_query(std::string_view target);
std::optional<std::string> find_parameter(const Query& query, std::string_view key);

}  // namespace patroni
