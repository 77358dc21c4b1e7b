// Whether a standby has caught up. Its state proves nothing: both ends of a dead connection report
// `streaming` until their timeouts have passed.
#pragma once

#include <patroni/status.hpp>
#include <patroni/types/lsn.hpp>

#include <algorithm>
#include <cstdint>
#include <optional>

namespace patroni::observe {

struct WalPosition {
    Lsn lsn;
    std::optional<std::int64_t> timeline = std::nullopt;  ///< nullopt: it is not compared.
};

inline std::optional<WalPosition> position_of(std::optional<Lsn> lsn,
                                              std::optional<std::int64_t> timeline = std::nullopt) {
    if (!lsn) {
        return std::nullopt;
    }
    return WalPosition{*lsn, timeline};
}

/// The end of the WAL that a primary or a standby has.
inline std::optional<Lsn> last_position(const MemberHealth& member) {
    return std::max({member.lsn, member.received_lsn, member.replayed_lsn});
}

inline bool are_comparable(const WalPosition& one, const WalPosition& other) {
    return !one.timeline || !other.timeline || one.timeline == other.timeline;
}

/// True if a standby is known to have the WAL that its primary had at `target`.
inline bool has_caught_up(const std::optional<WalPosition>& standby, const WalPosition& target) {
    return standby && are_comparable(*standby, target) && standby->lsn >= target.lsn;
}

}  // namespace patroni::observe
