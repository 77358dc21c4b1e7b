#include "listing/overview_needs.hpp"

#include "base/earlier.hpp"
#include "base/random_engine.hpp"
#include "observe/cluster_request.hpp"
#include "observe/dcs_contact.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace patroni::monitoring {
namespace {

using topology::Contact;
using topology::Contacts;
using topology::k_late_response;

/// `GET /patroni` shows neither a scheduled switchover nor the dynamic configuration.
constexpr Duration k_refresh_time = std::chrono::minutes(5);
/// After a change, keys can still expire or appear without a sign in `GET /patroni`.
constexpr Duration k_follow_up_time{45'000};
/// All clients see a change at about the same time.
constexpr Duration k_change_spread{10'000};
/// Within this time, a search usually finds the new primary without an overview.
constexpr Duration k_promotion_time{4000};
/// A running client must have the member free for its next probe.
constexpr Duration k_time_between_probes{3500};

/// The delay makes sure that a later response has to show a new contact with the DCS.
Time after_change(Time now, Duration spread) {
    return now + k_late_response + random_part_of(spread);
}

}  // namespace

// Changes

void OverviewNeeds::on_contacts(const Contacts& contacts, Time now) {
    const std::uint64_t before = last_contact_;
    for (const auto& [api, postgres] : members_) {
        const Contact& contact = contacts.at(api);
        last_contact_ = std::max(last_contact_, contact.number);
        if (contact.number > before && last_) {
            on_contact(contact, now);
        }
    }
}

void OverviewNeeds::on_contact(const Contact& contact, Time now) {
    const MemberStatus* response = contact.response();
    const bool is_outdated = response != nullptr && contradicts_overview(contact);
    if (is_outdated) {
        outdated_at_ = now;
    }
    const bool has_failed = response == nullptr && contact.change == Contact::Change::availability;
    if (!change_due_ && (is_outdated || has_failed || contact.change == Contact::Change::details)) {
        change_due_ = after_change(now, k_change_spread);
    }
    if (response != nullptr && topology::runs_as_leader(*response)) {
        note_standbys(*response, now);
    }
}

bool OverviewNeeds::contradicts_overview(const Contact& contact) const {
    const MemberStatus& status = *contact.response();
    const PublishedMember* leader = last_->overview.leader();
    if (contact.change == Contact::Change::leadership) {
        return true;
    }
    if (leader == nullptr) {
        return !status.cluster_unlocked && is_current();
    }
    if (contact.change != Contact::Change::first_response) {
        return false;
    }
    const bool is_other_leader = topology::runs_as_leader(status) && status.name &&
                                 *status.name != leader->name &&
                                 status.timeline >= leader->timeline;
    return status.cluster_unlocked || is_other_leader ||
           (leader->timeline && status.timeline > leader->timeline);
}

/// A client must know a member before the primary fails. That can wait while it knows another one,
/// which would name the new leader.
void OverviewNeeds::note_standbys(const MemberStatus& leader, Time now) {
    using topology::Standby;
    const auto is_unlisted = [this](const Standby& standby) {
        return std::ranges::count(last_->overview.members, standby.name, &PublishedMember::name) ==
               0;
    };
    const std::set<Standby> standbys = topology::standbys_of(leader);
    if (!standbys_) {  // A replica has sent the overview.
        standbys_ = standbys;
        std::erase_if(*standbys_, is_unlisted);
    }
    const auto is_known = [this](const Standby& standby) { return standbys_->contains(standby); };
    lacks_standby_ = std::ranges::any_of(standbys, [&](const Standby& standby) {
        return !is_known(standby) && is_unlisted(standby);
    });
    if (std::ranges::all_of(standbys, is_known)) {
        return;
    }
    if (std::ranges::none_of(standbys, is_known)) {
        standby_due_ = earlier(standby_due_, std::optional(after_change(now, k_follow_up_time)));
    } else if (!standby_due_) {
        standby_due_ = after_change(now, k_refresh_time);
    }
}

void OverviewNeeds::on_new_container(Time now) {
    if (last_) {
        outdated_at_ = now;
        change_due_ = change_due_.value_or(after_change(now, k_change_spread));
    }
}

// Needs

std::optional<Need> OverviewNeeds::update(const Contacts& contacts, const Facts& facts, Time now) {
    first_update_at_ = first_update_at_.value_or(now);
    on_contacts(contacts, now);
    if (facts.lacks_leader || !responding_leader(contacts)) {
        leaderless_since_ = leaderless_since_.value_or(now);
    } else {
        leaderless_since_.reset();
    }
    if (now < open_until_) {
        return std::nullopt;
    }
    auto need = choose(contacts, facts, now);
    const bool may_find_leader = !last_ && !responding_leader(contacts) &&
                                 std::ranges::any_of(members_, [&](const auto& member) {
                                     return !contacts.at(member.first).has_result();
                                 });
    is_starting_ = is_starting_ && !config_asked_at_ && (need || may_find_leader);
    if (!need) {
        return std::nullopt;
    }
    need->interval = k_while_stated;
    need->postgres = members_.at(need->server);
    if (!facts.lacks_leader && need->query != Query::status) {
        need->timeout = k_time_between_probes;
    }
    return need;
}

std::optional<Need> OverviewNeeds::choose(const Contacts& contacts, const Facts& facts,
                                          Time now) const {
    if (is_suspended_) {
        return std::nullopt;
    }
    if (last_ && !config_asked_at_ &&
        has_member(last_->member)) {  // The member has it in its cache now.
        return Need{.server = last_->member, .query = Query::config};
    }
    const auto api = recipient(contacts);
    if (!api) {
        return std::nullopt;
    }
    const Contact& member = contacts.at(api);
    if (member.response() == nullptr) {  // Without a status, only the first read is worth the risk.
        const bool is_due = !last_ && now >= retry_at_;
        return is_due ? std::optional(Need{.server = *api, .query = Query::overview})
                      : std::nullopt;
    }
    if (!topology::has_cluster_route(*member.response())) {
        return std::nullopt;
    }
    if (now - member.ended_at >= k_late_response) {
        // A cluster can be selected long after the source has found it.
        return is_starting_ && !error_ ? std::optional(Need{.server = *api}) : std::nullopt;
    }
    if (const auto caution = wanted(member, facts, now);
        caution && is_recent_enough(member, *caution)) {
        return Need{.server = *api, .query = Query::overview};
    }
    // A member that sees the lock has the configuration in its cache, so this cannot block.
    if (needs_config(facts, now) && !topology::sees_no_lock(*member.response())) {
        return Need{.server = *api, .query = Query::config};
    }
    return std::nullopt;
}

/// Returns nullopt if no overview is needed now.
std::optional<OverviewNeeds::Caution> OverviewNeeds::wanted(const Contact& member,
                                                            const Facts& facts, Time now) const {
    const auto has_come = [now](std::optional<Time> time) { return time && *time <= now; };
    const bool may_block_thread = error_ && error_->kind == ErrorKind::timeout;
    if (now < retry_at_ || (may_block_thread && !member.has_new_dcs_contact)) {
        return std::nullopt;
    }
    if (!last_ || (facts.is_split && !is_current())) {
        return Caution::reaches_dcs;
    }
    if (lacks_standby_ && facts.lock_read_due) {  // It decides whether writes must wait.
        return Caution::reaches_dcs;
    }
    if (topology::sees_no_lock(*member.response()) && leaderless_since_) {
        return std::nullopt;  // It could name no leader.
    }
    if (has_come(facts.lock_read_due) && last_->at < *facts.lock_read_due) {
        return Caution::reaches_dcs;
    }
    if (leaderless_since_) {
        const bool has_changed = outdated_at_ >= *leaderless_since_ - k_late_response;
        if (has_changed && has_come(*outdated_at_ + k_promotion_time)) {
            return Caution::reaches_dcs;
        }
        if (facts.lacks_leader &&
            has_come(std::max(*leaderless_since_, last_->at) + k_follow_up_time)) {
            return Caution::has_advanced;
        }
    }
    if (facts.is_observed && has_come(change_due_)) {
        return Caution::has_advanced;
    }
    auto due = standby_due_;
    if (facts.is_observed || last_->overview.scheduled_switchover) {  // It may be cancelled.
        due = earlier(due, std::optional(refresh_due_));
    }
    if (!has_come(due)) {
        return std::nullopt;
    }
    return has_come(*due + k_follow_up_time) ? Caution::has_advanced : Caution::just_now;
}

bool OverviewNeeds::is_recent_enough(const Contact& member, Caution caution) {
    if (caution == Caution::just_now &&
        topology::dcs_silence(*member.response(), member.seen.at) > k_late_response) {
        return false;
    }
    return caution == Caution::reaches_dcs || member.has_new_dcs_contact;
}

/// When the leader's Patroni stops, the configuration decides when its lock can expire.
bool OverviewNeeds::needs_config(const Facts& facts, Time now) const {
    if (!last_) {
        return false;
    }
    return now >= config_due_ || (facts.lock_read_due && leaderless_since_ > config_asked_at_);
}

// The members

/// Many clients start together, so a slow member gets the request only if there is no other way.
std::optional<Origin> OverviewNeeds::recipient(const Contacts& contacts) const {
    std::vector<Origin> apis;
    apis.reserve(members_.size());
    for (const auto& [api, postgres] : members_) {
        apis.push_back(api);
    }
    const topology::Recipients recipients = topology::choose_recipients(contacts, apis, config_);
    if (!recipients.members.empty()) {
        return apis[recipients.members.front()];
    }
    const bool is_only_way = apis.size() == 1 && !contacts.at(apis.front()).last_response;
    return recipients.slow && is_only_way ? std::optional(apis.front()) : std::nullopt;
}

std::optional<Origin> OverviewNeeds::responding_leader(const Contacts& contacts) const {
    const auto rank = [](const Contact& contact) {
        return std::pair(contact.response()->timeline, contact.number);
    };
    std::optional<Origin> best;
    for (const auto& [api, postgres] : members_) {
        const Contact& contact = contacts.at(api);
        if (contact.response() != nullptr && topology::runs_as_leader(*contact.response()) &&
            (!best || rank(contact) > rank(contacts.at(best)))) {
            best = api;
        }
    }
    return best;
}

// Results

void OverviewNeeds::on_overview(const Origin& member, Result<ClusterOverview> overview,
                                const Contacts& contacts, Time now) {
    open_until_ = now;
    if (!overview) {
        error_ = std::move(overview).error();
        retry_delay_ = std::clamp(2 * retry_delay_, k_search_interval, k_follow_up_time);
        retry_at_ = now + with_jitter(retry_delay_);
        return;
    }
    on_contacts(contacts, now);
    error_.reset();
    retry_delay_ = Duration(0);
    last_ = Read{member, *std::move(overview), now};
    refresh_due_ = now + with_jitter(change_due_ ? k_follow_up_time : k_refresh_time);
    outdated_at_ = change_due_ = standby_due_ = std::nullopt;
    standbys_.reset();
    lacks_standby_ = false;
    if (const auto leader = responding_leader(contacts)) {
        standbys_ = topology::standbys_of(*contacts.at(leader).response());
    }
}

void OverviewNeeds::on_config(const Result<Value>& config, Time now) {
    const bool is_final = config || config.error().kind == ErrorKind::not_found;
    config_asked_at_ = open_until_ = now;
    config_due_ = now + with_jitter(is_final ? k_refresh_time : k_change_spread);
    if (config) {
        config_ = *config;
    }
}

std::optional<Time> OverviewNeeds::awaited_until(Time now) const {
    if (is_starting_ && first_update_at_ && now < *first_update_at_ + k_late_response) {
        return *first_update_at_ + k_late_response;
    }
    return std::nullopt;
}

topology::OverviewFacts OverviewNeeds::facts() const {
    topology::OverviewFacts facts{config_, std::nullopt, nullptr, lacks_standby_};
    if (is_current()) {
        facts.read_at = last_->at;
        facts.leader = last_->overview.leader();
    }
    return facts;
}

}  // namespace patroni::monitoring
