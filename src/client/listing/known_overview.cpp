#include "listing/known_overview.hpp"

#include "base/earlier.hpp"
#include "base/random_engine.hpp"

#include <algorithm>
#include <utility>

namespace patroni::listing {
namespace {

/// The delay makes sure that a later response has to show a new contact with the DCS.
requests::Time after_change(requests::Time now, requests::Duration spread) {
    return now + observe::k_late_response + random_part_of(spread);
}

}  // namespace

KnownOverview::KnownOverview(Origin sender, ClusterOverview overview, const MemberStatus* leader,
                             bool follows_change, requests::Time now)
    : sender_(std::move(sender)),
      overview_(std::move(overview)),
      read_at_(now),
      refresh_due_(now + with_jitter(follows_change ? k_follow_up_time : k_refresh_time)) {
    if (leader != nullptr) {
        standbys_ = observe::standbys_of(*leader);
    }
}

void KnownOverview::on_contact(const observe::Contact& contact, requests::Time now) {
    using Change = observe::Contact::Change;
    const MemberStatus* response = contact.response();
    const bool has_failed = response == nullptr && contact.change == Change::availability;
    if (response != nullptr && is_contradicted_by(contact)) {
        state_ = Outdated{now};
        note_change(now);
    } else if (has_failed || contact.has_recovered || contact.change == Change::details) {
        note_change(now);  // The key of a member expires when it fails, and returns with it.
    }
    if (response != nullptr && observe::runs_as_leader(*response)) {
        note_standbys(*response, now);
    }
}

void KnownOverview::on_new_container(requests::Time now) {
    state_ = Outdated{now};
    note_change(now);
}

void KnownOverview::note_change(requests::Time now) {
    if (!change_due_) {
        change_due_ = after_change(now, k_change_spread);
    }
}

bool KnownOverview::is_contradicted_by(const observe::Contact& contact) const {
    const MemberStatus& status = *contact.response();
    const PublishedMember* leader = overview_.leader();
    if (contact.change == observe::Contact::Change::leadership) {
        return true;
    }
    if (leader == nullptr) {
        return !status.cluster_unlocked && is_current();
    }
    if (contact.change != observe::Contact::Change::first_response) {
        return false;
    }
    const bool is_other_leader = observe::runs_as_leader(status) && status.name &&
                                 *status.name != leader->name &&
                                 status.timeline >= leader->timeline;
    return status.cluster_unlocked || is_other_leader ||
           (leader->timeline && status.timeline > leader->timeline);
}

/// A client must know a member before the primary fails. That can wait while it knows another one,
/// which would name the new leader.
void KnownOverview::note_standbys(const MemberStatus& leader, requests::Time now) {
    using observe::Standby;
    const auto is_unlisted = [this](const Standby& standby) {
        return std::ranges::count(overview_.members, standby.name, &PublishedMember::name) == 0;
    };
    const std::set<Standby> standbys = observe::standbys_of(leader);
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

std::optional<requests::Time> KnownOverview::contradicted_at() const {
    const auto* outdated = std::get_if<Outdated>(&state_);
    return outdated != nullptr ? std::optional(outdated->contradicted_at) : std::nullopt;
}

std::optional<requests::Time> KnownOverview::refresh_due(bool is_observed) const {
    if (is_observed || overview_.scheduled_switchover) {  // It may be cancelled.
        return earlier(standby_due_, std::optional(refresh_due_));
    }
    return standby_due_;
}

}  // namespace patroni::listing
