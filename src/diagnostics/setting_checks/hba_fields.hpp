// Splits a line of pg_hba.conf as PostgreSQL does.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace patroni::setting_checks {

struct HbaToken {
    std::string text;        ///< Without its quotes.
    bool is_quoted = false;  ///< It begins with a quote, so it is no keyword.
};

/// The tokens that are joined by commas.
using HbaField = std::vector<HbaToken>;

/// Empty for a comment.
std::vector<HbaField> hba_fields(std::string_view line);

}  // namespace patroni::setting_checks
