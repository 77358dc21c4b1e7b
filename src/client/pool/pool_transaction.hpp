#pragma once

#include "pool/pool_call.hpp"
#include "pool/pool_supply.hpp"
#include "pool/pool_use.hpp"

#include <patroni/detail/pool_core.hpp>

#include <cstdint>
#include <exception>

namespace patroni {

/// One attempt of a transaction, on a connection that it releases.
class PoolTransaction {
public:
    PoolTransaction(PoolSupply& supply, PoolCall& call, PoolEntry& entry);
    ~PoolTransaction();
    PoolTransaction(const PoolTransaction&) = delete;
    PoolTransaction& operator=(const PoolTransaction&) = delete;

    /// Returns false if the transaction was rolled back, and should be repeated. Completes
    /// `position` unless that is nullptr.
    bool run(const PoolCore::Attempt& attempt, bool is_last, CommitPosition* position);

    /// See `PoolCore::prepare_commit`.
    static void prepare_commit(const PoolSessions& sessions, PoolEntry& entry,
                               CommitPosition* position);

private:
    using Stage = PoolCore::Stage;

    bool may_repeat(const std::exception& exception, bool is_last);
    void complete(CommitPosition& position) noexcept;

    const PoolSupply& supply_;
    const PoolSessions& sessions_;
    PoolCall& call_;
    PoolEntry& entry_;
    PoolUse use_;
    Stage stage_ = Stage::working;
    std::uint64_t earlier_commits_;  ///< Of this thread. A later one is within the function.
};

}  // namespace patroni
