// A function for each key that Patroni keeps in the DCS. Like Patroni, none fails at an invalid
// value.
#pragma once

#include <patroni/types/cluster.hpp>
#include <patroni/types/history.hpp>
#include <patroni/types/lsn.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/url.hpp>
#include <patroni/types/value.hpp>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::codec {

/// The content of a key. An invalid part is empty, and `problem` has the reason.
template <class T>
struct Read {
    T value{};
    std::string problem;  ///< Empty if the value is valid.
};

/// `members/NAME`, or null. Converts the bare URL of Patroni < 0.4.
Read<Value> read_member(std::string_view text);
/// The same with types. An invalid value gives an empty member: the key alone proves that it
/// exists.
Read<PublishedMember> decode_published_member(std::string_view name, std::string_view text);

/// `config`: the dynamic configuration, or null if it is not a JSON object.
Read<Value> read_config(std::string_view text);

/// Why `read_config` could not read this configuration after it is written, such as "ttl: JSON does
/// not support Infinity". Empty if it can.
std::string unreadable_reason(const Value& config);

/// `sync`. nullopt if it names no leader: synchronous mode is off.
Read<std::optional<SyncState>> read_sync(std::string_view text);

/// `status` of Patroni >= 2.1.0, or `optime/leader` before, which is a bare number.
struct StatusKey {
    std::optional<Lsn> leader_lsn;  ///< nullopt if unknown, which Patroni writes as 0.
    /// Slots that the leader keeps for absent members (Patroni >= 4.0.0).
    std::vector<std::string> retain_slots;
    /// The position of each permanent slot, and since 4.0 of each member's slot.
    std::map<std::string, Lsn> slots;
    std::string current_site = {};  ///< Patroni >= 5.0.0.
};
Read<StatusKey> read_status(std::string_view text);

/// `failover`: a requested switchover or failover. Patroni replaces a finished one by `{}`, so
/// check `active()`.
struct FailoverRequest {
    std::optional<std::string> leader;
    std::optional<std::string> candidate;
    std::optional<std::string> scheduled_at;
    std::string site = {};  ///< Instead of a candidate (Patroni >= 5.0.0).

    bool active() const { return leader || candidate || !site.empty(); }
};
Read<FailoverRequest> read_failover(std::string_view text);

/// `history`, the oldest timeline first. Invalid rows are counted.
Read<History> read_history(std::string_view text);

/// Names with the base URL of their REST API, or nullopt if that is invalid.
using FailsafeMembers = std::map<std::string, std::optional<Origin>>;
/// `failsafe`: the members that the leader asks whether it can stay primary without its DCS. It can
/// still name members that left.
Read<FailsafeMembers> read_failsafe(std::string_view text);

/// `GET /config`, `GET /history` and `GET /failsafe` have the same content as the keys. An invalid
/// document is an error: `decode`, or `limit` if it is nested too deeply.
Result<Value> decode_config(std::string_view body);
Result<History> decode_history(std::string_view body);
Result<FailsafeMembers> decode_failsafe(std::string_view body);

/// The name of a member's replication slot. `-` and `.` become `_`; other characters that
/// PostgreSQL does not allow become `u` and their decimal code point. Names can collide: "a-b" and
/// "a.b" do.
std::string slot_name_from_member_name(std::string_view member);

}  // namespace patroni::codec
