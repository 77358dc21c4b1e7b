// Counts the logins and statements that a server has refused.
#pragma once

#include <chrono>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::doctor {

inline constexpr std::chrono::minutes k_refusal_period{5};

/// The errors of one user, database and kind. Names are untrusted, and empty if the log lacks them.
struct Refusals {
    enum class Request { login, write, other_statement };
    enum class Reason {
        wrong_password,
        pg_hba,
        account,  ///< The role, its method of authentication, or its database.
        privilege,
        read_only,
        timeout,
        resources,
    };

    Request request;
    Reason reason;
    std::string user = {};
    std::string database = {};
    int count = 1;  ///< In the `k_refusal_period` before the last one.

    // Of the last one.
    std::string time = {};
    std::string zone = {};
    std::string text = {};  ///< Escaped. It has names of objects, but no statement and no value.
};

/// Returns the groups that no start, promotion or reload has ended, the largest first. An
/// application's own errors, such as duplicate keys, are no refusals.
std::vector<Refusals> count_refusals(std::string_view log);

}  // namespace patroni::doctor
