#pragma once

#include "codec/dcs_values.hpp"

#include <patroni/types/store_write.hpp>
#include <patroni/types/value.hpp>

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patronictl {

/// A member as its member key describes it. Patroni writes JSON there, but every field may be
/// missing or have any type.
struct DcsMember {
    std::string name;
    /// 0 if only the leader key names the member.
    std::uint64_t revision = 0;
    patroni::Value data = patroni::Value::object();

    /// A string field; empty if it is missing or has another type.
    std::string text(std::string_view field) const;
    /// The URL of the REST API; empty if the member key has none.
    std::string api_url() const { return text("api_url"); }
    /// True if the field exists and is truthy in Python.
    bool has(std::string_view field) const;
    bool nofailover() const;
    /// False before Patroni 5.0, whose `patronictl` does not distinguish that state.
    bool is_being_promoted() const;
};

/// Where PostgreSQL listens. A missing part is nullopt.
struct ConnectionData {
    std::optional<std::string> host;
    std::optional<std::string> port;
};
/// From `conn_kwargs` of the member key, else from `conn_url`; nullopt without both. Throws Fail if
/// the port is invalid.
std::optional<ConnectionData> connection_data(const DcsMember& member);

/// One cluster as patronictl reads its keys, built by `Session::read_cluster`. Unlike
/// patroni::Cluster it keeps raw values and the revisions for conditional writes. It accepts the
/// invalid values that Patroni accepts.
struct DcsCluster {
    std::optional<int> group;                                     ///< Of a Citus cluster.
    std::string path;                                             ///< With its last slash.
    std::map<std::string, patroni::StoredKey, std::less<>> keys;  ///< By name below `path`.

    std::optional<std::string> initialize;
    patroni::Value config;            ///< null without a config key; {} if it is invalid.
    std::string config_fault;         ///< Why `config` is invalid; empty if it is valid.
    std::optional<DcsMember> leader;  ///< From the leader key, even if it has no member key.
    std::optional<patroni::Lsn> leader_lsn;
    /// In DCS order, which is the order of the keys.
    std::vector<DcsMember> members;
    patroni::codec::FailoverRequest failover;  ///< Its time is always ISO 8601.
    std::optional<patroni::SyncState> sync;
    patroni::Value::Array history;
    /// Set instead of `history` if the source is the REST API. Gets a time limit, and throws Fail.
    std::function<patroni::Value::Array(std::chrono::milliseconds)> read_history;
    std::vector<DcsCluster> workers;  ///< Other Citus groups, in DCS order (0, 1, 10, 2).

    // nullptr if there is no such member.
    const DcsMember* find(std::string_view name) const;
    /// A leader key without a name counts as missing.
    bool has_leader() const { return leader && !leader->name.empty(); }
    /// True if there are Citus groups below this path, which was read as a plain cluster.
    bool holds_groups() const;
    /// The revision of a key below `path`, for a compare-and-set; 0 if there is no such key.
    std::uint64_t revision(std::string_view key) const;

    /// Returns `config`. Throws Fail if it is invalid.
    const patroni::Value& readable_config() const;
    bool paused() const;
};

/// Builds the view of the keys under `path`, which have absolute names. `group` is the Citus group
/// of the path. With `all_groups`, each number after the path is a Citus group. Group 0, the
/// coordinator, becomes the cluster, and the others its workers.
DcsCluster view_of(const std::map<std::string, patroni::StoredKey>& keys, const std::string& path,
                   std::optional<int> group, bool all_groups);

}  // namespace patronictl
