// Methods of the structs in the public headers.
#include "base/float_text.hpp"
#include "base/text.hpp"
#include "codec/json.hpp"
#include "codec/member_names.hpp"
#include "codec/pod_text.hpp"

#include <patroni/outcome.hpp>
#include <patroni/status.hpp>
#include <patroni/types/cluster.hpp>
#include <patroni/types/discovery.hpp>
#include <patroni/types/finding.hpp>
#include <patroni/types/health_explanation.hpp>
#include <patroni/types/topology.hpp>

#include <algorithm>
#include <chrono>
#include <cmath>
#include <functional>
#include <iterator>
#include <limits>
#include <map>
#include <set>
#include <tuple>
#include <utility>

namespace patroni {

namespace {

template <class T, class Key, class Field>
const T* find_by(const std::vector<T>& items, const Key& key, Field field) {
    const auto found = std::ranges::find(items, key, field);
    return found == items.end() ? nullptr : &*found;
}

/// The library sorts members by name, so a bisection finds them among thousands. The list of a
/// caller can have any order.
template <class Member>
const Member* find_member(const std::vector<Member>& members, std::string_view name) {
    std::size_t begin = 0;
    std::size_t end = members.size();
    while (begin < end) {
        const std::size_t middle = begin + (end - begin) / 2;
        if (members[middle].name < name) {
            begin = middle + 1;
        } else {
            end = middle;
        }
    }
    if (begin < members.size() && members[begin].name == name) {
        return &members[begin];
    }
    return find_by(members, name, &Member::name);
}

}  // namespace

// Only the lock holder has one of these roles.
const PublishedMember* ClusterOverview::leader() const& {
    const auto found = std::ranges::find_if(members, [](const PublishedMember& row) {
        return row.role == Role::primary || row.role == Role::standby_leader;
    });
    return found == members.end() ? nullptr : &*found;
}

bool SyncState::contains(std::string_view member) const {
    return std::ranges::any_of(standbys, [&](const std::string& standby) {
        return equals_ignoring_case(standby, member);
    });
}

const PublishedMember* ClusterOverview::find(std::string_view member) const& {
    return find_member(members, member);
}

const PublishedMember* Cluster::find(std::string_view member) const& {
    if (const PublishedMember* found = find_member(members, member)) {
        return found;
    }
    // A container can have the name that Patroni uses for a missing member.
    if (member.empty() || leader == member ||
        std::ranges::contains(gone, member, &GoneMember::name) ||
        std::ranges::count(members, member, &PublishedMember::alias) != 1) {
        return nullptr;
    }
    return find_by(members, member, &PublishedMember::alias);
}

std::optional<Lsn> MemberStatus::standby_position() const {
    return std::max(received_location, replayed_location);
}

const MemberHealth* ClusterStatus::find(std::string_view member) const& noexcept {
    const MemberHealth* found = find_member(members, member);
    return found != nullptr ? found : codec::find_by_any_name(members, member);
}

const MemberHealth& ClusterStatus::member(std::string_view name) const& {
    if (const MemberHealth* found = find(name)) {
        return *found;
    }
    const auto quoted_name = [](const MemberHealth& one) { return in_quotes(one.name); };
    throw Failure(Error{.kind = ErrorKind::not_found,
                        .message = "no single member of " + in_quotes(scope) + " has the name " +
                                   in_quotes(name) + ". Choose one of " +
                                   joined(members, ", ", quoted_name)});
}

const MemberHealth* ClusterStatus::leader() const& noexcept {
    const auto& name = primary ? primary : standby_leader;
    return name ? find(*name) : nullptr;
}

const MemberHealth* ClusterStatus::starting_leader() const& noexcept {
    constexpr Version k_waits{1, 2, 3};
    const MemberHealth* holder = lock_holder && leader() == nullptr ? find(*lock_holder) : nullptr;
    if (holder == nullptr || holder->role_source != FactSource::live) {
        return nullptr;
    }
    const bool is_starting =
        holder->state == "starting" || holder->state == "restarting" || holder->state == "crashed";
    return is_starting && Version::parse(holder->patroni_version).value_or(k_waits) >= k_waits
               ? holder
               : nullptr;
}

Value::Value(double value) {
    if (std::isfinite(value)) {
        data_ = Number{float_text(value)};
    }
}

Result<Value> Value::parse(std::string_view json) {
    return codec::parse_json(json);
}

std::string Value::to_json() const {
    return codec::to_json(*this);
}

const Finding* find_refusal(const std::vector<Finding>& findings) noexcept {
    const auto found = std::ranges::find(findings, Finding::Severity::refusal, &Finding::severity);
    return found == findings.end() ? nullptr : &*found;
}

bool ClusterStatus::has_problem(std::string_view kind) const noexcept {
    return std::ranges::count(problems, kind, &ClusterProblem::kind) > 0;
}

bool ClusterStatus::is_led_by(std::string_view member) const noexcept {
    const MemberHealth* found = find(member);
    const std::string_view name = found != nullptr ? found->name : member;
    return primary == name || standby_leader == name;
}

bool MemberHealth::has_reason(std::string_view reason) const noexcept {
    return std::ranges::find(reasons, reason) != reasons.end();
}

std::uint64_t MemberHealth::bytes_to_replay() const noexcept {
    if (received_lsn && replayed_lsn) {
        return patroni::lag_bytes(*received_lsn, *replayed_lsn);
    }
    const auto missing = receive_lag_bytes.value_or(lag_bytes.value_or(0));
    return std::max(replay_lag_bytes.value_or(0), missing) - missing;
}

bool MemberHealth::replays_late() const noexcept {
    constexpr std::uint64_t k_soon_replayed = 16U << 20U;  // One WAL segment.
    constexpr std::chrono::seconds k_blocked{10};
    const bool is_old = replayed_at && replayed_at->time && observed_at &&
                        *observed_at - *replayed_at->time > k_blocked;
    return bytes_to_replay() > (is_old ? 0 : k_soon_replayed);
}

std::vector<const MemberHealth*> ClusterStatus::successors() const& {
    std::vector<const MemberHealth*> found;
    found.reserve(members.size());
    for (const MemberHealth& member : members) {
        if (member.can_take_over) {
            found.push_back(&member);
        }
    }
    const bool has_leader = leader() != nullptr;
    const auto order = [&](const MemberHealth* member) {
        const std::uint64_t late = member->replays_late() ? member->bytes_to_replay() : 0;
        const bool is_synchronous =
            member->role == Role::sync_standby || member->role == Role::quorum_standby;
        const bool streams = !member->has_reason(problem_kind::not_streaming);
        const bool is_leaving = codec::is_being_deleted(member->pod);
        constexpr auto k_unknown = std::numeric_limits<std::uint64_t>::max();
        // Replicas can be ahead of the last position that a failed primary published.
        const Lsn position = std::max(member->received_lsn, member->replayed_lsn).value_or(Lsn());
        return std::make_tuple(!*member->can_take_over, has_leader && (!streams || is_leaving),
                               has_leader ? late : 0, !member->takes_over, !is_synchronous,
                               !streams, member->lag_bytes.value_or(k_unknown),
                               k_unknown - position.bytes(), late);
    };
    std::ranges::stable_sort(found, {}, order);
    return found;
}

const MemberHealth* ClusterStatus::heir() const& {
    const auto all = successors();
    return !all.empty() && *all.front()->can_take_over ? all.front() : nullptr;
}

const TopologyMember* Topology::find(std::string_view member) const& noexcept {
    const auto found = std::ranges::lower_bound(members, member, {}, &TopologyMember::name);
    return found != members.end() && found->name == member
               ? &*found
               : codec::find_by_any_name(members, member);
}

const TopologyMember* Topology::lock_holder() const& noexcept {
    return find_by(members, true, &TopologyMember::holds_lock);
}

namespace {

// False if one is false, else nullopt if one is unknown.
std::optional<bool> all_hold(const std::vector<HealthCondition>& conditions) {
    bool all_known = true;
    for (const auto& condition : conditions) {
        if (condition.holds && !*condition.holds) {
            return false;
        }
        all_known = all_known && condition.holds;
    }
    return all_known ? std::optional(true) : std::nullopt;
}

}  // namespace

std::optional<bool> HealthAlternative::holds() const {
    return all_hold(conditions);
}

std::optional<bool> HealthExplanation::expected() const {
    // True if one alternative holds, else nullopt if one is unknown.
    std::optional<bool> any = false;
    for (const auto& alternative : any_of) {
        const auto holds = alternative.holds();
        if (!holds) {
            any = std::nullopt;
        } else if (*holds) {
            any = true;
            break;
        }
    }
    const auto all = all_hold(all_of);
    if ((any && !*any) || (all && !*all)) {
        return false;
    }
    return any && all ? std::optional(true) : std::nullopt;
}

std::string to_line(const Outcome& outcome) {
    std::string line(to_string(outcome.kind));
    if (outcome.reason != Reason::none) {
        line.append(" (").append(to_string(outcome.reason)).append(")");
    }
    if (!outcome.message.empty()) {
        line += ": " + outcome.message;
    }
    if (outcome.new_leader) {
        line += "; the leader is \"" + escape_untrusted(*outcome.new_leader, 128) + '"';
    }
    // `new_leader` was parsed from the server's text.
    if (!outcome.server_text.empty() && !outcome.new_leader) {
        line += ": \"" + outcome.server_text.escaped(1024) + '"';
    } else if (outcome.http_status != 0 && outcome.kind != OutcomeKind::done) {
        line += ": HTTP " + std::to_string(outcome.http_status);
    }
    if (outcome.error) {
        line += ": " + to_line(*outcome.error);
    }
    return line;
}

}  // namespace patroni
