#include "listing/overview_needs.hpp"

#include "base/random_engine.hpp"
#include "observe/cluster_request.hpp"
#include "observe/dcs_contact.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace patroni::listing {
namespace {

using observe::Contact;
using observe::Contacts;
using observe::k_late_response;

/// Within this time, a search usually finds the new primary without an overview.
constexpr requests::Duration k_promotion_time{4000};
/// A running client must have the member free for its next probe.
constexpr requests::Duration k_time_between_probes{3500};

}  // namespace

// Changes

void OverviewNeeds::on_contacts(const Contacts& contacts, requests::Time now) {
    const std::uint64_t before = last_contact_;
    for (const auto& [api, postgres] : members_) {
        const Contact& contact = contacts.at(api);
        last_contact_ = std::max(last_contact_, contact.number);
        if (contact.number > before && last_) {
            last_->on_contact(contact, now);
        }
    }
}

void OverviewNeeds::on_new_container(requests::Time now) {
    if (last_) {
        last_->on_new_container(now);
    }
}

// Needs

std::optional<requests::Need> OverviewNeeds::update(const Contacts& contacts, const Facts& facts,
                                                    requests::Time now) {
    if (std::holds_alternative<Unused>(phase_)) {
        phase_ = Starting{now};
    }
    on_contacts(contacts, now);
    if (facts.lacks_leader || responding_leader(contacts) == nullptr) {
        leaderless_since_ = leaderless_since_.value_or(now);
    } else {
        leaderless_since_.reset();
    }
    if (now < open_until_) {
        return std::nullopt;
    }
    auto need = choose(contacts, facts, now);
    if (config_read_ || (!need && !may_find_leader(contacts))) {
        phase_ = Running{};
    }
    if (!need) {
        return std::nullopt;
    }
    need->interval = requests::k_while_stated;
    need->postgres = members_.at(need->server);
    if (!facts.lacks_leader && need->query != requests::Query::status) {
        need->timeout = k_time_between_probes;
    }
    return need;
}

std::optional<requests::Need> OverviewNeeds::choose(const Contacts& contacts, const Facts& facts,
                                                    requests::Time now) const {
    if (is_suspended_) {
        return std::nullopt;
    }
    if (last_ && !config_read_ && has_member(last_->sender())) {
        return requests::Need{.server = last_->sender(),
                              .query = requests::Query::config};  // It is in the cache now.
    }
    const auto api = recipient(contacts);
    if (!api) {
        return std::nullopt;
    }
    const Contact& member = contacts.at(api);
    if (member.response() == nullptr) {  // Without a status, only the first read is worth the risk.
        const bool is_due = !last_ && (!failure_ || now >= failure_->retry_at);
        return is_due ? std::optional(
                            requests::Need{.server = *api, .query = requests::Query::overview})
                      : std::nullopt;
    }
    if (!observe::has_cluster_route(*member.response())) {
        return std::nullopt;
    }
    if (now - member.ended_at >= k_late_response) {
        // A cluster can be selected long after the source has found it.
        const bool is_first_try = std::holds_alternative<Starting>(phase_) && !failure_;
        return is_first_try ? std::optional(requests::Need{.server = *api}) : std::nullopt;
    }
    if (const auto caution = wanted(member, facts, now);
        caution && is_recent_enough(member, *caution)) {
        return requests::Need{.server = *api, .query = requests::Query::overview};
    }
    // A member that sees the lock has the configuration in its cache, so this cannot block.
    if (needs_config(facts, now) && !observe::sees_no_lock(*member.response())) {
        return requests::Need{.server = *api, .query = requests::Query::config};
    }
    return std::nullopt;
}

/// Returns nullopt if no overview is needed now.
std::optional<OverviewNeeds::Caution> OverviewNeeds::wanted(const Contact& member,
                                                            const Facts& facts,
                                                            requests::Time now) const {
    const auto has_come = [now](std::optional<requests::Time> time) {
        return time && *time <= now;
    };
    if (failure_) {
        const bool may_block_thread = failure_->error.kind == ErrorKind::timeout;
        if (now < failure_->retry_at || (may_block_thread && !member.has_new_dcs_contact)) {
            return std::nullopt;
        }
    }
    if (!last_ || (facts.is_split && !last_->is_current())) {
        return Caution::reaches_dcs;
    }
    if (last_->lacks_standby() && facts.lock_read_due) {  // It decides whether writes must wait.
        return Caution::reaches_dcs;
    }
    if (observe::sees_no_lock(*member.response()) && leaderless_since_) {
        return std::nullopt;  // It could name no leader.
    }
    if (has_come(facts.lock_read_due) && last_->read_at() < *facts.lock_read_due) {
        return Caution::reaches_dcs;
    }
    if (leaderless_since_) {
        const auto changed_at = last_->contradicted_at();
        const bool has_leader_changed = changed_at >= *leaderless_since_ - k_late_response;
        if (has_leader_changed && has_come(*changed_at + k_promotion_time)) {
            return Caution::reaches_dcs;
        }
        if (facts.lacks_leader &&
            has_come(std::max(*leaderless_since_, last_->read_at()) + k_follow_up_time)) {
            return Caution::has_advanced;
        }
    }
    if (facts.is_observed && has_come(last_->change_due())) {
        return Caution::has_advanced;
    }
    const auto due = last_->refresh_due(facts.is_observed);
    if (!has_come(due)) {
        return std::nullopt;
    }
    return has_come(*due + k_follow_up_time) ? Caution::has_advanced : Caution::just_now;
}

