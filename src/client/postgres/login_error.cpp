#include "postgres/login_error.hpp"

#include "base/text.hpp"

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

std::string without_sqlstate(std::string line) {
    const std::size_t severity_end = line.find(k_after_severity);
    if (severity_end == std::string::npos) {
        return line;
    }
    const std::size_t code = severity_end + k_after_severity.size();
    if (line.find(": ", code) == code + k_sqlstate_length) {
        line.erase(code, k_sqlstate_length + 2);
    }
    return line;
}

}  // namespace

LoginError login_error_of(std::string_view verbose_message) {
    const auto has_sqlstate = [&](const std::string& code) {
        return contains(verbose_message, std::string(k_after_severity) + code + ": ");
    };
    const auto is_from = [&](const std::string& function) {
        return contains(verbose_message, " " + function + ", ");
    };
    // LDAP and PAM have the SQLSTATE of a missing line in pg_hba.conf. PgBouncer has one SQLSTATE
    // for all errors, and only English texts.
    if (has_sqlstate("28P01") || is_from("auth_failed") ||
        (has_sqlstate("08P01") && contains(verbose_message, "authentication failed"))) {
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
    return contains(verbose_message, refused) && !has_response ? LoginError::port_closed
                                                               : LoginError::other;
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
