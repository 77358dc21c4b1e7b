#include "console/history/events.hpp"

#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "codec/json.hpp"
#include "codec/known_document.hpp"
#include "console/history/cause_words.hpp"
#include "console/text/words.hpp"
#include "observe/member_health.hpp"
#include "report/problem_kinds.hpp"

#include <algorithm>
#include <functional>
#include <utility>

namespace console {
namespace {

constexpr std::size_t k_max_events = 10'000;
constexpr std::size_t k_max_outages = 200'000;
constexpr std::string_view k_vanished = "vanished";

std::string leader_text(const LeaderChange& change) {
    std::string text = change.to + " accepts writes again";
    if (change.from != change.to) {
        text = (!change.is_planned   ? "Leader change from "
                : *change.is_planned ? "Switchover from "
                                     : "Failover from ") +
               change.from.value_or("?") + " to " + change.to;
    }
    if (const auto& outage = change.outage) {
        return text + "; no writes for " + length_text(*outage) +
               (outage->length ? "" : "; patctl serve could not measure the whole outage") +
               (outage->is_unconfirmed ? "; unconfirmed: the console's network may be at fault"
                                       : "");
    }
    return text + (change.is_planned ? "; the leader lock was free for " + seconds_text(change.gap)
                                     : "; patctl serve did not observe it");
}

void add_cause(Event& outage, std::string cause) {
    outage.text += "; cause: " + cause_in_words(cause);
    outage.facts.cause = std::move(cause);
}

std::string work_note(const TimedProblem& problem) {
    return problem.work.empty() ? "" : " (silenced by " + problem.work + ")";
}

/// Events are logged in the order in which they become known.
void sort_newest_first(std::vector<Event>& events) {
    std::ranges::sort(events, std::greater<>(), &Event::position);
}

}  // namespace

std::vector<std::string_view> problem_kinds() {
    std::vector<std::string_view> kinds;
    for (const patroni::topology::ProblemKind& row : patroni::topology::problem_kinds()) {
        kinds.push_back(row.kind);
    }
    kinds.insert(kinds.end(), k_lasting_problems.begin(), k_lasting_problems.end());
    kinds.push_back(k_store_lost);
    return kinds;
}

std::vector<std::string_view> event_kinds() {
    std::vector<std::string_view> kinds{"leader",       k_change,    k_work,
                                        k_login_failed, k_host_lost, k_console_unseen};
    const auto problems = problem_kinds();
    kinds.insert(kinds.end(), problems.begin(), problems.end());
    return kinds;
}

bool is_audited(const Event& event) {
    return event.kind == k_change || event.kind == k_work || event.kind == k_login_failed;
}

std::string lost_host_text(const std::string& host) {
    return "The host " + host + " is lost: no member there responds";
}

std::string sentence(const patroni::ClusterProblem& problem) {
    return problem.member.empty() ? capitalized(problem.message)
                                  : problem.member + ": " + problem.message;
}

std::string summary(const patroni::ClusterStatus& status, const TimedProblem& problem) {
    const patroni::ClusterProblem& what = problem.what;
    const patroni::MemberHealth* member = status.find(what.member);
    const bool is_silent = member == nullptr || (member->role_source != patroni::FactSource::live &&
                                                 !patroni::topology::has_tls_error(*member));
    const std::string time = patroni::duration_text(patroni::wall_now() - problem.since);
    if (is_silent && what.kind == patroni::problem_kind::gone) {
        return what.member + " has been gone for " + time + work_note(problem);
    }
    if (is_silent && what.kind == patroni::problem_kind::no_answer) {
        return what.member + " has not responded for " + time + work_note(problem);
    }
    return sentence(problem);
}

std::string sentence(const TimedProblem& problem) {
    return sentence(problem.what) + (problem.forecast.empty() ? "" : ", " + problem.forecast) +
           work_note(problem);
}

EventLog::Key EventLog::key_of(const Event& event) {
    // The same trouble can change its kind. That is no new event.
    auto [kind, member] = patroni::topology::ProblemAges::identity(
        {.kind = event.kind, .member = event.member, .message = {}});
    return {event.store, event.cluster, std::move(kind), std::move(member)};
}

void EventLog::set_history(std::unique_ptr<EventHistory> history) {
    history_ = std::move(history);
    left_out_until_ = history_->left_out_until(k_max_events);
    const auto now = patroni::wall_now();
    for (Event& event : history_->read_outages(OutageLog::kept_since(now), k_max_outages)) {
        outages_.add(std::move(event), now);
    }
    for (Event& event : history_->read(k_max_events)) {
        last_id_ = event.id;
        if (event.kind == k_vanished) {
            if (!event.ended) {
                vanished_[key_of(event)] = event;
            }
            continue;
        }
        if (!event.ended && event.kind == k_change) {
            event.ended = event.at;
            event.text += "; patctl serve ended before the result was known";
            history_->write(event);
        } else if (!event.ended && event.kind != "leader") {
            open_[key_of(event)] = event.id;  // Ends when the cluster is checked.
        }
        events_.push_back(std::move(event));
    }
}

void EventLog::close_other_stores(const std::set<std::string>& stores, patroni::WallTime now) {
    for (auto open = open_.begin(); open != open_.end();) {
        const auto& [key, id] = *open++;
        if (Event* event = stores.contains(key[0]) ? nullptr : find(id)) {
            event->text += "; its DCS is no longer monitored";
            end(Key(key), now);
        }
    }
}

void EventLog::on_leader_change(const std::string& store, const std::string& cluster,
                                const LeaderChange& change) {
    Event event{.at = change.at, .store = store, .cluster = cluster, .kind = "leader"};
    event.member = change.to;
    event.text = leader_text(change);
    const bool has_moved = change.from != change.to;
    event.facts = {.is_switchover = has_moved && change.is_planned == true,
                   .is_failover = has_moved && change.is_planned == false,
                   .outage = change.outage};
    if (change.outage && !change.outage->observed_cause.empty()) {
        add_cause(event, change.outage->observed_cause);
    }
    add(std::move(event));
    if (change.outage) {
        outages_.add(events_.back(), patroni::wall_now());
    }
}

void EventLog::note(Event event) {
    event.ended = event.at;
    add(std::move(event));
}

void EventLog::set_cause(Event outage, std::string cause, std::string explanation) {
    add_cause(outage, std::move(cause));
    outage.facts.reason = std::move(explanation);
    if (Event* known = find(outage.id)) {
        *known = outage;
    }
    outages_.update(outage);
    save(outage);
}

void EventLog::on_problems(const std::string& store, const WatchedCluster& cluster) {
    const std::string name = cluster.name();
    std::set<Key> now;
    for (const TimedProblem& problem : cluster.problems()) {
        if (problem.is_open() && !cluster.is_resolved(problem)) {
            Event event{.at = problem.since,
                        .store = store,
                        .cluster = name,
                        .kind = problem.what.kind,
                        .member = problem.what.member,
                        .is_critical = problem.is_critical(),
                        .text = sentence(problem.what)};
            now.insert(key_of(event));
            open(std::move(event));
        }
    }
    close_missing(store, *cluster.checked_at(),
                  [&](const Key& key) { return key[1] != name || now.contains(key); });
}

template <class IsPresent>
void EventLog::end_vanished(const Key& first, patroni::WallTime at, IsPresent is_present) {
    for (auto row = vanished_.lower_bound(first);
         row != vanished_.end() && row->first[0] == first[0];) {
        if (is_present(row->first)) {
            ++row;
        } else {
            row->second.ended = at;
            save(row->second);
            row = vanished_.erase(row);
        }
    }
}

void EventLog::on_store_read(const std::string& store, const std::set<std::string>& names,
                             patroni::WallTime now) {
    close_missing(store, now,
                  [&](const Key& key) { return key[2] == k_host_lost || names.contains(key[1]); });
    end_vanished({store}, now, [&](const Key& key) { return names.contains(key[1]); });
}

void EventLog::on_lost_hosts(const std::string& store, const std::vector<LostHost>& hosts,
                             patroni::WallTime now) {
    std::set<Key> lost;
    for (const LostHost& host : hosts) {
        Event event{.at = host.since,
                    .store = store,
                    .kind = std::string(k_host_lost),
                    .member = host.name,
                    .is_critical = host.is_critical};
        event.text = lost_host_text(host.name);
        lost.insert(key_of(event));
        open(std::move(event));
    }
    close_missing(store, now,
                  [&](const Key& key) { return key[2] != k_host_lost || lost.contains(key); });
}

template <class IsPresent>
void EventLog::close_missing(const std::string& store, patroni::WallTime at, IsPresent is_present) {
    std::vector<Key> over;
    for (auto one = open_.lower_bound({store, "", "", ""});
         one != open_.end() && one->first[0] == store; ++one) {
        if (!is_present(one->first)) {
            over.push_back(one->first);
        }
    }
    for (const Key& key : over) {
        end(key, at);
    }
}

void EventLog::on_store_outage(const std::string& store, const std::string& reason,
                               patroni::WallTime at) {
    Event event{.at = at, .store = store, .kind = std::string(k_store_lost), .is_critical = true};
    event.text = reason;
    open(std::move(event));
}

void EventLog::on_planned_work(const std::string& store, const std::string& cluster,
                               const PlannedWork& work, patroni::WallTime now) {
    Event event{.at = now,
                .ended = work.until,
                .store = store,
                .cluster = cluster,
                .kind = std::string(k_work),
                .member = work.member};
    const std::string& target = work.member.empty() ? cluster : work.member;
    event.text = work.user +
                 (work.until - now <= std::chrono::seconds(1)
                      ? ": ends the silence of " + target
                      : ": silences " + target + " until " + time_text(work.until) + " UTC") +
                 (work.reason.empty() ? "" : ": " + work.reason);
    event.facts = {.user = work.user, .reason = work.reason};
    if (work.awaits != PlannedWork::Awaits::nothing) {
        event.facts.cause = k_until_recovered;
    }
    add(std::move(event));
}

std::vector<PlannedWork> EventLog::planned_work(const std::string& store,
                                                const std::string& cluster) const {
    std::vector<PlannedWork> works;
    for (const Event& event : events_) {
        if (event.kind == k_work && event.store == store && event.cluster == cluster &&
            event.ended) {
            works.push_back({event.facts.user, event.member, *event.ended, event.facts.reason});
            if (event.facts.cause == k_until_recovered) {
                works.back().awaits = PlannedWork::Awaits::shutdown;
            }
        }
    }
    return works;
}

void EventLog::on_vanished(const std::string& store, const WatchedCluster& cluster,
                           patroni::WallTime now) {
    const std::string name = cluster.name();
    const auto members = cluster.vanished();
    end_vanished({store, name}, now, [&](const Key& key) {
        return key[1] != name ||
               std::ranges::count(members, key[3], &patroni::RosterEntry::name) > 0;
    });
    for (const patroni::RosterEntry& vanished : members) {
        Event row{.at = now,
                  .store = store,
                  .cluster = name,
                  .kind = std::string(k_vanished),
                  .member = *vanished.name,
                  .text = patroni::codec::to_json(patroni::codec::known_row(vanished))};
        Event& known = vanished_[key_of(row)];
        if (known.text != row.text) {
            row.id = known.id != 0 ? known.id : ++last_id_;
            save(known = std::move(row));
        }
    }
}

std::vector<patroni::RosterEntry> EventLog::vanished(const std::string& store,
                                                     const std::string& cluster) const {
    std::vector<patroni::RosterEntry> members;
    for (auto row = vanished_.lower_bound({store, cluster});
         row != vanished_.end() && row->first[0] == store && row->first[1] == cluster; ++row) {
        if (const auto json = patroni::codec::parse_json(row->second.text)) {
            members.push_back(patroni::codec::known_member(*json));
        }
    }
    return members;
}

std::vector<double> EventLog::switchover_seconds(const std::string& store,
                                                 const std::string& cluster,
                                                 std::size_t max) const {
    std::vector<double> times;
    const auto all = outages_.of(store, cluster);
    for (auto event = all.rbegin(); event != all.rend() && times.size() < max; ++event) {
        const Outage& outage = *event->facts.outage;
        if (outage.length && !outage.is_unconfirmed && event->facts.is_switchover) {
            times.push_back(seconds_of(*outage.length));
        }
    }
    return times;
}

std::vector<LeaderChange> EventLog::leader_changes(const std::string& store,
                                                   const std::string& cluster,
                                                   patroni::WallTime after) const {
    std::vector<LeaderChange> changes;
    for (const Event& event : events_) {
        if (event.at > after && event.kind == "leader" && event.store == store &&
            event.cluster == cluster) {
            changes.push_back({.at = event.at, .from = {}, .to = event.member});
        }
    }
    std::ranges::stable_sort(changes, {}, &LeaderChange::at);
    return changes;
}

std::vector<patroni::WallTime> EventLog::failures(const std::string& store,
                                                  const std::string& cluster) const {
    std::vector<patroni::WallTime> times;
    for (const Event& event : events_) {
        if (event.store == store && event.cluster == cluster &&
            (event.facts.is_failover || (event.facts.outage && event.facts.outage->is_crash))) {
            times.push_back(event.at);
        }
    }
    return times;
}

std::vector<TimedProblem> EventLog::open_problems(const std::string& store,
                                                  const std::string& cluster) const {
    std::vector<TimedProblem> problems;
    for (auto one = open_.lower_bound({store, cluster, "", ""});
         one != open_.end() && one->first[0] == store && one->first[1] == cluster; ++one) {
        const auto event = std::ranges::lower_bound(events_, one->second, {}, &Event::id);
        if (event != events_.end() && event->id == one->second) {
            const std::string name = event->member + ": ";
            problems.push_back(
                {{event->kind, event->member,
                  event->text.substr(event->text.starts_with(name) ? name.size() : 0)},
                 event->at,
                 event->at});
        }
    }
    return problems;
}

std::vector<Event> EventLog::of_cluster(const std::string& store, const std::string& cluster,
                                        std::size_t max, std::uint64_t first) const {
    std::vector<Event> found;
    for (auto event = events_.rbegin();
         event != events_.rend() && found.size() < max && event->id >= first; ++event) {
        if (event->cluster == cluster && event->store == store) {
            found.push_back(*event);
        }
    }
    sort_newest_first(found);
    return found;
}

void EventLog::search(EventHistory::Search search) const {
    std::vector<const Event*> matching;
    for (const Event& event : events_) {
        if (event.position() < search.before && search.matches(event)) {
            matching.push_back(&event);
        }
    }
    std::ranges::sort(matching, std::greater<>(), &Event::position);
    std::vector<Event> found;
    for (const Event* event : std::span(matching).first(std::min(matching.size(), search.max))) {
        found.push_back(*event);
    }
    const bool is_full = !found.empty() && found.size() == search.max;
    if (!history_ || !left_out_until_ || (is_full && found.back().at > *left_out_until_)) {
        return search.done(std::move(found));
    }
    search.matches = [matches = std::move(search.matches)](const Event& event) {
        return event.kind != k_vanished && matches(event);
    };
    search.done = [done = std::move(search.done), found = std::move(found),
                   until = *left_out_until_](std::optional<std::vector<Event>> stored) mutable {
        if (!stored) {  // Without this event, the list would look complete.
            found.insert(found.begin(),
                         {.at = patroni::wall_now(),
                          .store = {},
                          .kind = std::string(k_console_unseen),
                          .text = "Events before " + patroni::to_iso(until) +
                                  " are missing: the history is busy or unwritable"});
        }
        done(stored ? *std::move(stored) : std::move(found));
    };
    history_->search(std::move(search));
}

void EventLog::open(Event event) {
    const auto [open, is_new] = open_.try_emplace(key_of(event), last_id_ + 1);
    if (is_new) {
        // A problem that was away for a moment keeps its begin, and continues its event.
        const auto before = std::ranges::find_if(events_, [&](const Event& one) {
            return one.at == event.at && one.ended && key_of(one) == open->first;
        });
        if (before == events_.end()) {
            return add(std::move(event));
        }
        before->ended.reset();
        before->is_critical = event.is_critical;
        open->second = before->id;
        return save(*before);
    }
    Event* known = find(open->second);
    if (known != nullptr && known->is_critical != event.is_critical) {
        known->is_critical = event.is_critical;
        save(*known);
    }
}

void EventLog::end(const Key& key, patroni::WallTime at) {
    const auto open = open_.find(key);
    if (open == open_.end()) {
        return;
    }
    if (Event* event = find(open->second)) {
        event->ended = at;
        save(*event);
    }
    open_.erase(open);
}

Event* EventLog::find(std::uint64_t id) {
    const auto event = std::ranges::lower_bound(events_, id, {}, &Event::id);
    return event != events_.end() && event->id == id ? &*event : nullptr;
}

std::uint64_t EventLog::begin_change(Event event, std::function<void()> written) {
    add(std::move(event));
    history_ ? history_->flush(std::move(written)) : written();
    return last_id_;
}

void EventLog::end_change(std::uint64_t id, patroni::WallTime at, const std::string& result) {
    if (Event* event = find(id)) {
        event->ended = at;
        event->text += "; " + result;
        save(*event);
    }
}

void EventLog::add(Event event) {
    event.id = ++last_id_;
    save(event);
    if (events_.size() >= k_max_events) {
        // A large outage causes thousands of events. They must not displace open ones and changes.
        const auto other = std::ranges::find_if(events_, [this](const Event& one) {
            return one.kind != k_change && (one.ended || !open_.contains(key_of(one)));
        });
        const auto dropped = other == events_.end() ? events_.begin() : other;
        left_out_until_ = std::max(left_out_until_, std::optional(dropped->at));
        events_.erase(dropped);
    }
    events_.push_back(std::move(event));
}

void EventLog::save(const Event& event) {
    if (history_) {
        history_->write(event);
    }
}

}  // namespace console
