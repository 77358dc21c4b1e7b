#include "setting_checks/hba_fields.hpp"

#include <algorithm>
#include <utility>

namespace patroni::setting_checks {
namespace {

/// Removes the token at the beginning of `rest`. Between quotes, two quotes stand for one.
HbaToken take_token(std::string_view& rest) {
    constexpr std::string_view k_ends = " \t\r,#";
    HbaToken token{.text = {}, .is_quoted = rest.starts_with('"')};
    bool is_in_quotes = false;
    while (!rest.empty() && (is_in_quotes || k_ends.find(rest.front()) == std::string_view::npos)) {
        if (is_in_quotes && rest.starts_with("\"\"")) {
            token.text += '"';
            rest.remove_prefix(1);
        } else if (rest.front() == '"') {
            is_in_quotes = !is_in_quotes;
        } else {
            token.text += rest.front();
        }
        rest.remove_prefix(1);
    }
    return token;
}

}  // namespace

std::vector<HbaField> hba_fields(std::string_view line) {
    std::vector<HbaField> fields;
    bool continues_field = false;  // Only a comma directly after a token joins it with the next.
    while (true) {
        line.remove_prefix(std::min(line.find_first_not_of(" \t\r,"), line.size()));
        if (line.empty() || line.front() == '#') {
            return fields;
        }
        if (!continues_field) {
            fields.emplace_back();
        }
        fields.back().push_back(take_token(line));
        continues_field = line.starts_with(',');
    }
}

}  // namespace patroni::setting_checks
