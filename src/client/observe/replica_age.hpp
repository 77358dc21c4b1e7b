#pragma once

#include <chrono>
#include <optional>
#include <string>

namespace patroni::observe {

/// How long ago the leader wrote the oldest WAL that a standby has not replayed.
struct ReplicaAge {
    std::chrono::milliseconds at_least{0};
    std::optional<std::chrono::milliseconds> at_most = std::nullopt;
    /// It lacks WAL from before the first position of the leader that this client has seen. So
    /// `at_least` only shows how long the client has been running.
    bool lacks_earlier_wal = false;
};

/// Fills `lag_seconds` and `lag_seconds_at_least`, in tenths of a second.
template <class Member>
void set_age(Member& member, const ReplicaAge& age) {
    using Tenths = std::chrono::duration<long long, std::deci>;
    using Seconds = std::chrono::duration<double>;
    member.lag_seconds_at_least = Seconds(std::chrono::floor<Tenths>(age.at_least)).count();
    member.lag_seconds.reset();
    if (age.at_most) {
        member.lag_seconds = Seconds(std::chrono::ceil<Tenths>(*age.at_most)).count();
    }
}

/// "0 s", "< 1 s", "16 s", "up to 42 s" or "at least 3 min". Empty if the age is unknown.
std::string age_text(std::optional<double> at_most, double at_least);

template <class Member>
std::string age_text(const Member& member) {
    return age_text(member.lag_seconds, member.lag_seconds_at_least);
}

}  // namespace patroni::observe
