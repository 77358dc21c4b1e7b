#include "patroni-router/pgbouncer.hpp"

#include "base/text.hpp"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <initializer_list>
#include <string_view>
#include <system_error>

namespace patroni::router {
namespace {

using std::chrono::steady_clock;

constexpr std::chrono::milliseconds k_console_limit{2000};
/// PgBouncer responds to PAUSE when the last transaction has ended. The pause is in effect before.
constexpr std::chrono::milliseconds k_pause_limit{300};
constexpr std::chrono::minutes k_check_interval{1};

/// From LoadCredential=pgbouncer:FILE. libpq refuses that file as PGPASSFILE, because with
/// DynamicUser it has the mode 0440.
std::string password_from_systemd() {
    std::string password;
    if (const char* directory = std::getenv("CREDENTIALS_DIRECTORY")) {
        std::ifstream file(std::string(directory) + "/pgbouncer");
        std::getline(file, password);
    }
    return password;
}

Result<patroni::postgres::Connection> connect(const std::string& address) {
    patroni::postgres::Parameters parameters{{"dbname", "pgbouncer"},
                                             {"fallback_application_name", "patroni-router"},
                                             {"password", password_from_systemd()}};
    for (const std::string_view part : split(address, ' ')) {
        if (const auto equals = part.find('='); equals != part.npos) {
            parameters.emplace_back(part.substr(0, equals), part.substr(equals + 1));
        }
    }
    return patroni::postgres::Connection::open(parameters, k_console_limit);
}

std::string failure_text(const std::string& attempt, const std::string& text) {
    return "PgBouncer: " + attempt + " failed: " + first_line(text);
}

/// Returns the error, unless it contains one of the `harmless` texts.
std::optional<std::string> run(patroni::postgres::Connection& console, const std::string& command,
                               std::initializer_list<std::string_view> harmless) {
    const auto failure = console.query(command).failure;
    const bool is_harmless = failure && std::ranges::any_of(harmless, [&](auto text) {
                                 return failure->text.find(text) != std::string::npos;
                             });
    return failure && !is_harmless ? std::optional(failure_text(command, failure->text))
                                   : std::nullopt;
}

/// Returns a value of the row that begins with `key`. Some columns are new in later versions.
std::optional<std::string> value_of(const patroni::postgres::QueryResult& table,
                                    std::string_view key, std::string_view column) {
    using Column = patroni::postgres::QueryResult::Column;
    const auto found = std::ranges::find(table.columns, column, &Column::name);
    const auto row = std::ranges::find_if(
        table.rows, [&](const auto& values) { return !values.empty() && values.front() == key; });
    if (found == table.columns.end() || row == table.rows.end()) {
        return std::nullopt;
    }
    return row->at(static_cast<std::size_t>(found - table.columns.begin())).value_or("");
}

}  // namespace

Pgbouncer::Pgbouncer(const DriverSettings& settings) : settings_(settings) {
    std::error_code ignored;
    if (!settings.mark.empty() && std::filesystem::exists(settings.mark, ignored)) {
        pause_ = Pause::in_effect;
    }
}

std::optional<std::string> Pgbouncer::apply(const PortState& state, bool is_new) {
    const auto is_gone = [&](const Server& server) {
        return std::ranges::count(state.servers, server) == 0;
    };
    needs_reconnect_ |= !state.servers.empty() && std::ranges::any_of(servers_, is_gone);
    servers_ = state.servers;
    const auto now = steady_clock::now();
    if (!is_new && now < next_check_) {
        return std::nullopt;
    }
    next_check_ = now;
    auto console = connect(settings_.pgbouncer);
    if (!console || !console->is_open()) {
        return failure_text("connecting to its console",
                            console ? console->failure().text : console.error().message);
    }
    if (state.kind == PortState::Kind::hold && state.is_planned) {
        return pause(*console);
    }
    auto failure = resume(*console);
    if (!failure && needs_reconnect_) {
        failure = reconnect(*console);
    }
    if (!failure) {
        failure = check(*console);
    }
    if (!failure) {
        next_check_ = now + k_check_interval;
    }
    return failure;
}

std::string Pgbouncer::command(const std::string& word) const {
    return word + " \"" + settings_.database + "\"";
}

std::optional<std::string> Pgbouncer::pause(patroni::postgres::Connection& console) {
    const auto databases = console.query("SHOW DATABASES");
    if (databases.failure) {
        return failure_text("SHOW DATABASES", databases.failure->text);
    }
    const auto paused = value_of(databases.result, settings_.database, "paused");
    std::error_code ignored;
    if (pause_ == Pause::in_effect && paused == "0") {
        std::filesystem::remove(settings_.mark, ignored);
        pause_ = Pause::ended_by_others;
    }
    if (pause_ != Pause::none || paused == "1") {
        return std::nullopt;
    }
    if (!std::ofstream(settings_.mark)) {
        return "PgBouncer: nothing is paused, because " + settings_.mark + " cannot be written";
    }
    console.set_limit(k_pause_limit);
    const auto failure = console.query(command("PAUSE")).failure;
    if (!failure || failure->sqlstate.empty()) {  // Without an answer it has no SQLSTATE.
        pause_ = Pause::in_effect;
        return std::nullopt;
    }
    std::filesystem::remove(settings_.mark, ignored);
    // If all databases are paused already, this one is paused when they are resumed.
    return contains(failure->text, ":  already suspended/paused")
               ? std::nullopt
               : std::optional(failure_text(command("PAUSE"), failure->text));
}

std::optional<std::string> Pgbouncer::resume(patroni::postgres::Connection& console) {
    if (pause_ == Pause::in_effect) {
        if (auto failure = run(console, command("RESUME"), {"not paused", "no such database"})) {
            return *failure + "; " + settings_.database + " is still paused, and its clients wait";
        }
        std::error_code ignored;
        std::filesystem::remove(settings_.mark, ignored);
    }
    pause_ = Pause::none;
    return std::nullopt;
}

std::optional<std::string> Pgbouncer::reconnect(patroni::postgres::Connection& console) {
    // Before version 1.9 there is no such command.
    auto failure = run(console, command("RECONNECT"), {"invalid command"});
    needs_reconnect_ = failure.has_value();
    return failure;
}

std::optional<std::string> Pgbouncer::check(patroni::postgres::Connection& console) {
    const auto databases = console.query("SHOW DATABASES");
    if (databases.failure) {
        return failure_text("SHOW DATABASES", databases.failure->text);
    }
    auto mode = value_of(databases.result, settings_.database, "pool_mode").value_or("");
    if (mode.empty()) {
        const auto config = console.query("SHOW CONFIG");
        if (config.failure) {
            return failure_text("SHOW CONFIG", config.failure->text);
        }
        mode = value_of(config.result, "pool_mode", "value").value_or("");
    }
    const bool is_paused = value_of(databases.result, settings_.database, "paused") == "1";
    warning_ = is_paused ? settings_.database +
                               " is paused in PgBouncer, but not by this router. RESUME it to let "
                               "clients continue"
               : mode == "session"
                   ? "PgBouncer: pool_mode is session for " + settings_.database +
                         ", so clients that stay connected get an error when the leader changes. "
                         "Set it to transaction"
                   : "";
    return std::nullopt;
}

}  // namespace patroni::router