bool OverviewNeeds::is_recent_enough(const Contact& member, Caution caution) {
    if (caution == Caution::just_now &&
        observe::dcs_silence(*member.response(), member.seen.at) > k_late_response) {
        return false;
    }
    return caution == Caution::reaches_dcs || member.has_new_dcs_contact;
}

/// When the leader's Patroni stops, the configuration decides when its lock can expire.
bool OverviewNeeds::needs_config(const Facts& facts, requests::Time now) const {
    if (!last_) {
        return false;
    }
    return !config_read_ || now >= config_read_->next_due ||
           (facts.lock_read_due && leaderless_since_ > config_read_->at);
}

// The members

/// Many clients start together, so a slow member gets the request only if there is no other way.
std::optional<Origin> OverviewNeeds::recipient(const Contacts& contacts) const {
    std::vector<Origin> apis;
    apis.reserve(members_.size());
    for (const auto& [api, postgres] : members_) {
        apis.push_back(api);
    }
    const observe::Recipients recipients = observe::choose_recipients(contacts, apis, config_);
    if (!recipients.members.empty()) {
        return apis[recipients.members.front()];
    }
    const bool is_only_way = apis.size() == 1 && !contacts.at(apis.front()).last_response;
    return recipients.slow && is_only_way ? std::optional(apis.front()) : std::nullopt;
}

/// Of several, the one on the latest timeline. nullptr if there is none.
const MemberStatus* OverviewNeeds::responding_leader(const Contacts& contacts) const {
    const auto rank = [](const Contact& contact) {
        return std::pair(contact.response()->timeline, contact.number);
    };
    const Contact* best = nullptr;
    for (const auto& [api, postgres] : members_) {
        const Contact& contact = contacts.at(api);
        if (contact.response() != nullptr && observe::runs_as_leader(*contact.response()) &&
            (best == nullptr || rank(contact) > rank(*best))) {
            best = &contact;
        }
    }
    return best != nullptr ? best->response() : nullptr;
}

/// True if the first read waits for a member that has no result yet.
bool OverviewNeeds::may_find_leader(const Contacts& contacts) const {
    const auto is_awaited = [&](const auto& member) {
        return !contacts.at(member.first).has_result();
    };
    return !last_ && responding_leader(contacts) == nullptr &&
           std::ranges::any_of(members_, is_awaited);
}

// Results

void OverviewNeeds::on_overview(const Origin& member, Result<ClusterOverview> overview,
                                const Contacts& contacts, requests::Time now) {
    open_until_ = now;
    if (!overview) {
        const requests::Duration delay = failure_
                                             ? std::min(2 * failure_->retry_delay, k_follow_up_time)
                                             : requests::k_search_interval;
        failure_ = FailedRead{std::move(overview).error(), delay, now + with_jitter(delay)};
        return;
    }
    on_contacts(contacts, now);
    failure_.reset();
    const bool follows_change = last_ && last_->change_due();
    last_.emplace(member, *std::move(overview), responding_leader(contacts), follows_change, now);
}

void OverviewNeeds::on_config(const Result<Value>& config, requests::Time now) {
    const bool is_final = config || config.error().kind == ErrorKind::not_found;
    open_until_ = now;
    config_read_ = ConfigRead{now, now + with_jitter(is_final ? k_refresh_time : k_change_spread)};
    if (config) {
        config_ = *config;
    }
}

std::optional<requests::Time> OverviewNeeds::awaited_until(requests::Time now) const {
    const auto* starting = std::get_if<Starting>(&phase_);
    if (starting != nullptr && now < starting->since + k_late_response) {
        return starting->since + k_late_response;
    }
    return std::nullopt;
}

std::optional<Error> OverviewNeeds::error() const {
    return failure_ ? std::optional(failure_->error) : std::nullopt;
}

observe::OverviewFacts OverviewNeeds::facts() const {
    observe::OverviewFacts facts{config_, std::nullopt, nullptr, last_ && last_->lacks_standby()};
    if (last_ && last_->is_current()) {
        facts.read_at = last_->read_at();
        facts.leader = last_->overview().leader();
    }
    return facts;
}

}  // namespace patroni::listing
