#pragma once

#include "dcs/snapshot.hpp"

#include <patroni/types/store_write.hpp>

#include <optional>
#include <string>

namespace patroni::dcs {

/// What the DCS shows about a write without a response.
enum class Trace {
    carried_out,  ///< The DCS has the new value.
    untouched,    ///< The key still has the expected revision: the write can be repeated.
    changed,      ///< Neither: written and changed since, or not written.
};

/// `now` must contain the key of the write, or all keys below its prefix.
Trace find_trace(const StoreWrite& write, const Snapshot& now);

/// Decides the outcome of a write without a response, with the same rules for every DCS. Report the
/// lost response with on_lost(), read the DCS, and pass the result to judge(). Pass every outcome
/// through settle().
class WriteJudge {
public:
    explicit WriteJudge(StoreWrite write) : write_(std::move(write)) {}

    void on_lost(Error error);
    bool has_lost() const noexcept { return lost_.has_value(); }
    bool is_cancelled() const noexcept {
        return is_cancelled_ || (lost_ && lost_->kind == ErrorKind::cancelled);
    }
    void cancel() noexcept { is_cancelled_ = true; }

    /// nullopt: the write was certainly not executed and can be repeated, once.
    std::optional<StoreOutcome> judge(const Snapshot& now);
    /// The outcome if it cannot be determined.
    StoreOutcome unknown(std::string message) const;
    /// Corrects the outcome of a repeated write, which can conflict with our own first attempt.
    StoreOutcome settle(StoreOutcome outcome) const;

    const StoreWrite& write() const noexcept { return write_; }

private:
    Reason reason_of_loss() const;

    StoreWrite write_;
    std::optional<Error> lost_;  ///< Why the last response is missing.
    bool is_lost_again_ = false;
    bool is_cancelled_ = false;
    std::optional<StoredKey> current_;
    bool current_known_ = false;
};

}  // namespace patroni::dcs
