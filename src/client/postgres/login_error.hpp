// libpq has no function for the SQLSTATE of a failed login. Only its verbose message has it:
//
//     connection to server at "db1", port 5432 failed: FATAL:  28P01: Passwort-Authentifizierung
//     ... LOCATION:  auth_failed, auth.c:326
#pragma once

#include <string>
#include <string_view>

namespace patroni::postgres {

enum class LoginError {
    other,
    port_closed,
    not_ready,  ///< The server is starting or shutting down.
    no_free_connection,
    wrong_password,
    denied,  ///< This role or database is unknown or not allowed. Other clients can log in.
};

/// It does not depend on the language of the server. The message can have several attempts.
LoginError login_error_of(std::string_view verbose_message);

/// Returns the message as it would be without the SQLSTATEs and locations.
std::string plain_login_message(std::string_view verbose_message);

}  // namespace patroni::postgres
