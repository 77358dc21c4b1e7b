#pragma once

#include <patroni/outcome.hpp>
#include <patroni/types/cluster.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace [[gnu::visibility("default")]] patroni {

/// Unchecked: prefer an action such as ChangeConfig, which Maintenance checks first.
///
/// A write for `Store::write`: one key, or all keys of a cluster. Create it with the functions
/// below. Prefer `put_if` with the revision that you read. A concurrent change then causes a
/// conflict instead of being overwritten.
/// @ingroup raw_requests
struct StoreWrite {
    enum class Kind { put, remove, remove_prefix };

    Kind kind = Kind::put;
    /// Absolute: "/service/batman/config". For `remove_prefix` it ends with a slash.
    std::string key;
    /// Only for `put`.
    std::string value;
    /// Writes only if the key has this revision. 0: only if the key does not exist. nullopt:
    /// always.
    std::optional<std::uint64_t> expected;

    /// Writes the key, even if another client has changed it.
    static StoreWrite put(std::string key, std::string value) {
        return {Kind::put, std::move(key), std::move(value), std::nullopt};
    }
    /// Compare-and-set. `revision` comes from `Cluster::keys`.
    static StoreWrite put_if(std::string key, std::string value, std::uint64_t revision) {
        return {Kind::put, std::move(key), std::move(value), revision};
    }
    /// Writes only if the key does not exist.
    static StoreWrite create(std::string key, std::string value) {
        return {Kind::put, std::move(key), std::move(value), 0};
    }
    /// Removes the key, even if another client has changed it.
    static StoreWrite remove(std::string key) {
        return {Kind::remove, std::move(key), {}, std::nullopt};
    }
    /// Removes the key only if it has this revision.
    static StoreWrite remove_if(std::string key, std::uint64_t revision) {
        return {Kind::remove, std::move(key), {}, revision};
    }
};

std::string_view to_string(StoreWrite::Kind kind) noexcept;

/// The result of one write to the DCS.
///
/// - `done`: carried out at `revision`. Removing a missing key is also `done`.
/// - `rejected` with Reason::conflict: not carried out, because the key has another revision.
/// - `rejected`: refused by the DCS. `message` has the reason and the next step.
/// - `unknown`: sent, but the result could not be determined. With Reason::conflict, there was a
///   concurrent change of the key, before or after this write.
struct StoreOutcome : Outcome {
    /// The revision of this change if it is done; 0 if the DCS does not report one.
    std::uint64_t revision = 0;
    /// The number of removed keys, if the DCS reports it (etcd).
    std::optional<std::uint64_t> removed;
    /// True if `current` is known, as in almost every conflict.
    bool current_known = false;
    /// If `current_known`, nullopt means that the key does not exist.
    std::optional<StoredKey> current;

    /// True if another client has changed the key.
    bool conflict() const noexcept { return reason == Reason::conflict; }
};

}  // namespace patroni
