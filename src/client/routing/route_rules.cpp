#include "routing/route_rules.hpp"

#include "base/earlier.hpp"
#include "base/text.hpp"

#include <algorithm>
#include <utility>

namespace patroni::routing {
namespace {

/// How long a member's report counts against another member's. Members are probed at least every
/// eight seconds while their reports decide.
constexpr std::chrono::seconds k_report_lifetime{10};

std::string not_writable_reason(Role role, std::string_view state) {
    if (state != "running") {
        return state.empty() ? "is not running" : "is " + shown_word(state);
    }
    return role == Role::primary    ? ""
           : role == Role::promoted ? "is being promoted"
                                    : "is a replica";
}

std::string reason_of_connect_error(ErrorKind error) {
    if (error == ErrorKind::conflict) {
        return "another server has its PostgreSQL address";
    }
    if (error == ErrorKind::resolve) {
        return "its host name cannot be resolved";
    }
    return error == ErrorKind::connect_refused ? "refuses connections"
                                               : "its PostgreSQL port does not respond";
}

bool has_wrong_address(const std::optional<Error>& probe_error) {
    return probe_error && probe_error->kind == ErrorKind::conflict;
}

}  // namespace

// Failover detection

void RouteRules::on_lock_changed(const std::optional<Lock>& lock, Time now) {
    if (lock && lock->revision != 0) {
        if (lock->revision < newest_revision_) {
            return;
        }
        newest_revision_ = lock->revision;
    }
    if (source_ == Source::store) {  // Not before: a DCS that is back reports its data later.
        expiry_.reset();
        unseen_.reset();
    }
    if (!lock) {
        on_lock_released(now);
    } else if (lock_ && lock_->holder == lock->holder) {
        lock_ = lock;
    } else if (!lock_ || !is_outdated(*lock, now)) {
        on_lock_acquired(*lock, now);
    }
    if (lock_) {
        last_timeline_ = lock_->timeline;
    }
    decide(now);
}

/// R1: a failover or switchover, unless the last leader has the lock again.
void RouteRules::on_lock_acquired(const Lock& lock, Time now) {
    Member& leader = members_[lock.holder];
    if (last_leader_ != lock.holder) {
        for (auto& [name, member] : members_) {
            if (name != lock.holder) {
                close_sessions(member);
            }
        }
        last_leader_ = lock.holder;
        expiry_.reset();
        if (is_claim_of_earlier_timeline(lock)) {  // It can be a former primary.
            expiry_.hold_writes(now);
        }
        acquired_revision_ = lock.revision;
        leader.evidence_valid_from = lock.claimed_at.value_or(now);
        leader.connect_error.reset();
    } else if (grace_started_at_ && now - *grace_started_at_ < options_.lock_grace &&
               leader.evidence_valid_from == *grace_started_at_) {
        // Patroni has a new DCS session, or the key was deleted by hand: Patroni writes it again
        // within milliseconds, and PostgreSQL was not affected.
        leader.evidence_valid_from = valid_from_before_release_;
    }
    lock_ = lock;
    grace_started_at_.reset();
}

/// R2
void RouteRules::on_lock_released(Time now) {
    if (lock_ && needs_lock()) {
        Member& leader = members_[last_leader_];
        valid_from_before_release_ = std::exchange(leader.evidence_valid_from, now);
        grace_started_at_ = now;
    }
    lock_.reset();
}

/// A claim without a revision is outdated if its timeline is lower, unless the current holder has
/// stopped responding: a cluster that was created again starts with timeline 1.
bool RouteRules::is_outdated(const Lock& claim, Time now) const {
    const auto& report = members_.find(lock_->holder)->second.report;
    const bool is_certain = lock_->revision != 0 || (report && report->is_primary() &&
                                                     now - report->probed_at <= k_report_lifetime);
    return is_claim_of_earlier_timeline(claim) && is_certain;
}

bool RouteRules::is_claim_of_earlier_timeline(const Lock& claim) const {
    return claim.revision == 0 && !claim.is_defended && claim.timeline &&
           claim.timeline < last_timeline_;
}

// Other events

void RouteRules::set_source(Source source, Time now) {
    source_ = source;
    if (source == Source::store) {  // The DCS knows the lock holder.
        split_ = Split::none;
    } else {
        unseen_.on_dcs_lost(now);
    }
    decide(now);
}

void RouteRules::on_config_changed(Config config, Time now) {
    if (options_.early_hold && config.handing_over != config_.handing_over) {
        switchover_ends_at_ = now + k_switchover_timeout;
    }
    config_ = std::move(config);
    expiry_.set_paused(config_.paused);
    decide(now);
}

void RouteRules::set_paused(bool is_paused) {
    config_.paused = is_paused;
    expiry_.set_paused(is_paused);
}

void RouteRules::drop_old_evidence(Time now) {
    const auto leader = members_.find(last_leader_);
    if (leader == members_.end()) {
        return;
    }
    const auto& report = leader->second.report;
    if (!report || now - report->received_at >= observe::k_leader_silence) {
        leader->second.evidence_valid_from = now;
    }
}

/// The watch needs some seconds to deliver what it has missed, or to notice that it is broken.
void RouteRules::on_thawed(Time now) {
    if (last_leader_.empty() || !needs_lock()) {
        return;
    }
    members_[last_leader_].evidence_valid_from = now;
    keys_valid_from_ = now + k_silent_leader_timeout;
    confirmation_due_ = now + observe::k_late_response;
    decide(now);
}

void RouteRules::on_cluster_replaced() {
    for (auto& [name, member] : members_) {
        const auto next = member.generation + 1;
        member = {};
        member.generation = next;
    }
    lock_.reset();
    last_timeline_.reset();
    last_leader_.clear();
    expiry_.reset();
    grace_started_at_.reset();
    on_watch_gap();
}

void RouteRules::on_split(Split split, Time now) {
    if (split_ == Split::none && split != Split::none) {
        split_began_at_ = now;
    }
    split_ = split;
    decide(now);
}

void RouteRules::on_member_key(std::string_view name, Role role, std::string_view state,
                               std::uint64_t revision, Time now) {
    Member& member = members_[std::string(name)];
    member.key.has_expired = false;
    const bool was_absent = !std::exchange(member.absence, {}).empty();
    if (revision == member.key.revision) {
        if (was_absent) {
            decide(now);
        }
        return;
    }
    const bool was_primary = member.key.is_primary();
    member.key = {revision, now, not_writable_reason(role, state)};
    if (was_primary && !member.key.is_primary()) {
        member.evidence_valid_from = now;  // R4
    }
    decide(now);
}

void RouteRules::on_member_key_expired(std::string_view name, Time now) {
    members_[std::string(name)].key.has_expired = true;
    decide(now);
}

/// R14
void RouteRules::on_address_lost(std::string_view name, std::string reason, Time now) {
    Member& member = members_[std::string(name)];
    member.absence = std::move(reason);
    member.evidence_valid_from = now;
    member.report.reset();
    member.probe_error.reset();
    member.connected_at.reset();
    member.connect_error.reset();
    close_sessions(member);
    decide(now);
}

void RouteRules::on_member_status(std::string_view name, const observe::Contact& contact,
                                  Time now) {
    const MemberStatus& status = *contact.response();
    any_member_responded_ = true;
    Member& member = members_[std::string(name)];
    member.report = {.probed_at = contact.sent_at,
                     .received_at = contact.ended_at,
                     .reason = not_writable_reason(status.role, status.state),
                     .needs_no_lock = status.failsafe_mode_is_active || status.paused,
                     .is_failsafe = status.failsafe_mode_is_active};
    member.probe_error.reset();
    if (is_judged_by_expiry(name)) {
        // Another rule has stopped the writes, and this response alone must not resume them.
        if (route_.writable != name && expiry_.may_have_lost_lock(now)) {
            expiry_.hold_writes(now);
        }
        expiry_.on_response(status, contact.sent_at, contact.ended_at);
    }
    decide(now);
}

/// R7: a failed probe alone does not affect the leader. Without the lock the grace period starts.
void RouteRules::on_probe_failed(std::string_view name, const Error& error, observe::LifeSign sign,
                                 Time probed_at, Time now) {
    Member& member = members_[std::string(name)];
    member.probe_error = error;
    member.probe_sign = sign;
    member.probe_failed_at = now;
    if (is_judged_by_expiry(name)) {
        expiry_.on_failure(sign, probed_at, now);
    }
    if (!lock_ && needs_lock() && name == last_leader_ && !grace_started_at_) {
        grace_started_at_ = now;
        member.evidence_valid_from = now;
    }
    decide(now);
}

/// R5
void RouteRules::on_connect(std::string_view name, std::optional<ErrorKind> failure, Time now) {
    Member& member = members_[std::string(name)];
    member.connect_error = failure;
    if (failure) {
        member.evidence_valid_from = now;
    } else {
        member.connected_at = now;
    }
    decide(now);
}

/// R6
void RouteRules::on_session_lost(std::string_view name, Time now) {
    members_[std::string(name)].session_lost_at = now;
}

// Decisions

/// R13
bool RouteRules::is_judged_by_expiry(std::string_view member) const {
    return source_ != Source::store && member == last_leader_;
}

/// False if no failover can happen, so that the last leader remains the primary.
bool RouteRules::needs_lock() const {
    return !config_.paused && !(source_ == Source::members && expiry_.lacks_successor());
}

void RouteRules::decide(Time now) {
    if (last_leader_.empty() && split_ == Split::none && !config_.standby_cluster) {
        last_leader_ = find_primary_without_lock();
        expiry_.reset();
    }
    expiry_.update(now);
    unseen_.update(expiry_.timing(), config_.paused, now);
    if (awaits_confirmation() && now >= *confirmation_due_) {  // R15
        close_sessions(members_[last_leader_]);
    }
    if (config_.standby_cluster) {  // R8
        return hold("a standby cluster accepts no writes");
    }
    if (split_ != Split::none) {
        return hold("two members are running as primary, and the lock holder is unknown",
                    split_ == Split::seen);
    }
    if (last_leader_.empty()) {  // R10
        return hold(reason_without_leader());
    }
    Member& leader = members_[last_leader_];
    if (!leader.absence.empty()) {  // R14
        hold(reason_against_leader(leader.absence));
    } else if (unseen_.holds_writes()) {  // R16
        close_sessions(leader);
        hold(
            "neither the API server nor a REST API responds, so a failover would go unnoticed, and "
            "later commits would be lost. Allow connections to Patroni's REST API in each pod");
    } else if (expiry_.holds_writes()) {  // R13
        close_sessions(leader);
        hold(reason_without_patroni());
    } else if (lock_ || !needs_lock()) {
        decide_leader(last_leader_, leader, now);
    } else {
        decide_former_leader(last_leader_, leader, now);
    }
}

/// R3, R4, R5 and R7
void RouteRules::decide_leader(const std::string& name, Member& leader, Time now) {
    const auto hold_because = [&](const std::string& reason) {
        hold(reason_against_leader(reason));
    };
    if (switchover_ends_at_ && (name != config_.handing_over || now >= *switchover_ends_at_)) {
        switchover_ends_at_.reset();
    }
    if (switchover_ends_at_) {
        return hold(shown_word(name) + " is handing over the leader role");
    }
    if (has_wrong_address(leader.probe_error)) {
        return hold_because("its address belongs to " + leader.probe_error->message);
    }
    if (!config_.address_owner.empty()) {
        return hold_because("its PostgreSQL address belongs to " +
                            shown_word(config_.address_owner) +
                            ". Correct postgresql.connect_address");
    }
    const SelfReport* report = valid_report(leader);
    const bool is_key_valid = is_key_newest(leader);
    if ((is_key_valid && leader.key.is_primary()) || (report != nullptr && report->is_primary())) {
        return open(name, leader, now);
    }
    if (report != nullptr) {
        return hold_because(report->reason);
    }
    if (route_.writable == name && leader.evidence_valid_from <= opened_at_) {
        return;
    }
    if (leader.connect_error) {
        return hold_because(reason_of_connect_error(*leader.connect_error));
    }
    if (is_judged_by_port(leader) && now - leader.evidence_valid_from >= k_silent_leader_timeout) {
        return open(name, leader, now);
    }
    if (config_.is_leader_unlisted) {
        return hold_because(
            "the source does not list it, or its entry does not respond. Run patctl status");
    }
    hold_because(leader.probe_error ? "its status is unknown: " + leader.probe_error->message
                 : is_key_valid     ? leader.key.reason
                                    : "has not responded yet");
}

/// R2: without the lock, a primary may continue only in failsafe or maintenance mode. Otherwise its
/// standbys stop following it, and its commits are lost when one of them is promoted.
void RouteRules::decide_former_leader(const std::string& name, Member& leader, Time now) {
    const SelfReport* report = valid_report(leader);
    const bool is_primary = report != nullptr && report->is_primary();
    const bool is_confirmed = is_primary && now < report->received_at + observe::k_leader_silence;
    if (is_confirmed && (report->needs_no_lock || config_.failsafe_mode)) {
        grace_started_at_.reset();
        if (has_rival(name)) {
            return hold("two members are running as primary, and the leader lock is free", true);
        }
        return open(name, leader, now);
    }
    if (!grace_started_at_) {
        grace_started_at_ = now;
    }
    if (may_close_sessions() &&
        (has_lock_expired(leader) || now - *grace_started_at_ >= options_.lock_grace)) {
        close_sessions(leader);
    }
    const bool is_fenced = report != nullptr && !is_primary;
    hold("the leader lock is free; " + shown_word(name) + " held it last" +
         (is_fenced ? "" : " and may still accept writes"));
}

void RouteRules::open(const std::string& name, Member& member, Time now) {
    if (route_.writable != name) {
        opened_at_ = now;
        route_ = {name, ""};
    }
    confirmation_due_.reset();
    member.may_have_sessions = true;
    member.connect_error.reset();
}

void RouteRules::hold(std::string reason, bool split) {
    route_ = {{}, std::move(reason), split};
}

std::string RouteRules::reason_against_leader(const std::string& fact) const {
    const bool is_store_lost = source_ == Source::store_lost;
    return (is_store_lost ? "the DCS does not respond; " : "") + shown_word(last_leader_) +
           (lock_ && !is_store_lost ? " holds the leader lock but " : " was the last leader but ") +
           fact;
}

std::string RouteRules::reason_without_patroni() const {
    if (expiry_.has_returned()) {
        return "Patroni on " + shown_word(last_leader_) +
               " is running again, but has not shown yet that it still holds the leader lock";
    }
    const std::string& unverified = expiry_.unverified_successor();
    return "Patroni on " + shown_word(last_leader_) + " is not responding, so its leader lock " +
           (lock_ ? "can expire" : "has expired") + ", and later commits would be lost" +
           (unverified.empty() ? "" : ". " + unverified);
}

std::string RouteRules::reason_without_leader() const {
    if (config_.paused) {
        return "the leader lock is free, and the cluster is paused. A primary may be running "
               "without the lock: run patctl status";
    }
    if (source_ == Source::store_lost) {
        return "the DCS does not respond, and no member reports that it is primary";
    }
    if (config_.is_lock_unknown) {
        return "the leader lock is unknown, and no member reports that it is primary";
    }
    if (config_.unseen_leader.empty()) {
        return "the leader lock is free";
    }
    return "the leader lock is free; " + shown_word(config_.unseen_leader) +
           "'s member key has expired, but it may still accept writes";
}

/// For a program that starts while the cluster is in maintenance or failsafe mode.
std::string RouteRules::find_primary_without_lock() const {
    for (const auto& [name, member] : members_) {
        if (member.key.is_primary() || (member.report && member.report->is_primary())) {
            return name;
        }
    }
    return {};
}

// Evidence

const RouteRules::SelfReport* RouteRules::valid_report(const Member& member) const {
    const auto& report = member.report;
    return report && report->probed_at >= member.evidence_valid_from ? &*report : nullptr;
}

/// True if the member key was written after the member acquired the lock, and is newer than its
/// report. Patroni writes `promoted` during the promotion and `primary` after it.
bool RouteRules::is_key_newest(const Member& member) const {
    return member.key.revision > acquired_revision_ &&
           member.key.seen_at >= std::max(member.evidence_valid_from, keys_valid_from_) &&
           (!member.report || member.key.seen_at > member.report->probed_at);
}

/// R7. While the DCS does not respond, an open port proves nothing: Patroni demotes the leader, and
/// a standby accepts connections too. Without a DCS, the lock may have moved unnoticed, so a member
/// whose REST API is reachable must report its role.
bool RouteRules::is_judged_by_port(const Member& leader) const {
    const bool is_lock_uncertain = source_ == Source::store_lost ||
                                   (source_ == Source::members && leader.report && !config_.paused);
    return !is_lock_uncertain && !has_wrong_address(leader.probe_error) && leader.connected_at &&
           *leader.connected_at >= leader.evidence_valid_from;
}

bool RouteRules::has_rival(std::string_view name) const {
    const SelfReport& own = *members_.find(name)->second.report;
    return std::any_of(members_.begin(), members_.end(), [&](const auto& entry) {
        const auto& report = entry.second.report;
        return entry.first != name && report && report->is_primary() &&
               own.probed_at - report->probed_at <= k_report_lifetime;
    });
}

/// True if Patroni will not write the leader key again, as it does after the key was deleted. The
/// member key expires together with the lock, which is harmless only in failsafe mode. A Patroni
/// that was killed refuses connections; a firewall that always does so proves nothing.
bool RouteRules::has_lock_expired(const Member& leader) const {
    const bool has_stopped = leader.report && leader.probe_error &&
                             leader.probe_error->kind != ErrorKind::timeout &&
                             leader.probe_sign != observe::LifeSign::running &&
                             leader.probe_failed_at >= *grace_started_at_;
    return has_stopped || (leader.key.has_expired && !config_.failsafe_mode);
}

/// R11: if no REST API is reachable, a primary in failsafe mode cannot report that it continues.
bool RouteRules::may_close_sessions() const {
    return any_member_responded_ || !config_.failsafe_mode;
}

void RouteRules::close_sessions(Member& member) {
    if (std::exchange(member.may_have_sessions, false)) {
        ++member.generation;
    }
}

// Results

std::optional<RouteRules::Time> RouteRules::due() const {
    const auto unseen_due = unseen_.due(expiry_.timing());
    if (expiry_.holds_writes() || unseen_.holds_writes()) {
        return unseen_due;  // No timeout ends the wait, so one that has passed would stay due.
    }
    return earlier(earlier(earlier(expiry_.due(), unseen_due), timeout_due()),
                   awaits_confirmation() ? confirmation_due_ : std::nullopt);
}

std::optional<RouteRules::Time> RouteRules::timeout_due() const {
    if (route_.writable && !lock_ && needs_lock()) {
        const auto& report = members_.find(*route_.writable)->second.report;
        return report ? std::optional(report->received_at + observe::k_leader_silence)
                      : std::nullopt;
    }
    if (route_.writable || route_.split || split_ != Split::none || config_.standby_cluster ||
        last_leader_.empty()) {
        return std::nullopt;
    }
    const Member& leader = members_.find(last_leader_)->second;
    if (!leader.absence.empty()) {
        return std::nullopt;
    }
    if (lock_ && switchover_ends_at_) {
        return switchover_ends_at_;
    }
    if (!lock_ && needs_lock() && grace_started_at_ && leader.may_have_sessions &&
        may_close_sessions()) {
        return *grace_started_at_ + options_.lock_grace;
    }
    if (lock_ && is_judged_by_port(leader) && valid_report(leader) == nullptr) {
        return leader.evidence_valid_from + k_silent_leader_timeout;
    }
    return std::nullopt;
}

std::optional<Probe> RouteRules::probe() const {
    const bool is_watched = source_ == Source::store;
    if (last_leader_.empty() || (config_.standby_cluster && is_watched) ||
        (lock_ && switchover_ends_at_)) {
        return std::nullopt;
    }
    const Member& leader = members_.find(last_leader_)->second;
    const auto probe_for = [&](ProbeReason reason) {
        return Probe{
            last_leader_, reason,
            std::max({leader.evidence_valid_from, leader.session_lost_at, split_began_at_})};
    };
    if (!route_.writable && !config_.standby_cluster) {
        return probe_for(!lock_                 ? ProbeReason::lock_lost
                         : leader.connect_error ? ProbeReason::refusing
                                                : ProbeReason::promotion);
    }
    if (!lock_ || !is_watched) {
        return probe_for(ProbeReason::routine);
    }
    const bool has_responded =
        (leader.report && leader.report->probed_at >= leader.session_lost_at) ||
        (leader.connected_at && *leader.connected_at >= leader.session_lost_at);
    if (leader.session_lost_at != Time{} && !has_responded) {
        return probe_for(ProbeReason::refusing);
    }
    return std::nullopt;
}

bool RouteRules::runs_as_primary(std::string_view name) const {
    const auto member = members_.find(name);
    if (member == members_.end()) {
        return false;
    }
    const SelfReport* report = valid_report(member->second);
    const MemberKey& key = member->second.key;
    if (report == nullptr || (key.revision != 0 && key.seen_at > report->received_at)) {
        return key.is_primary();
    }
    return report->is_primary();
}

bool RouteRules::awaits_confirmation() const {
    const auto leader = members_.find(last_leader_);
    return confirmation_due_ && leader != members_.end() && leader->second.may_have_sessions;
}

bool RouteRules::is_failsafe() const {
    if (!route_.writable) {
        return false;
    }
    const auto& report = members_.find(*route_.writable)->second.report;
    return report && report->is_failsafe;
}

std::uint64_t RouteRules::generation(std::string_view name) const {
    const auto member = members_.find(name);
    return member == members_.end() ? 1 : member->second.generation;
}

}  // namespace patroni::routing
