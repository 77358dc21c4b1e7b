// Members that are down. A member key expires soon after Patroni stops, but other keys still name
// the member.
#pragma once

#include "codec/roster_types.hpp"

#include <patroni/types/cluster.hpp>
#include <patroni/types/history.hpp>

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::codec {

/// Returns when the promotion was; nullopt if Patroni has not recorded it.
std::optional<WallTime> time_of(const HistoryEntry& entry);

/// `named_by` for `NamedIn::memory`.
constexpr const char* k_named_by_memory = "an earlier run";

/// True if a key of the DCS names the member.
constexpr bool is_key(NamedIn place) {
    return place != NamedIn::history && place != NamedIn::memory;
}

struct FormerLeaders {
    std::set<std::string> names;
    /// The history names neither the first leader of a cluster, nor any before Patroni 2.1.1.
    bool has_unknown = false;
};

/// The previous leader, and those that were replaced in the hour before the last change. If one
/// has vanished, it can still run as primary. If the history does not end with `leader`, the last
/// change is happening `now`.
FormerLeaders former_leaders(const std::vector<HistoryEntry>& history,
                             const std::optional<std::string>& leader, WallTime now);

/// Their names, or none if the last leader change is more than an hour ago.
std::set<std::string> recent_leaders(const std::vector<HistoryEntry>& history,
                                     const std::optional<std::string>& leader, WallTime now);

/// True if the history does not name all recent leaders.
bool has_unknown_recent_leader(const std::vector<HistoryEntry>& history,
                               const std::optional<std::string>& leader, WallTime now);

/// True if the history shows which member was the leader before the last promotion.
bool names_previous_leader(const std::vector<HistoryEntry>& history);

/// Adds the recent leaders that `GET /cluster` no longer lists, except for `known` members that
/// followed the present leader or were forgotten.
void add_former_leaders(ClusterOverview& overview, const std::vector<HistoryEntry>& history,
                        WallTime now, const std::vector<RosterEntry>& known = {});

/// The published leader of a member, which is itself if it reports to be primary. Empty if unknown.
std::string leader_of(const Cluster& cluster, std::string_view member);

/// Adds a member that an earlier run has seen, or completes its entry in `gone`. If it followed the
/// present leader, it has not been primary since. Removes a forgotten member.
void add_vanished(std::vector<GoneMember>& gone, const RosterEntry& before,
                  const std::optional<std::string>& leader);

/// True if another DCS responds at the same address, such as through a tunnel. Only etcd reports an
/// identifier.
bool is_other_store(const KnownStore& before, const KnownStore& now);

/// Collects members without a member key that other keys name. Only the first key is reported for
/// each, so add the most informative one first.
class GoneMembers {
public:
    GoneMembers(const std::vector<PublishedMember>& members, std::string path);

    void add(std::string_view name, std::string_view key, NamedIn place,
             std::optional<Origin> api = {});
    /// Adds a member by its replication slot. If the member's name is unknown, the slot's name is
    /// used.
    void add_slot(std::string_view slot);

    /// Sorted by name.
    std::vector<GoneMember> members() &&;

private:
    std::string path_;
    std::set<std::string, std::less<>> known_;  ///< Lower case: Patroni ignores case in names.
    std::set<std::string, std::less<>> known_slots_;
    std::map<std::string, GoneMember, std::less<>> gone_;  ///< By name in lower case.
};

}  // namespace patroni::codec
