#pragma once

#include <patroni/error.hpp>
#include <patroni/types/lsn.hpp>

#include <cstdint>
#include <optional>

namespace [[gnu::visibility("default")]] patroni {

/// The place of a commit in the WAL, from `Pool::transaction_with_position`. PostgreSQL does not
/// report it exactly, so it has two bounds. It is valid for every pool of the same cluster and of
/// its standby clusters, even in another process.
struct CommitPosition {
    /// The timeline of the primary. 0: there is no transaction.
    std::int64_t timeline = 0;
    /// WAL that ends here does not have the commit. nullopt if the transaction wrote nothing.
    std::optional<Lsn> lower = std::nullopt;
    /// WAL that ends here has the commit. nullopt if the connection was lost just after the commit.
    /// Reads then go to the primary.
    std::optional<Lsn> upper = std::nullopt;
    /// Identifies the cluster. 0 if the user may not call `pg_control_system`. A read then cannot
    /// check it.
    std::uint64_t system_identifier = 0;

    friend bool operator==(const CommitPosition&, const CommitPosition&) = default;
};

/// A failover has discarded the transaction of `PoolCallOptions::after`. Its kind is `conflict`.
class DiscardedWrite : public Failure {
public:
    using Failure::Failure;
};

}  // namespace patroni
