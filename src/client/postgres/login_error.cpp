#include "postgres/login_error.hpp"

#include "base/text.hpp"

#include <algorithm>
#include <system_error>

namespace patroni::postgres {
namespace {

constexpr std::string_view k_after_severity = ":  ";
constexpr std::size_t k_sqlstate_length = 5;

bool is_location(std::string_view line) {
    const std::size_t colon = line.rfind(':');
    return colon != std::string_view::npos && line.substr(0, colon).ends_with(".c") &&
           parse_integer<int>(line.substr(colon + 1));
}

/// Returns what follows the first label of a line, such as "FATAL:  " or "LOCATION:  ", or "".
std::string_view after_label(std::string_view line) {
    const std::size_t at = line.find(k_after_severity);
    return at == std::string_view::npos ? "" : line.substr(at + k_after_severity.size());
}

std::string without_sqlstate(std::string line) {
    const std::string_view rest = after_label(line);
    if (rest.find(": ") == k_sqlstate_length) {
        line.erase(line.size() - rest.size(), k_sqlstate_length + 2);
    }
    return line;
}

/// PgBouncer has one SQLSTATE for all errors, and only English texts.
bool is_wrong_password_for_pgbouncer(std::string_view line) {
    constexpr std::string_view k_sqlstate = "08P01: ";
    std::string_view text = after_label(line);
    if (!text.starts_with(k_sqlstate)) {
        return false;
    }
    text.remove_prefix(k_sqlstate.size());
    text = text.substr(text.find(' ') + 1);  // After the method, such as SASL.
    return text.starts_with("authentication failed");
}

}  // namespace

/// Names of users, databases and hosts can contain any words, so each text has a fixed place.
LoginError login_error_of(std::string_view verbose_message) {
    const auto lines = split(verbose_message, '\n');
    const auto has_sqlstate = [&](const std::string& code) {
        return std::ranges::any_of(lines, [&](std::string_view line) {
            return after_label(line).starts_with(code + ": ");
        });
    };
    const auto is_from = [&](const std::string& function) {
        return std::ranges::any_of(lines, [&](std::string_view line) {
            return is_location(line) && after_label(line).starts_with(function + ", ");
        });
    };
    // LDAP and PAM have the SQLSTATE of a missing line in pg_hba.conf.
    if (has_sqlstate("28P01") || is_from("auth_failed") ||
        std::ranges::any_of(lines, is_wrong_password_for_pgbouncer)) {
        return LoginError::wrong_password;
    }
    if (has_sqlstate("53300")) {
        const bool is_limit_of_role = is_from("InitializeSessionUserId");
        return is_limit_of_role ? LoginError::denied : LoginError::no_free_connection;
    }
    if (has_sqlstate("28000") || has_sqlstate("3D000") || has_sqlstate("42501")) {
        return LoginError::denied;
    }
    if (has_sqlstate("57P03")) {
        return LoginError::not_ready;
    }
    const std::string refused = std::make_error_code(std::errc::connection_refused).message();
    const bool has_response = contains(verbose_message, k_after_severity);
    const bool is_refused = std::ranges::any_of(
        lines, [&](std::string_view line) { return line.ends_with(": " + refused); });
    return is_refused && !has_response ? LoginError::port_closed : LoginError::other;
}

std::string plain_login_message(std::string_view verbose_message) {
    std::string plain;
    for (const std::string_view line : split(verbose_message, '\n')) {
        if (!line.empty() && !is_location(line)) {
            plain += without_sqlstate(std::string(line)) + "\n";
        }
    }
    return plain;
}

}  // namespace patroni::postgres
