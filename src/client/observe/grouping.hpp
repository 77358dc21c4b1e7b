#pragma once

#include "codec/roster_types.hpp"
#include "observe/member_notes.hpp"

#include <patroni/types/member_status.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/timestamp.hpp>

#include <chrono>
#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace patroni::observe {

/// A member's response to `GET /patroni`, or the error.
struct Observation {
    Result<MemberStatus> answer;
    WallTime at{};
    std::chrono::microseconds round_trip{};
    /// Whether its PostgreSQL accepts connections; nullopt: not checked, or no response.
    std::optional<bool> postgres_listens = {};
    /// Set by `assign_responses` if another member responded at its address.
    std::optional<Error> mismatch = {};
    MemberNotes notes = {};
};

/// The members of one cluster. Two clusters can have the same scope by mistake; their system
/// identifiers differ.
struct Group {
    std::string scope;  ///< Empty: unknown.
    std::optional<std::string> system_identifier;
    std::vector<std::size_t> members;  ///< Indices into Census::members.
    bool contested = false;            ///< Another cluster has the same scope.
    /// The members have no identifier, and there are several clusters of this scope.
    bool ambiguous = false;
};

/// Assigns each member to a cluster, by its response, the DCS or the roster. `observations` has one
/// element for each member of `discovery`. The result is sorted by scope and identifier.
///
/// A member without an identifier joins the only cluster of its scope; a member without a scope
/// joins the only cluster, unless the source `has_other_clusters` than those of `discovery`.
/// Forgotten members are left out.
std::vector<Group> group_members(const Census& discovery,
                                 const std::vector<Observation>& observations,
                                 bool has_other_clusters = false);

}  // namespace patroni::observe
