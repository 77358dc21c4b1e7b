// Reads values of the dynamic configuration as Patroni does: `on`, `"true"` and 1 all switch a
// setting on. Never compare the values directly.
#pragma once

#include <patroni/types/value.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace patroni::cluster_settings {

/// Python's `str` of a scalar: "True", "None", "2379". "None" for a list or map.
std::string scalar_text(const Value& value);

/// True if Python's `str` is the same for both. Patroni compares so when it merges configurations:
/// "5432" does not change 5432.
bool same_text(const Value& a, const Value& b);

/// The number of a PostgreSQL parameter such as 100, "100" or "64MB", without its unit.
std::optional<double> postgres_number(const Value& value);

/// A PostgreSQL boolean: on, off, 1, 0, and unique prefixes of true, false, yes and no.
std::optional<bool> postgres_boolean(std::string_view text);

/// Removes what Python allows in a number: surrounding spaces, and single underscores between
/// digits. nullopt for other underscores.
std::optional<std::string> plain_number(std::string_view text);

/// Python's `int()`: 30 for "30", " 30 " and 30.7; nullopt for "30s" and null. Clamped to 64 bits.
std::optional<std::int64_t> python_int(const Value& value);

/// Python's `float()`; nullopt if it fails or the number is not finite.
std::optional<double> python_float(const Value& value);

/// Patroni's `parse_int`: the integer nearest to 100, "100", "0x64", "1e2" or "99.9". Units need a
/// `base_unit` (B, kB, MB, ms, s or min): "2h" is 7200 in "s".
std::optional<std::int64_t> parse_int(const Value& value, std::string_view base_unit = {});

/// Patroni's `parse_bool`: `on`, `true`, `yes`, `1` and `off`, `false`, `no`, `0` in any case;
/// nullopt for other values.
std::optional<bool> parse_bool(const Value& value);

/// True if `parse_bool` returns true. Patroni treats invalid values as off.
bool is_truthy(const Value* value);

/// True if the value is true in Python: neither null, false, 0, nor empty. The string "false" is
/// true.
bool is_set(const Value* value);

/// Merges `changes` as `PATCH /config` does: null removes a setting, maps are merged, and a value
/// with the same text is kept. Returns true if anything changed. Both must be objects.
bool patch_config(Value& config, const Value& changes);

/// True if the pending restart lowers limits that a standby needs at least as high as its primary,
/// so the leader must restart first. False if it also raises one: then standbys stop that have not
/// restarted yet. `reason` is `pending_restart_reason` (Patroni >= 3.3).
bool lowers_limits(const Value& reason);
/// The limits that the restart raises. PostgreSQL stops on a waiting member if the leader already
/// has the higher value.
std::vector<std::string_view> raised_limits(const Value& reason);
/// The limits that the restart lowers. A standby keeps the old value until its primary has the new
/// one.
std::vector<std::string_view> lowered_limits(const Value& reason);

/// True if `standby_cluster` has a `host`, a `port` or a `restore_command`.
bool is_standby_cluster(const Value& config);
/// True if `synchronous_mode` is on or `quorum`. Patroni ignores it in a standby cluster.
bool is_synchronous(const Value& config);
/// False if `synchronous_commit` is `local` or `off`: commits then wait for no standby.
bool commits_wait_for_standby(const Value& config);
/// True if `synchronous_commit` is `remote_apply`.
bool commits_wait_for_replay(const Value& config);
/// True if `default_transaction_read_only` is on.
bool is_read_only(const Value& config);
/// True if `synchronous_mode` is `quorum` (Patroni >= 4.0.0).
bool is_quorum_mode(const Value& config);
/// The quorum that the leader's Patroni requires for a switchover: none before 4.0.5, and since
/// then only without a named candidate. 4.0.5 itself also requires it of a named one, which never
/// has it.
std::int64_t switchover_quorum(std::string_view leader_version, std::int64_t quorum,
                               bool names_candidate);

}  // namespace patroni::cluster_settings
