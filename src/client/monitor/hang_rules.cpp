#include "monitor/hang_rules.hpp"

#include "monitor/read_servers.hpp"
#include "observe/member_kind.hpp"
#include "routing/selection.hpp"

#include <algorithm>

namespace patroni {
namespace {

/// A pool whose connections all wait for a server no longer checks any of them. A busy pool on a
/// healthy server checks one more often than this, and causes no probe.
constexpr std::chrono::seconds k_unused_time{3};
/// Limits the probes for a pool that pauses after each statement.
constexpr std::chrono::seconds k_unused_interval{10};
/// While nothing else would report a hang. It is the pace of the primary's probes without a DCS.
constexpr std::chrono::seconds k_routine_interval{5};
/// Limits the routine probes of a cluster to 0.5 a second.
constexpr std::chrono::seconds k_routine_interval_per_server{2};
/// For a pod without a readiness probe. A member key would expire after this time by default.
constexpr std::chrono::seconds k_ready_pod_interval{30};
/// For a server that logs each probe.
constexpr std::chrono::seconds k_logged_interval{60};
/// The time without a response after which a server is hung. Pools allow a login the same time.
constexpr std::chrono::seconds k_hung_time{5};
/// For a hung server, and after a reported error.
constexpr std::chrono::seconds k_recheck_interval{2};

}  // namespace

KeyState key_state_of(const Topology& cluster, const HostPort& postgres, bool has_dcs,
                      const std::optional<routing::PodEvidence>& pods) {
    const TopologyMember* member = listed_member(cluster, postgres);
    if (member == nullptr) {
        return KeyState::missing;
    }
    if (!has_dcs || cluster.store_lost || member->unreachable) {
        return KeyState::unknown;
    }
    // The last leader remains a member after its key has expired.
    const bool has_key = member->holds_lock || observe::is_replica(member->role);
    if (!has_key || !observe::serves_queries(member->state)) {
        return KeyState::unknown;
    }
    if (!pods) {
        return KeyState::renewed;
    }
    return pods->is_ready(member->name) ? KeyState::pod_ready : KeyState::unknown;
}

bool HangRules::is_due(const Facts& facts, Time now) const {
    if (is_probing_) {
        return false;
    }
    const auto next = next_probe(facts);
    return next && *next <= now;
}

std::optional<HangRules::Time> HangRules::next_probe(const Facts& facts) const {
    switch (state_) {
        case State::untested:
            return Time{};
        case State::doubtful:
            return started_at_ + k_hung_time;
        case State::hung:
            return ended_at_ + k_recheck_interval;
        case State::stopped:
            if (facts.used_at < started_at_) {
                return std::nullopt;
            }
            return ended_at_ + k_routine_interval;
        case State::running:
            break;
    }
    return next_probe_of_running(facts);
}

std::optional<HangRules::Time> HangRules::next_probe_of_running(const Facts& facts) const {
    if (facts.failed_at > started_at_) {
        return ended_at_ + k_recheck_interval;
    }
    if (logs_probes_) {
        if (facts.key == KeyState::renewed) {
            return std::nullopt;
        }
        return ended_at_ + k_logged_interval;
    }
    const auto shared = k_routine_interval_per_server * static_cast<int>(facts.servers);
    switch (facts.key) {
        case KeyState::renewed:
            return next_probe_of_unused(facts);
        case KeyState::pod_ready:
            return std::min(next_probe_of_unused(facts).value_or(Time::max()),
                            ended_at_ + std::max(k_ready_pod_interval, shared));
        case KeyState::unknown:
        case KeyState::missing:
            break;
    }
    return ended_at_ + std::max(k_routine_interval, shared);
}

std::optional<HangRules::Time> HangRules::next_probe_of_unused(const Facts& facts) const {
    const Time unused_at = facts.used_at + k_unused_time;
    if (started_at_ >= unused_at) {
        return std::nullopt;
    }
    // The first probe has only tested whether this host can reach the port.
    return is_first_probe_ ? unused_at : std::max(unused_at, ended_at_ + k_unused_interval);
}

PortRequest HangRules::on_probe(Time now) {
    is_probing_ = true;
    started_at_ = now;
    is_first_probe_ = state_ == State::untested;
    return request_;
}

void HangRules::on_response(PortResponse response, KeyState key, Time now) {
    is_probing_ = false;
    ended_at_ = now;
    switch (response) {
        case PortResponse::logged:
        case PortResponse::not_ready:
            logs_probes_ = request_ == PortRequest::tls;
            request_ = PortRequest::tls;
            [[fallthrough]];
        case PortResponse::responded:
        case PortResponse::closed:
            has_responded_ = true;
            state_ = State::running;
            return;
        case PortResponse::refused:
            has_responded_ = true;
            state_ = State::stopped;
            return;
        case PortResponse::unanswered:
            return on_no_response();
        case PortResponse::host_silent:
            // A port that has never responded proves nothing: pools may use a tunnel or a pooler.
            if (has_responded_ || key == KeyState::missing) {
                return on_no_response();
            }
            state_ = State::running;
            return;
        case PortResponse::unknown:
            if (state_ == State::untested) {
                state_ = State::running;
            }
            return;
    }
}

/// One probe is not enough, because this process may have been suspended during it.
void HangRules::on_no_response() {
    const bool is_repeated = state_ == State::doubtful || state_ == State::hung;
    state_ = is_repeated ? State::hung : State::doubtful;
}

}  // namespace patroni
