#pragma once

#include <patroni/types/timestamp.hpp>

#include <algorithm>
#include <chrono>
#include <optional>
#include <string>

namespace console {

/// The time in which the console has been testing one primary without a commit.
class CommitGap {
public:
    /// Tests run each second. A commit may take 2 s, and so may the statistics after it.
    static constexpr std::chrono::seconds k_max_length{5};

    /// A test of this member has begun at that time. A new member is not blamed for the time in
    /// which the tests still went to the old one.
    void on_test(const std::string& member, patroni::WallTime began) {
        if (member != member_) {
            skip_to(began);
            member_ = member;
        }
    }
    /// Begins the next gap.
    void on_commit(patroni::WallTime at) { since_ = std::max(since_.value_or(at), at); }
    /// The time before does not count.
    void skip_to(patroni::WallTime at) {
        if (since_) {
            on_commit(at);
        }
    }
    /// There is no gap until the next commit.
    void stop() { since_.reset(); }

    bool is_testing(const std::string& member) const { return since_ && member == member_; }
    bool is_long(patroni::WallTime now) const { return since_ && now - *since_ > k_max_length; }

private:
    std::string member_;
    std::optional<patroni::WallTime> since_;
};

}  // namespace console
