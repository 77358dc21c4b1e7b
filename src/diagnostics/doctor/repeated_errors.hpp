// Counts the logins and statements that have failed on a server, whatever the error is.
#pragma once

#include <chrono>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::doctor {

/// The errors of one kind, user and database. Names are untrusted, and empty if the log lacks them.
struct RepeatedErrors {
    enum class Kind {
        write,
        other,  ///< A read, or the end of a session.
        // The rest are logins.
        wrong_password,
        unknown_role,
        pg_hba,
        account,                 ///< Also a database that does not exist.
        authentication_service,  ///< LDAP, PAM or RADIUS could not check the password.
    };
    struct Message {
        std::string text;  ///< Escaped, without its values. Empty if an application has written it.
        /// False if only a CONTEXT could show that it is from a RAISE, and a log can lack that.
        bool is_verified = false;
        int count = 0;
    };
    static constexpr std::chrono::minutes k_period{5};
    static constexpr std::chrono::seconds k_latest{10};

    Kind kind;
    std::string user = {};
    std::string database = {};
    int count = 0;  ///< In the `k_period` before the last one.
    /// The mean time between those of the last `k_latest`, or between the last ten.
    std::chrono::microseconds interval = k_latest;
    std::string time = {};  ///< Of the last one.
    std::string zone = {};
    std::vector<Message> messages = {};  ///< The most frequent first.
    bool precedes_reload = false;

    bool is_login() const { return kind != Kind::write && kind != Kind::other; }
};

/// Returns the groups of ten or more since the last start or promotion, the largest first.
std::vector<RepeatedErrors> count_errors(std::string_view log, std::string_view line_prefix);

}  // namespace patroni::doctor
