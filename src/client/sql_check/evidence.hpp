// What a login to the primary has shown.
#pragma once

#include "postgres/primary_facts.hpp"

#include <patroni/status.hpp>

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace patroni::sql_check {

/// A test write is cancelled after this time.
inline constexpr std::chrono::seconds k_max_commit_time{2};

struct WatchedStandby {
    std::string application_name;
    bool may_be_delayed = false;
};

/// The server to log in to.
struct Target {
    std::string member;
    std::string system_identifier = {};    ///< Empty if it is unknown.
    std::optional<HostPort> address = {};  ///< nullopt if this host cannot use one.
    std::vector<std::string> ips = {};     ///< Of its host. Empty until the name is resolved.
    std::vector<WatchedStandby> standbys = {};
};

Target target_of(const MemberHealth& primary, const ClusterStatus& cluster);

enum class LoginResult {
    unknown,  ///< It has failed, but other clients may succeed.
    accepted,
    no_free_connection,
    not_ready,    ///< The server reports that it is starting or shutting down.
    server_down,  ///< It was accepted before. Now the server is stopped or a standby.
};

enum class TestResult {
    unknown,  ///< There was no test, or it has no result.
    committed,
    waited,  ///< It was cancelled after `k_max_commit_time`.
    failed,
};

/// By application name.
struct Stalls {
    std::vector<std::string> receive_nothing;
    std::vector<std::string> replay_nothing;

    bool empty() const { return receive_nothing.empty() && replay_nothing.empty(); }
};

/// From the statistics of the server.
struct Statistics {
    postgres::ConnectionUse connections = {};
    postgres::CommitWait commit_wait = {};
    std::optional<postgres::Archiver> archiver = {};
    std::vector<postgres::Slot> slots = {};
    Stalls stalls = {};
    std::vector<std::string> unchecked = {};  ///< Constants of `problem_kind`.
    std::vector<Gap> gaps = {};
};

struct Evidence {
    std::string member;
    LoginResult login = LoginResult::unknown;
    std::string error = {};                 ///< Of the login or the test. Not escaped.
    std::optional<bool> is_read_only = {};  ///< nullopt if the role overrides the setting.
    TestResult test = TestResult::unknown;
    bool skips_standbys = false;  ///< Only commits in the database of the test do not wait.
    WallTime began = {};          ///< Of the login and the test.
    WallTime ended = {};
    Statistics statistics = {};
    /// This role may not log in, or cannot run the test. That says nothing about other clients.
    bool is_role_unusable = false;
};

/// Adds its problems to a finished status, and removes those that it refutes. Evidence about
/// another member than the primary is ignored.
void add_evidence(const Evidence& evidence, ClusterStatus& cluster);

}  // namespace patroni::sql_check
