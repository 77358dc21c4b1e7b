#pragma once

#include "patctl/options/credentials.hpp"

#include <patroni/types/result.hpp>
#include <patroni/types/topology.hpp>
#include <patroni/types/value.hpp>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace follow {

// The requests that `patctl follow` reads: one JSON object per line. The answer has the same `id`.

inline constexpr std::size_t k_max_line_bytes = 1024 * 1024;

/// `Monitor::select`.
struct Select {
    patroni::Selector selector;
    std::chrono::milliseconds wait{30'000};
    bool reuse = false;  ///< The client can open many connections with one answer.
};
/// `PoolGuard::report_error`.
struct Report {
    patroni::Selector pool;
    patroni::HostPort postgres;
    std::uint64_t generation = 0;
    std::string sqlstate;
};
/// Whether a new connection has reached a server of the selected cluster.
struct CheckIdentity {
    patroni::Selector pool;
    patroni::HostPort postgres;
    std::string system_identifier;  ///< Empty if the server has not reported it.
};
/// Ends the `select` with this id, which is answered with an error.
struct Cancel {};
/// Whether the client uses the events and the state of members other than the primary.
struct Observe {
    bool replicas = true;
};
/// The document of `patctl status`.
struct Status {};
/// `known_to_json`, for `--known-file`.
struct Known {};
/// `Monitor::forget_member`, after a new status.
struct ForgetMember {
    std::string member;
    std::string scope;
    std::optional<int> group;
};
/// `Monitor::forget_cluster`.
struct ForgetCluster {
    std::string scope;
};
/// `patctl discover`.
struct Discover {
    std::string scope;
};
/// `patctl api GET`.
struct Get {
    std::string member;
    std::string path;
    std::string scope;
    std::optional<int> group;
};
/// `patctl wait --min-members`.
struct Wait {
    std::size_t min_members = 0;
    std::chrono::milliseconds wait{};
    std::string scope;
    std::optional<int> group;
};
/// "history" and "config".
struct Record {
    enum class Kind { history, config };

    Kind kind;
    std::string scope;
    std::optional<int> group;

    friend auto operator<=>(const Record&, const Record&) = default;
};
/// "prepare" and "execute": runs a command of patctl that changes a cluster, "prepare" with
/// `--dry-run`.
struct Change {
    std::string scope;
    std::optional<int> group;
    std::vector<std::string> command;  ///< With its options: "switchover", "--candidate=pg2".
    bool execute = false;
};

using ClientRequest =
    std::variant<Select, Report, CheckIdentity, Cancel, Observe, Status, Known, ForgetMember,
                 ForgetCluster, Discover, Get, Wait, Record, Change>;

/// Sets `id` as soon as it is known, even if the rest is invalid.
patroni::Result<ClientRequest> parse_request(std::string_view line, patroni::Value& id);

/// Reads the line of `--credentials-on-stdin`. An error never quotes a value.
patroni::Result<patctl::Credentials> parse_credentials(std::string_view line);

}  // namespace follow
