#include "status/progress_questions.hpp"

#include "base/text.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/member_tags.hpp"
#include "observe/lag.hpp"
#include "observe/member_identity.hpp"
#include "observe/member_kind.hpp"
#include "rest/member_api.hpp"

#include <algorithm>
#include <utility>

namespace patroni {
namespace {

using topology::Movement;
using topology::Observation;

using ScopeAndIdentifier = std::pair<std::string_view, std::optional<std::string_view>>;

ScopeAndIdentifier cluster_of(const MemberStatus& status) {
    return {status.scope, status.system_identifier};
}

std::optional<Lsn> leader_position(const MemberStatus& status) {
    return status.role == Role::standby_leader ? status.standby_position() : status.location;
}

/// In a split brain, a primary with standbys comes first.
std::map<ScopeAndIdentifier, std::size_t> find_leaders(
    const std::vector<Observation>& observations) {
    std::map<ScopeAndIdentifier, std::size_t> leaders;
    for (std::size_t index = 0; index < observations.size(); ++index) {
        const auto& status = observations[index].answer;
        if (!status || !leader_position(*status)) {
            continue;
        }
        std::size_t& leader = leaders.try_emplace(cluster_of(*status), index).first->second;
        if (observations[leader].answer->replication.empty()) {
            leader = index;
        }
    }
    return leaders;
}

/// Patroni before 3.2 does not report its name, and only a DCS as the source supplies it.
bool may_wait_for(const MemberStatus& primary, const MemberStatus& standby,
                  const RosterEntry& member) {
    if (std::ranges::none_of(primary.replication, topology::is_synchronous)) {
        return false;
    }
    const auto name = standby.name ? standby.name : topology::patroni_name(member);
    return !name || waits_for(primary, *name);
}

bool may_be_streaming(const MemberStatus& standby) {
    if (!standby.standby_position()) {
        return false;
    }
    const topology::WalSource source = topology::kind_of(standby).wal_source;
    return source == topology::WalSource::unknown || topology::is_stream(source);
}

bool has_fresh_commit(const Observation& standby, const MemberStatus& leader) {
    const auto& commit = standby.answer->replayed_timestamp;
    if (!commit || !commit->time) {
        return false;
    }
    const auto age =
        standby.at - *commit->time - leader.clock_lag.value_or(std::chrono::seconds(0));
    return age > -rest::k_max_clock_error && age < topology::k_stall_time;
}

/// Usually the primary has only responded first. Newer versions report whether they stream.
bool seems_ahead(const Observation& replica, const MemberStatus& leader) {
    return leader.location && replica.answer->standby_position() > leader.location &&
           !replica.answer->replication_state && !has_fresh_commit(replica, leader);
}

/// Patroni's default while the configuration is unknown.
std::uint64_t lag_limit_of(const RosterEntry& member, const Census& census) {
    if (member.scope) {
        if (const auto read = census.clusters.find(*member.scope); read != census.clusters.end()) {
            return settings::maximum_lag_on_failover(read->second.config);
        }
        if (const auto known = census.configs.find(*member.scope); known != census.configs.end()) {
            return settings::maximum_lag_on_failover(known->second);
        }
    }
    return settings::maximum_lag_on_failover(Value());
}

std::optional<bool> stands_still(Movement movement) {
    if (movement == Movement::unknown) {
        return std::nullopt;
    }
    return movement == Movement::stands_still;
}

}  // namespace

bool ReplicaSamples::Step::is_in_doubt() const {
    return movement == Movement::unknown ||
           (movement == Movement::advances && pending_bytes > tolerated_bytes);
}

void ReplicaSamples::start_round(const Observation& replica, const MemberStatus& leader,
                                 bool is_awaited, topology::SampleTime now) {
    const MemberStatus& status = *replica.answer;
    const Lsn end = *leader_position(leader);
    const Lsn received = *status.standby_position();
    is_awaited_ = is_awaited;
    leader_.add(end, now);
    positions_.add(topology::ReplicaSample::of(status), now);
    receipt_.pending_bytes = lag_bytes(end, received);
    replay_.pending_bytes = lag_bytes(received, status.replayed_location.value_or(received));
    receipt_.movement = replay_.movement = Movement::unknown;

    const bool is_fresh = has_fresh_commit(replica, leader);
    if (is_awaited) {
        positions_.received.has_just_advanced = false;
        positions_.replayed.has_just_advanced = is_fresh;
    } else if (is_fresh) {
        positions_.received.has_just_advanced = positions_.replayed.has_just_advanced = true;
    }
    if (!is_awaited && settings::may_be_delayed(status.tags)) {
        replay_.movement = Movement::too_slow;  // As intended, so it is worth no request.
    }
    decide();
}

void ReplicaSamples::add(const MemberStatus& replica, topology::SampleTime now) {
    positions_.add(topology::ReplicaSample::of(replica), now);
    decide();
}

void ReplicaSamples::decide() {
    if (receipt_.is_in_doubt()) {
        receipt_.movement = positions_.receipt(leader_, topology::k_stall_time);
    }
    if (!positions_.lacks_replay()) {
        replay_.movement = Movement::keeps_pace;
    } else if (replay_.is_in_doubt()) {
        replay_.movement = positions_.replay(leader_, topology::k_stall_time);
    }
}

void ReplicaSamples::write_to(topology::MemberNotes& notes) const {
    notes.receipt = receipt_.movement;
    notes.replay = replay_.movement;
    notes.is_progress_in_doubt = is_in_doubt();
    if (is_awaited_) {
        notes.is_stalled = stands_still(receipt_.movement);
        notes.is_replay_stalled = stands_still(replay_.movement);
    }
}

std::vector<ProgressQuestion> sample_replicas(const Census& census,
                                              std::vector<Observation>& observations,
                                              SamplesByAddress& samples, topology::SampleTime now) {
    const std::vector<RosterEntry>& members = census.members;
    const auto leaders = find_leaders(observations);
    SamplesByAddress earlier = std::exchange(samples, {});
    std::vector<ProgressQuestion> questions;
    for (std::size_t index = 0; index < observations.size(); ++index) {
        Observation& replica = observations[index];
        if (!replica.answer || !may_be_streaming(*replica.answer)) {
            continue;
        }
        const auto found = leaders.find(cluster_of(*replica.answer));
        if (found == leaders.end()) {
            continue;
        }
        const MemberStatus& leader = *observations[found->second].answer;
        const Origin& api = *members[index].api;
        samples.insert(earlier.extract(api));
        ReplicaSamples& own = samples[api];
        own.set_lag_limit(lag_limit_of(members[index], census));
        own.start_round(replica, leader, may_wait_for(leader, *replica.answer, members[index]),
                        now);
        own.write_to(replica.notes);
        if (own.is_in_doubt()) {
            questions.push_back({.replica = index, .asked = index});
        } else if (seems_ahead(replica, leader)) {
            questions.push_back({.replica = index, .asked = found->second});
        }
    }
    return questions;
}

std::vector<ProgressQuestion> apply_lag_limit(const Value& config,
                                              const std::vector<std::size_t>& cluster,
                                              const std::vector<RosterEntry>& members,
                                              std::vector<Observation>& observations,
                                              SamplesByAddress& samples) {
    const std::uint64_t limit = settings::maximum_lag_on_failover(config);
    std::vector<ProgressQuestion> questions;
    for (const std::size_t index : cluster) {
        const auto& api = members[index].api;
        const auto found = api ? samples.find(*api) : samples.end();
        if (found == samples.end() || !observations[index].answer) {
            continue;
        }
        ReplicaSamples& own = found->second;
        const bool was_in_doubt = own.is_in_doubt();
        own.set_lag_limit(limit);
        if (own.is_in_doubt() && !was_in_doubt) {
            own.write_to(observations[index].notes);
            questions.push_back({.replica = index, .asked = index});
        }
    }
    return questions;
}

bool waits_for(const MemberStatus& primary, std::string_view standby) {
    return std::ranges::any_of(primary.replication, [&](const ReplicationConnection& connection) {
        return topology::is_synchronous(connection) &&
               equals_ignoring_case(connection.application_name, standby);
    });
}

}  // namespace patroni
