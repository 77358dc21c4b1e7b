#include "observe/replica_sampler.hpp"

#include <algorithm>
#include <limits>

namespace patroni::observe {
namespace {

using std::chrono::milliseconds;

std::optional<std::uint64_t> bytes_between(std::optional<Lsn> position, std::optional<Lsn> end) {
    if (!position || !end) {
        return std::nullopt;
    }
    return lag_bytes(*end, *position);
}

milliseconds time_between(SampleTime begin, SampleTime end) {
    return std::max(std::chrono::floor<milliseconds>(end - begin), milliseconds(0));
}

/// True if the leader has passed the position before the first sample, or during a long outage.
bool was_written_unseen(const LeaderTrail& leader, Lsn position) {
    constexpr std::chrono::seconds k_long_outage{40};
    const auto within = leader.last_within(position);
    return !within || leader.passed_at(position) > *within + k_long_outage;
}

void confirm(SampledPosition& position, SampleTime time) {
    if (position.lsn && position.accepts(time)) {
        position.add(*position.lsn, time);
    }
}

}  // namespace

ReplicaSample ReplicaSample::of(const MemberStatus& response, WallTime leader_time) {
    ReplicaSample sample{.received = response.standby_position(),
                         .replayed = response.replayed_location,
                         .is_replay_paused = response.replay_paused == true,
                         .is_response = true};
    if (const auto& commit = response.replayed_timestamp; commit && commit->time) {
        sample.commit_age = std::chrono::ceil<milliseconds>(leader_time - *commit->time);
    }
    return sample;
}

// Samples

void ReplicaSampler::add(const ReplicaSample& sample, Time taken_at) {
    if (sample.received && received_.accepts(taken_at)) {
        received_.add(*sample.received, taken_at);
    }
    if (sample.replayed && replayed_.accepts(taken_at)) {
        replayed_.add(*sample.replayed, taken_at);
        last_replay_ = sample;
    }
    if (sample.is_response) {
        responded_at_ = taken_at;
        commit_age_ = sample.commit_age;
    }
}

void ReplicaSampler::confirm_received(Time time) {
    confirm(received_, time);
}

void ReplicaSampler::confirm_replayed(Time time) {
    confirm(replayed_, time);
}

void ReplicaSampler::set_advancing(std::optional<bool> receipt, bool replay) {
    received_.has_just_advanced = receipt.value_or(received_.has_just_advanced);
    replayed_.has_just_advanced = replay;
}

std::optional<SampleTime> ReplicaSampler::replay_seen_at() const {
    return replayed_.lsn ? std::optional(replayed_.seen_at) : std::nullopt;
}

std::optional<SampleTime> ReplicaSampler::replay_passed_at(std::uint64_t bytes) const {
    return replayed_.lsn ? passed_at(*replayed_.lsn, bytes) : std::nullopt;
}

std::optional<SampleTime> ReplicaSampler::passed_at(Lsn position, std::uint64_t bytes) const {
    const std::uint64_t room = std::numeric_limits<std::uint64_t>::max() - position.bytes();
    return leader_.passed_at(Lsn(position.bytes() + std::min(bytes, room)));
}

// Whether it stands still

bool ReplicaSampler::lacks_replay() const {
    if (last_replay_.is_replay_paused) {
        return replayed_.lsn < received_.lsn;
    }
    return has_wal_to_replay(received_.lsn, replayed_.lsn);
}

WalStep ReplicaSampler::receipt(Duration still_time) const {
    return {bytes_between(received_.lsn, leader_.at(received_.seen_at - k_pace_time)),
            movement_of(received_, leader_, still_time)};
}

WalStep ReplicaSampler::replay(Duration still_time) const {
    if (!lacks_replay()) {
        return {.movement = replayed_.lsn ? Movement::keeps_pace : Movement::unknown};
    }
    const auto available = std::min(received_.lsn, leader_.at(replayed_.seen_at - k_pace_time));
    return {bytes_between(replayed_.lsn, available), movement_of(replayed_, leader_, still_time)};
}

bool ReplicaSampler::receives_nothing_since(Time time) const {
    return received_.lsn && received_.lsn < leader_.at(time) && !received_.has_advanced_since(time);
}

bool ReplicaSampler::replays_nothing_since(Time time) const {
    return lacks_replay() && !replayed_.has_advanced_since(time);
}

// The age

/// An incomplete last record is not missing WAL.
std::optional<Lsn> ReplicaSampler::replay_end() const {
    const ReplicaSample& last = last_replay_;
    if (last.is_replay_paused || has_wal_to_replay(last.received, last.replayed)) {
        return last.replayed;
    }
    return std::max(last.received, last.replayed);
}

/// The lower bound.
milliseconds ReplicaSampler::time_without(std::optional<Lsn> position, Time seen_at) const {
    const auto passed_at = position ? leader_.passed_at(*position) : std::nullopt;
    return passed_at ? time_between(*passed_at, seen_at) : milliseconds(0);
}

/// The upper bound. The last commit can be old only because the leader was idle, so the positions
/// of the leader usually give a better one.
std::optional<milliseconds> ReplicaSampler::longest_time_without(Lsn position, Time seen_at) const {
    const auto within = leader_.last_within(position);
    if (!within) {
        return commit_age_;
    }
    const milliseconds by_leader = time_between(*within, seen_at);
    if (!commit_age_) {
        return by_leader;
    }
    return std::min(by_leader, *commit_age_ + time_between(*responded_at_, seen_at));
}

ReplicaAge ReplicaSampler::age() const {
    const std::optional<Lsn> end = replay_end();
    const milliseconds by_receipt = time_without(received_.lsn, received_.seen_at);
    ReplicaAge age{.at_least = std::max(by_receipt, time_without(end, replayed_.seen_at))};
    const auto leader_end = leader_.at(replayed_.seen_at);
    if (!end || !leader_end) {
        return age;
    }
    age.at_most = milliseconds(0);
    if (end < std::max(leader_end, last_replay_.received)) {
        age.at_most = longest_time_without(*end, replayed_.seen_at);
        // A first member key can be older than the first position of the leader.
        age.lacks_earlier_wal =
            was_written_unseen(leader_, *end) && (responded_at_ || age.at_least >= k_pace_time);
    }
    if (age.at_most && by_receipt > age.at_most) {  // It has stopped after that sample.
        age.at_most = longest_time_without(*end, received_.seen_at);
    }
    if (age.at_most) {  // The clocks can differ by a few seconds.
        age.at_most = std::max(*age.at_most, age.at_least);
    }
    return age;
}

// The lag in bytes

std::optional<ConfirmedLag::Sample> ReplicaSampler::lag_sample(std::uint64_t limit,
                                                               Time replayed_at) const {
    const auto sample_of = [&](std::optional<Lsn> position, std::optional<Lsn> end, Time time) {
        const auto bytes = bytes_between(position, end);
        return bytes
                   ? std::optional(ConfirmedLag::Sample{*bytes, time, passed_at(*position, limit)})
                   : std::nullopt;
    };
    std::optional<Lsn> end = leader_.at(replayed_at);
    if (end) {  // The replica can have seen a newer position of the leader than this client.
        end = std::max(end, last_replay_.received);
    }
    const auto replay = sample_of(replayed_.lsn, end, replayed_at);
    const auto receipt = sample_of(received_.lsn, leader_.at(received_.seen_at), received_.seen_at);
    return !replay || (receipt && receipt->bytes > replay->bytes) ? receipt : replay;
}

std::optional<std::uint64_t> ReplicaSampler::lag() const {
    const auto sample = lag_sample(0, replayed_.seen_at);
    return sample ? std::optional(sample->bytes) : std::nullopt;
}

std::optional<std::uint64_t> ReplicaSampler::unreplayed_bytes() const {
    if (!has_wal_to_replay(last_replay_.received, last_replay_.replayed)) {
        return std::nullopt;
    }
    return bytes_between(last_replay_.replayed, last_replay_.received);
}

std::optional<std::uint64_t> ReplicaSampler::confirm_lag(std::uint64_t limit, Time unchanged_until,
                                                         Time now) {
    const Time replayed_at = std::max(replayed_.seen_at, unchanged_until);
    return confirmed_lag_.update(replayed_.lsn ? lag_sample(limit, replayed_at) : std::nullopt,
                                 limit, now);
}

}  // namespace patroni::observe
