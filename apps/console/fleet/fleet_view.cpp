#include "console/fleet/fleet_view.hpp"

#include "base/text.hpp"
#include "console/fleet/advice.hpp"
#include "console/fleet/search.hpp"
#include "console/fleet/search_hints.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <tuple>

namespace console {

namespace problem_kind = patroni::problem_kind;

namespace {

/// Follows a number of clusters whose worst problem has one of these kinds.
struct Phrase {
    std::string_view one;
    std::string_view several;
    std::array<std::string_view, 6> kinds;
};
constexpr std::array k_phrases{
    Phrase{"has two primaries", "have two primaries", {problem_kind::two_primaries}},
    Phrase{"has an old primary that may still accept writes",
           "have an old primary that may still accept writes",
           {problem_kind::unfenced_leader}},
    Phrase{"accepts writes beside its partner",
           "accept writes beside their partners",
           {problem_kind::writable_partner}},
    Phrase{"has no leader",
           "have no leader",
           {problem_kind::no_leader, problem_kind::lock_without_primary}},
    Phrase{"has no reachable leader",
           "have no reachable leader",
           {problem_kind::leader_unseen, problem_kind::nobody_answered}},
    Phrase{"cannot reach its DCS", "cannot reach their DCS", {problem_kind::store_unseen}},
    Phrase{"has lost its keys in the DCS", "have lost their keys in the DCS", {"keys_lost"}},
    Phrase{"has a primary without the leader lock",
           "have a primary without the leader lock",
           {problem_kind::without_lock}},
    Phrase{"cannot commit",
           "cannot commit",
           {problem_kind::writes_wait, problem_kind::test_write_failed}},
    Phrase{"is read-only", "are read-only", {problem_kind::read_only}},
    Phrase{"takes no new clients",
           "take no new clients",
           {problem_kind::connections_hang, problem_kind::connections_used_up}},
    Phrase{"has lost a synchronous standby",
           "have lost a synchronous standby",
           {problem_kind::standby_unseen}},
    Phrase{"has another problem", "have other problems", {}},
};

std::size_t phrase_of(const std::string& kind) {
    const auto found = std::ranges::find_if(k_phrases, [&](const Phrase& phrase) {
        return std::ranges::count(phrase.kinds, std::string_view(kind)) > 0;
    });
    return std::min<std::size_t>(static_cast<std::size_t>(found - k_phrases.begin()),
                                 k_phrases.size() - 1);
}

void add_counts(FleetView::Counts& counts, const FleetView::Counts& others) {
    for (const auto& [word, count] : others) {
        counts[word] += count;
    }
}

}  // namespace

std::string ClusterLine::leader_text() const {
    std::vector<std::string> names;
    for (const auto& [member, sign] : signs) {
        if (sign == Sign::leader || sign == Sign::other_primary) {
            names.push_back(member);
        }
    }
    return names.empty() ? (as_of ? "-" : leader.value_or("-")) : patroni::joined(names);
}

ClusterLine line_of(const Row& row) {
    const WatchedCluster& cluster = *row.cluster;
    const auto& status = cluster.status();
    ClusterLine line;
    line.store = row.store->name();
    line.scope = cluster.scope();
    line.group = cluster.group();
    line.url = "/c/" + row.path();
    line.urgency = row.urgency;
    line.leader = cluster.published().leader;
    if (row.store->is_down() || cluster.has_lost_keys() || cluster.is_remembered()) {
        const patroni::MemberHealth* leader = status.leader();
        line.leader =
            leader != nullptr && leader->observed_at ? std::optional(leader->name) : std::nullopt;
    }
    line.member_count =
        cluster.checked_at() ? status.members.size() : cluster.published().members.size();
    line.lag = worst_lag(status);
    line.paused = status.paused;
    line.lags = cluster.lags();
    line.writes_down_since = cluster.writes_down_since();
    line.as_of = cluster.checked_at();
    if (line.as_of) {
        line.verdict = status.verdict;
    }
    for (const auto& member : status.members) {
        line.healthy += member.healthy ? 1 : 0;
        line.signs.emplace_back(member.name, sign_of(status, member));
        // After a leader change, the DCS is newer than the last poll.
        if (member.can_take_over == true && member.name != line.leader) {
            line.candidates.push_back(member.name);
        }
    }
    std::ranges::stable_sort(line.signs, {},
                             [](const auto& one) { return one.second != Sign::leader; });
    for (const TimedProblem& problem : cluster.problems()) {
        line.problems.push_back({problem.what.kind, problem.what.member, sentence(problem),
                                 problem.what.severity, problem.is_open() && !problem.is_silenced(),
                                 problem.since, summary(status, problem)});
    }
    if (row.urgency == Urgency::critical) {
        line.advice = advice(row);
    }
    return line;
}

FleetView::FleetView(const FleetMonitor& fleet, const std::string& query, std::size_t max,
                     Silenced silenced) {
    const Search search(query);
    for (const Row& row : fleet.rows(silenced)) {
        if (search.matches(row)) {
            ++total;
            ++verdicts[std::string(to_string(row.cluster->status().verdict))];
            if (clusters.size() < max) {
                clusters.push_back(line_of(row));
            }
        }
        add(row, silenced);
    }
    if (total == 0) {
        host_hints = console::host_hints(search, fleet);
    }
    for (const auto& store : fleet.stores()) {
        add(*store, fleet.events(), silenced);
        for (const TimedProblem& warning : store->warnings()) {
            warnings.insert(warning.what.message);
        }
        for (const patroni::Problem& problem : store->read_problems()) {
            warnings.insert("The list of " + store->name() + " is incomplete. " + problem.message);
        }
    }
    for (const patroni::ClusterProblem& warning : fleet.warnings()) {
        warnings.insert(warning.message);
    }
}

void FleetView::add(const Row& row, Silenced silenced) {
    const auto& status = row.cluster->status();
    const auto& all = row.cluster->problems();
    if (row.urgency == Urgency::critical) {
        ++first_problems[row.problem()->what.kind];
    }
    std::set<std::string> open_kinds;
    for (const TimedProblem& problem : all) {
        if (silenced == Silenced::left_out && problem.is_silenced()) {
            continue;
        }
        if (problem.is_open() && open_kinds.insert(problem.what.kind).second) {
            ++problems[problem.what.kind];
        }
        if (problem.is_critical()) {
            critical.insert(problem.what.kind);
        }
    }
    const auto needs_restart = [](const auto& member) {
        return member.pending_restart.value_or(false);
    };
    const auto count_if = [](std::size_t& count, bool condition) { count += condition ? 1 : 0; };
    count_if(without_writes, accepts_no_writes(*row.cluster));
    count_if(pending_critical,
             row.cluster->has_pending_critical(silenced) && row.urgency != Urgency::critical);
    count_if(in_planned_work, !all.empty() && std::ranges::all_of(all, &TimedProblem::is_silenced));
    count_if(paused, status.paused == true);
    count_if(restarts, std::ranges::any_of(status.members, needs_restart));
    count_if(changed, has_changed_lately(*row.cluster));
    count_if(mixed, has_mixed_versions(status));
}

void FleetView::add(const WatchedStore& store, const EventLog& events, Silenced silenced) {
    StoreLine line{.name = store.name(),
                   .source = store.source(),
                   .revision = store.counts().revision,
                   .is_current = store.is_current(),
                   .outage = store.outage().value_or(""),
                   .outage_since = store.outage_since()};
    for (const TimedProblem& problem : events.open_problems(line.name, "")) {
        if (problem.what.kind == k_host_lost) {
            line.lost_hosts.push_back(problem.what.message);
        }
    }
    for (const auto& [name, cluster] : store.clusters()) {
        line.clusters.push_back(urgency_of(*cluster, silenced));
        line.without_writes += accepts_no_writes(*cluster) ? 1 : 0;
    }
    stores.push_back(std::move(line));
}

void FleetView::add(FleetView other, std::size_t max) {
    std::ranges::move(other.stores, std::back_inserter(stores));
    std::ranges::move(other.clusters, std::back_inserter(clusters));
    std::ranges::stable_sort(clusters, {}, [](const ClusterLine& line) {
        return urgency_rank(line.urgency, line.verdict);
    });
    clusters.resize(std::min(clusters.size(), max));
    total += other.total;
    add_counts(verdicts, other.verdicts);
    add_counts(first_problems, other.first_problems);
    add_counts(problems, other.problems);
    critical.merge(other.critical);
    warnings.merge(other.warnings);
    for (const auto& [field, counter] : k_fleet_counters) {
        this->*counter += other.*counter;
    }
}

std::size_t FleetView::count(Urgency urgency) const {
    std::size_t count = 0;
    for (const StoreLine& store : stores) {
        count += static_cast<std::size_t>(std::ranges::count(store.clusters, urgency));
    }
    return count;
}

std::size_t FleetView::size() const {
    std::size_t size = 0;
    for (const StoreLine& store : stores) {
        size += store.clusters.size();
    }
    return size;
}

std::size_t FleetView::unreachable_stores() const {
    return static_cast<std::size_t>(
        std::ranges::count_if(stores, [](const auto& store) { return !store.outage.empty(); }));
}

bool FleetView::knows_all_clusters() const {
    return count(Urgency::unchecked) == 0 && std::ranges::none_of(stores, [](const auto& store) {
               return !store.is_current && store.clusters.empty();
           });
}

std::string FleetView::writes_headline() const {
    const auto clusters_text = [](std::size_t number) {
        return number_word(number) + (number == 1 ? " cluster" : " clusters");
    };
    for (const StoreLine& store : stores) {
        if (!store.outage.empty() && !store.is_current && store.without_writes > 0) {
            return (store.without_writes == store.clusters.size()
                        ? "No cluster of " + store.name + " accepts writes"
                        : "Writes are down in " + clusters_text(store.without_writes) + " of " +
                              store.name) +
                   ": the DCS is down";
        }
    }
    if (without_writes == size()) {
        return "No cluster accepts writes";
    }
    const std::size_t others = std::max(count(Urgency::critical), without_writes) - without_writes;
    return "Writes are down in " + clusters_text(without_writes) +
           (others == 0 ? ""
                        : ", and " + number_word(others) +
                              (others == 1 ? " more needs" : " more need") + " attention now");
}

std::string FleetView::headline() const {
    const auto sentence = [](std::size_t number, const std::string& one,
                             const std::string& several) {
        return capitalized(number_word(number)) + (number == 1 ? one : several);
    };
    const std::size_t now = count(Urgency::critical);
    if (without_writes > 0) {
        return writes_headline();
    }
    if (now > 0) {
        return sentence(now, " cluster needs attention now", " clusters need attention now");
    }
    const auto lost = [this](auto is_one) {
        return static_cast<std::size_t>(std::ranges::count_if(stores, [&](const StoreLine& store) {
            return !store.outage.empty() && is_one(store);
        }));
    };
    if (const auto number =
            lost([](const StoreLine& one) { return !one.is_current && !one.is_console(); });
        number > 0) {
        return sentence(number, " DCS is unreachable", " DCSs are unreachable");
    }
    if (const auto number = lost(std::mem_fn(&StoreLine::is_console)); number > 0) {
        return sentence(number, " console is unreachable", " consoles are unreachable");
    }
    if (unreachable_stores() > 0) {
        return "The members of many clusters are unreachable";
    }
    if (pending_critical > 0) {
        return sentence(pending_critical, " cluster may need attention soon",
                        " clusters may need attention soon");
    }
    if (const auto today = count(Urgency::degraded) + count(Urgency::unknown); today > 0) {
        return sentence(today, " cluster needs attention today", " clusters need attention today");
    }
    if (!std::ranges::all_of(stores, &StoreLine::is_current) || count(Urgency::unchecked) > 0) {
        return "No problems found so far";
    }
    return size() == 0        ? "No cluster found"
           : warnings.empty() ? "No action needed"
                              : "A warning needs attention today";
}

std::string FleetView::details() const {
    std::map<std::size_t, std::size_t> by_phrase;
    for (const auto& [kind, count] : first_problems) {
        by_phrase[phrase_of(kind)] += count;
    }
    std::string text;
    for (const auto& [phrase, count] : by_phrase) {
        text += (text.empty() ? "" : ", ") + number_word(count) + " " +
                std::string(count == 1 ? k_phrases[phrase].one : k_phrases[phrase].several);
    }
    text = capitalized(text) + (text.empty() ? "" : ". ");
    for (const StoreLine& store : stores) {
        for (const std::string& host : store.lost_hosts) {
            text += host + ". ";
        }
    }
    for (auto store = stores.rbegin(); store != stores.rend(); ++store) {
        text.insert(0, store->outage.empty() ? "" : store->outage + ". ");
    }
    std::string rest;
    const auto add = [&](std::size_t number, std::string_view words) {
        if (number > 0) {
            rest += (rest.empty() ? "" : ", ") + count_text(number) + " " + std::string(words);
        }
    };
    add(count(Urgency::degraded), "degraded");
    add(count(Urgency::unknown), "in an unknown state");
    add(count(Urgency::recovering), "with a new problem");
    add(count(Urgency::unchecked), "not checked yet");
    add(count(Urgency::healthy), "healthy");
    if (size() == 0) {
        const bool is_read = std::ranges::all_of(stores, &StoreLine::is_current);
        return text + (is_read ? "The DCS has no cluster yet. Check the namespace."
                               : "The clusters have not been read yet.");
    }
    text += rest + (rest.empty() ? "" : ". ") +
            (in_planned_work == 0
                 ? ""
                 : "The alerts of " + count_text(in_planned_work) +
                       (in_planned_work == 1 ? " cluster" : " clusters") + " are silenced. ") +
            (unreachable_stores() > 0 ? "Some of this may be out of date." : "");
    return std::string(patroni::trim(text));
}

}  // namespace console
