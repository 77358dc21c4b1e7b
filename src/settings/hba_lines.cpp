#include "settings/hba_lines.hpp"

#include "base/text.hpp"

#include <algorithm>
#include <array>
#include <sstream>
#include <string_view>

namespace patroni::settings {
namespace {

constexpr std::array<std::string_view, 6> k_connection_types{
    "local", "host", "hostssl", "hostnossl", "hostgssenc", "hostnogssenc"};
/// Of all versions.
constexpr std::array<std::string_view, 15> k_authentication_methods{
    "trust", "reject", "scram-sha-256", "md5",  "password", "gss", "sspi", "ident",
    "peer",  "ldap",   "radius",        "cert", "pam",      "bsd", "oauth"};

std::string hba_line_fault(const std::string& line) {
    std::istringstream words(line.substr(0, line.find('#')));
    std::string type;
    // Quotes and included files can hide any word.
    if (!(words >> type) || type.starts_with("include") || contains(line, "\"") ||
        contains(line, "@")) {
        return {};
    }
    if (std::ranges::count(k_connection_types, type) == 0) {
        return "begins with " + in_quotes(type) + " instead of a connection type, such as host";
    }
    int position = 1;
    const int first_method = type == "local" ? 3 : 4;
    for (std::string word; words >> word; ++position) {
        if (position >= first_method && std::ranges::count(k_authentication_methods, word) > 0) {
            return {};
        }
    }
    return "lacks a field or a valid authentication method, such as scram-sha-256";
}

}  // namespace

std::string hba_fault(const Value::Array& lines) {
    for (std::size_t index = 0; index < lines.size(); ++index) {
        const std::string* line = lines[index].if_string();
        if (line == nullptr || contains(*line, "\\") || contains(*line, "\n")) {
            return {};  // A record can continue on the next line.
        }
        if (const std::string fault = hba_line_fault(*line); !fault.empty()) {
            return "line " + std::to_string(index + 1) + " " + fault;
        }
    }
    return {};
}

}  // namespace patroni::settings
