#include "change_steps/own_logins.hpp"

#include "advice/cluster_state.hpp"
#include "base/text.hpp"
#include "doctor/server_reader.hpp"
#include "postgres/server_login.hpp"
#include "server_files/server_settings.hpp"

#include <chrono>

namespace patroni::change_steps {
namespace {

using postgres::LoginError;
using std::chrono::steady_clock;

constexpr std::chrono::seconds k_login_timeout{2};

/// libpq itself ends some logins, as when the server now demands a password or offers no TLS.
bool is_refusal(LoginError error) {
    return error == LoginError::denied || error == LoginError::wrong_password ||
           error == LoginError::other;
}

std::string reason_of(const postgres::Connection& failed, const ServerLogin& login) {
    std::string text = server_files::without_password(failed.failure().text,
                                                      postgres::password_in(login.parameters));
    text = server_files::without_password(text, login.environment.set("PGPASSWORD").value_or(""));
    return escape_untrusted(trim(text.substr(0, text.find('\n'))), 300);
}

/// A value of our own role or session says nothing about other clients.
void read_write_mode(postgres::Connection& connection, const std::string& member,
                     LoginResults& results) {
    const postgres::QueryAnswer answer = connection.query(
        "SELECT setting FROM pg_catalog.pg_settings WHERE name = 'default_transaction_read_only' "
        "AND source NOT IN ('user', 'database user', 'client', 'session') "
        "AND NOT pg_catalog.pg_is_in_recovery()");
    using Rows = std::vector<postgres::QueryResult::Row>;
    if (answer.result.rows == Rows{{"off"}}) {
        results.has_writable_primary = true;
    } else if (answer.result.rows == Rows{{"on"}}) {
        results.read_only_primary = member;
    }
}

/// A new session inherits this time from the postmaster, which reads pg_hba.conf in the same step.
void read_load_time(postgres::Connection& connection, const std::string& member,
                    LoginResults& results) {
    const postgres::QueryAnswer answer =
        connection.query("SELECT extract(epoch FROM pg_catalog.pg_conf_load_time())");
    for (const auto& row : answer.result.rows) {
        if (row.size() == 1) {
            results.load_times[member] = row.front().value_or("");
        }
    }
}

}  // namespace

LoginResults try_logins(const std::set<std::string>& members, const ClusterStatus& now,
                        const ServerLogin& login, bool reads_load_times) {
    LoginResults results;
    for (const MemberHealth& member : now.members) {
        if (!members.contains(member.name) || !member.postgres || member.state != "running" ||
            !advice::is_responding(member)) {
            continue;
        }
        const auto end = steady_clock::now() + k_login_timeout;
        auto connection = login.connect(
            *member.postgres, {{"fallback_application_name", "libpatroni"}}, k_login_timeout);
        if (connection && connection->is_open()) {
            results.accepted.insert(member.name);
            if (reads_load_times) {
                read_load_time(*connection, member.name, results);
            }
            if (member.name == now.primary) {
                read_write_mode(*connection, member.name, results);
            }
        } else if (!connection || steady_clock::now() >= end) {
            break;
        } else if (is_refusal(connection->login_error())) {
            results.refused[member.name] = reason_of(*connection, login);
        }
    }
    return results;
}

}  // namespace patroni::change_steps
