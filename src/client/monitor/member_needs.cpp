#include "monitor/member_needs.hpp"

#include "base/earlier.hpp"
#include "base/own_name.hpp"
#include "base/proxy.hpp"
#include "base/random_engine.hpp"
#include "observe/member_kind.hpp"
#include "routing/selection.hpp"

#include <algorithm>

namespace patroni::monitor {
namespace {

using observe::Contact;
using routing::ProbeReason;
using Source = routing::RouteRules::Source;

/// 500 clients then use two thirds of a member that serves 150 requests a second.
constexpr requests::Duration k_routine_interval{5000};
/// A last probe finds a Patroni that was restarted in time.
constexpr requests::Duration k_time_for_last_probe{700};
/// PostgreSQL usually accepts writes 70 to 200 ms after Patroni acquires the lock. If Patroni was
/// killed, its replicas stop following it 300 ms after the lock expires.
constexpr requests::Duration k_quick_probe{100};
constexpr requests::Duration k_slowest_quick_probe{600};
/// Patroni's REST API accepts a queue of five, and TCP repeats a dropped SYN only after a second.
constexpr requests::Duration k_quick_connect_timeout{250};
/// All clients begin a search at about the same time, and an election may be near.
constexpr requests::Duration k_search_spread{3000};
/// All clients see the member key that shows too much lag at the same time.
constexpr requests::Duration k_second_sample_spread{4000};
/// Three SYNs, so that a busy member does not look absent.
constexpr requests::Duration k_patient_connect_timeout{3500};
constexpr requests::Duration k_poll_interval_per_member{7000};
/// Between the connections to a port, and between the measurements of a member.
constexpr requests::Duration k_recheck_interval{2000};

requests::Need status_of(const Origin& api, const std::optional<HostPort>& postgres,
                         requests::Time since) {
    requests::Need need{
        .server = api, .query = requests::Query::status, .since = since, .postgres = postgres};
    if (is_behind_proxy(api)) {  // Its silence must count as a firewall in time.
        need.timeout = requests::k_short_connect_timeout;
    }
    return need;
}

/// For the members beside the leader.
requests::Need patient_status_of(const requests::Addresses::value_type& member,
                                 requests::Time since) {
    requests::Need need = status_of(member.first, member.second, since);
    need.connect_timeout = k_patient_connect_timeout;
    need.checks_port = true;
    return need;
}

bool has_result_since(const Contact& contact, requests::Time since) {
    return contact.has_result() && contact.sent_at >= since;
}

const TopologyMember* probed_member(const routing::LiveCluster& live) {
    const auto probe = live.probe();
    return probe ? find_by_own_name(*live.topology(), probe->member) : nullptr;
}

requests::Duration poll_interval_of(const requests::Addresses& addresses) {
    return k_poll_interval_per_member * std::max(static_cast<int>(addresses.size()), 1);
}

}  // namespace

bool has_working_leader(const Topology& topology) {
    const TopologyMember* holder = topology.lock_holder();
    return topology.writable || (holder != nullptr && holder->role == Role::standby_leader);
}

std::vector<requests::Need> MemberNeeds::update(const Facts& facts, requests::Time now) {
    due_.reset();
    awaits_first_samples_ = false;
    if (source_ != facts.live.source()) {
        on_source_changed(facts.live.source(), now);
    }
    Needs needs;
    if (!facts.interest.is_any()) {
        poll_.reset();
        return needs;
    }
    add_probes(facts, now, needs);
    add_measurements(facts, now, needs);
    if (!is_watched()) {
        add_search(facts, now, needs);
        add_poll(facts, now, needs);
        add_routine_polls_of_reader(facts, needs);
    }
    if (facts.interest.reads) {
        add_samples(facts, now, needs);
    }
    for (const TopologyMember& member : facts.live.topology()->members) {
        if (member.unreachable) {
            add_recheck(facts, member, needs);
        }
    }
    return needs;
}

void MemberNeeds::measure(const TopologyMember& member, requests::Time now) {
    const auto [last, is_first] = measured_from_.try_emplace(member.name, now);
    if (!is_first && now - last->second >= k_recheck_interval) {
        last->second = now;
    }
}

void MemberNeeds::set_hung(const HostPort& postgres, bool is_hung) {
    if (is_hung) {
        hung_.insert(postgres);
    } else {
        hung_.erase(postgres);
    }
}

void MemberNeeds::on_source_changed(Source source, requests::Time now) {
    // A watch that fails again and again must not postpone the probes.
    if (source_ && source != Source::store && now - changed_at_ >= k_routine_interval) {
        lost_at_ = now;
    }
    changed_at_ = source_ ? now : requests::Time();
    source_ = source;
    search_from_.reset();
    polls_from_ = {};
    poll_.reset();
    first_poll_until_.reset();
}

// The leader

void MemberNeeds::add_probes(const Facts& facts, requests::Time now, Needs& needs) {
    const TopologyMember* member = probed_member(facts.live);
    if (member == nullptr) {
        probe_.reset();
        return;
    }
    const routing::Probe wanted = *facts.live.probe();
    if (!probe_ || probe_->member != wanted.member || probe_->reason != wanted.reason) {
        probe_ = wanted;
        reason_since_ = now;
    } else if (has_result_since(facts.contacts.at(member->api), probe_->since)) {
        probe_->since = wanted.since;  // Not earlier, or a stream of errors would postpone it.
    }
    // Without the leader lock, an open port does not prove that the member is writable.
    if (wanted.reason != ProbeReason::lock_lost && !member->unreachable) {
        add_port_check(facts, *member, wanted.since, needs);
    }
    if (!member->api) {
        return;
    }
    if (wanted.reason == ProbeReason::routine || !is_watched()) {
        add_routine_probes(facts, *member, needs);
    }
    if (wanted.reason != ProbeReason::routine || probe_->since > lost_at_) {
        needs.push_back(probe_after_event(*member, now));
        // A reader's polls can have used up the budget when a second primary makes writes wait.
        if (!is_watched() && wanted.reason == ProbeReason::promotion &&
            !has_result_since(facts.contacts.at(member->api), reason_since_)) {
            needs.back().pace = requests::Pace::punctual;
        }
    }
}

requests::Need MemberNeeds::probe_after_event(const TopologyMember& member,
                                              requests::Time now) const {
    requests::Need need = status_of(*member.api, member.postgres, probe_->since);
    need.pace = requests::Pace::leader;
    const auto waited = std::chrono::ceil<requests::Duration>(now - reason_since_);
    need.interval = std::clamp(waited / 3, k_quick_probe, k_slowest_quick_probe);
    if (!is_watched()) {
        need.interval = requests::k_search_interval;  // The search needs the rest of the budget.
    } else if (waited < requests::k_short_connect_timeout) {
        const auto round_trip = member.round_trip.value_or(std::chrono::microseconds(0));
        need.connect_timeout = std::max(k_quick_connect_timeout,
                                        3 * std::chrono::ceil<requests::Duration>(round_trip));
    }
    switch (probe_->reason) {
        case ProbeReason::promotion:
            need.spread = 2 * k_quick_probe;
            break;
        case ProbeReason::lock_lost:
            need.spread = k_quick_probe;
            break;
        case ProbeReason::refusing:
            need.interval = std::max(*need.interval, k_slowest_quick_probe);
            break;
        case ProbeReason::routine:
            need.interval.reset();
            break;
    }
    return need;
}

/// Writes depend on these, so nothing delays them.
void MemberNeeds::add_routine_probes(const Facts& facts, const TopologyMember& leader,
                                     Needs& needs) const {
    requests::Need routine = status_of(*leader.api, leader.postgres, lost_at_);
    routine.spread = k_routine_interval;  // All clients lose the DCS at the same time.
    routine.interval = k_routine_interval;
    needs.push_back(std::move(routine));
    if (const auto hold_at = facts.live.lock_expiry().hold_after_failure()) {
        needs.push_back(status_of(*leader.api, leader.postgres, *hold_at - k_time_for_last_probe));
    }
}

// The other members

void MemberNeeds::add_search(const Facts& facts, requests::Time now, Needs& needs) {
    auto doubted_from = facts.live.lock_expiry().doubted_from();
    if (!has_working_leader(*facts.live.topology())) {
        doubted_from = now;
    }
    if (!doubted_from || *doubted_from > now) {
        search_from_.reset();
        due_ = earlier(due_, doubted_from);
        return;
    }
    search_from_ = search_from_.value_or(now);
    const TopologyMember* leader = probed_member(facts.live);
    for (const auto& member : facts.addresses) {
        if (leader != nullptr && leader->api == member.first) {
            continue;
        }
        requests::Need need = patient_status_of(member, *search_from_);
        need.spread = k_search_spread;
        need.interval = requests::k_search_interval;
        need.pace = requests::Pace::search;
        needs.push_back(std::move(need));
    }
}

void MemberNeeds::add_poll(const Facts& facts, requests::Time now, Needs& needs) {
    if (!facts.interest.is_observed || facts.addresses.empty()) {
        if (poll_ && now >= poll_->next_at) {  // Until then, a new observer needs no new poll.
            poll_.reset();
        }
        first_poll_until_.reset();
        return;
    }
    if (!poll_) {
        start_polls(facts, now);
    }
    Poll& poll = *poll_;
    if (search_from_) {  // The replicas follow a new leader a moment after it was found.
        poll.next_at = now + k_search_spread + random_part_of(k_search_spread);
        poll.is_routine = false;
    } else if (!poll.leader_from &&
               (!facts.interest.reads || !poll.is_routine || facts.is_awaited)) {
        requests::Time due = poll.next_at;
        if (facts.is_awaited) {
            due = std::min(due, poll.others_from.value_or(lost_at_) + requests::k_search_interval);
        }
        due = std::max(due, facts.poll_affordable_at);
        if (due <= now) {
            poll.leader_from = now;
        } else {
            due_ = earlier(due_, std::optional(due));
        }
    }
    const TopologyMember* leader = probed_member(facts.live);
    const auto leader_api = leader != nullptr ? leader->api : std::nullopt;
    if (poll.leader_from) {
        const Contact& contact = facts.contacts.at(leader_api);
        if (leader_api && !search_from_ && !has_result_since(contact, *poll.leader_from)) {
            needs.push_back(status_of(*leader_api, leader->postgres, *poll.leader_from));
        } else {
            // The first poll accepts the responses with which the source has found the cluster.
            const requests::Time from = poll.others_from ? now : *poll.leader_from;
            poll = {std::nullopt, from, now + with_jitter(poll_interval_of(facts.addresses)), true};
            due_ = earlier(due_, std::optional(now + requests::k_search_interval));
        }
    }
    // The responses of the replicas mean little without the position of the leader.
    bool is_complete =
        poll.others_from && (!leader_api || facts.contacts.at(leader_api).has_result());
    for (const auto& member : facts.addresses) {
        if (poll.others_from && member.first != leader_api &&
            !has_result_since(facts.contacts.at(member.first), *poll.others_from)) {
            needs.push_back(patient_status_of(member, *poll.others_from));
            needs.back().pace =
                first_poll_until_ ? requests::Pace::punctual : requests::Pace::search;
            is_complete = false;
        }
    }
    if (is_complete || first_poll_until_ <= now) {
        first_poll_until_.reset();
    }
    due_ = earlier(due_, first_poll_until_);
}

/// Each sample postpones the poll of its replica. Reads depend on these, so nothing delays them.
void MemberNeeds::add_routine_polls_of_reader(const Facts& facts, Needs& needs) const {
    if (!facts.interest.reads || !poll_ || !poll_->others_from) {
        return;
    }
    for (const auto& member : facts.addresses) {
        needs.push_back(patient_status_of(member, requests::Time()));
        needs.back().interval = poll_interval_of(facts.addresses);
    }
}

void MemberNeeds::start_polls(const Facts& facts, requests::Time now) {
    poll_ = Poll();
    // The DCS has just described the members.
    if (source_ == Source::store_lost && now - changed_at_ < k_routine_interval) {
        poll_->next_at =
            now + k_routine_interval + random_part_of(poll_interval_of(facts.addresses));
        return;
    }
    poll_->leader_from = now - observe::k_late_response;
    polls_from_ = *poll_->leader_from;
    first_poll_until_ = now + requests::k_time_for_all_members;
}

void MemberNeeds::add_samples(const Facts& facts, requests::Time now, Needs& needs) {
    const observe::LiveReplicas& replicas = facts.live.replicas();
    due_ = earlier(due_, replicas.due());
    for (const TopologyMember& member : facts.live.topology()->members) {
        if (!member.api || !routing::serves_reads(member)) {
            continue;
        }
        const Contact& contact = facts.contacts.at(member.api);
        if (replicas.lacks_first_sample(member) && !contact.has_result()) {
            needs.push_back(status_of(*member.api, member.postgres, requests::Time()));
            // A member whose key was missing has lost its results, but not its past requests.
            needs.back().interval = requests::k_while_stated;
            if (!contact.is_late(now)) {
                awaits_first_samples_ = true;
                due_ = earlier(due_, std::optional(contact.open_since.value_or(now) +
                                                   observe::k_late_response));
            }
            continue;
        }
        if (const auto second = replicas.second_sample_due(member)) {
            needs.push_back(patient_status_of({*member.api, member.postgres}, *second));
            needs.back().pace = requests::Pace::search;
            needs.back().spread = is_watched() ? k_second_sample_spread : requests::Duration(0);
        }
        const auto due = replicas.sample_due(member);
        if (!due) {
            continue;
        }
        const auto sample_after = [&](requests::Duration pause, requests::Pace pace) {
            requests::Need need =
                patient_status_of({*member.api, member.postgres},
                                  std::max({*due, contact.ended_at + pause, lost_at_}));
            need.pace = pace;
            // All clients see a key, or lose the DCS, at the same time.
            if ((is_watched() && (need.since == *due || pace == requests::Pace::search)) ||
                need.since == lost_at_) {
                need.spread = observe::k_sample_interval;
            }
            return need;
        };
        needs.push_back(sample_after(replicas.max_sample_interval(), requests::Pace::punctual));
        if (facts.poll_affordable_at > now) {  // A failover needs the rest of the budget.
            due_ = earlier(due_, std::optional(facts.poll_affordable_at));
        } else {
            needs.push_back(sample_after(observe::k_sample_interval, requests::Pace::search));
        }
    }
}

void MemberNeeds::add_measurements(const Facts& facts, requests::Time now, Needs& needs) {
    std::erase_if(measured_from_, [now](const auto& entry) {
        return now - entry.second > requests::k_request_timeout;
    });
    for (const auto& [name, since] : measured_from_) {
        const TopologyMember* member = find_by_own_name(*facts.live.topology(), name);
        if (member == nullptr || member->unreachable) {
            continue;
        }
        const Contact& contact = facts.contacts.at(member->api);
        if (member->api && (!contact.has_result() || contact.ended_at < since)) {
            needs.push_back(status_of(*member->api, member->postgres, since));
        }
        add_port_check(facts, *member, since, needs);
        if (!member->round_trip && since + k_recheck_interval > now) {
            due_ = earlier(due_, std::optional(since + k_recheck_interval));  // To measure again.
        }
    }
}

// PostgreSQL

/// If the REST API fails or is late, only the port shows whether PostgreSQL is running.
void MemberNeeds::add_port_check(const Facts& facts, const TopologyMember& member,
                                 requests::Time since, Needs& needs) const {
    const Contact& contact = facts.contacts.at(member.api);
    if (contact.seen.notes.is_postgres_hung) {
        return;
    }
    if (!member.api) {
        add_connection(member, {.since = since}, needs);
    } else if (contact.failing_since && contact.ended_at >= since) {
        add_connection(member, {.since = contact.ended_at}, needs);
    } else if (contact.open_since) {
        const requests::Time late_at = *contact.open_since + observe::k_late_response;
        add_connection(member, {.since = std::max(since, late_at)}, needs);
    }
}

/// An unreachable member usually accepts connections again soon. A hung one does so all the time,
/// and in Kubernetes it remains a member.
void MemberNeeds::add_recheck(const Facts& facts, const TopologyMember& member,
                              Needs& needs) const {
    if (facts.live.pods() && observe::is_replica(member.role) && member.api &&
        facts.contacts.at(member.api).seen.notes.is_postgres_hung) {
        needs.push_back(status_of(*member.api, member.postgres, requests::Time()));
        needs.back().interval = k_recheck_interval;
    } else {
        add_connection(member, {.interval = k_recheck_interval}, needs);
    }
}

void MemberNeeds::add_connection(const TopologyMember& member, requests::Need need,
                                 Needs& needs) const {
    if (member.postgres && !hung_.contains(*member.postgres)) {
        need.server = Origin{false, *member.postgres};
        need.query = requests::Query::connect;
        needs.push_back(std::move(need));
    }
}

}  // namespace patroni::monitor
