#include "console/watch/cluster_polls.hpp"

#include "base/wall_now.hpp"
#include "console/watch/poll_pace.hpp"
#include "status/member_poll.hpp"

#include <utility>

namespace console {
namespace {

using patroni::observe::Observation;
using std::chrono::steady_clock;

/// Clusters that are polled at the same time. Members usually respond within milliseconds.
constexpr std::size_t k_max_polls = 150;

/// Differs if the pages look different, except for positions and times.
auto visible_state(const WatchedCluster& cluster) {
    std::string text(to_string(cluster.status().verdict));
    text += cluster.leadership().down_since() ? " down" : "";
    text += std::to_string(cluster.watched().missed.count());
    for (const TimedProblem& problem : cluster.problems()) {
        text +=
            " " + problem.what.kind + "/" + problem.what.member + (problem.is_open() ? "!" : "");
    }
    for (const auto& member : cluster.status().members) {
        text += " " + member.name + std::string(to_string(member.role)) + member.state;
    }
    return text;
}

/// Polls of one cluster can overlap, so each has its own memory.
struct RunningPoll {
    RunningPoll(patroni::requests::Dispatcher& dispatcher, patroni::discovery::Request request)
        : members(dispatcher, std::move(request), memory) {}

    patroni::PollMemory memory{.checks_health = true};
    patroni::MemberPoll members;
};

}  // namespace

bool ClusterPolls::is_full() const noexcept {
    return active_ == k_max_polls;
}

void ClusterPolls::start(const WatchedCluster& cluster) {
    const ClusterId id{cluster.scope(), cluster.group()};
    const auto began = steady_clock::now();
    const auto poll = std::make_shared<RunningPoll>(
        store_.loop.dispatcher(), patroni::discovery::Request{.seeds = store_.seeds,
                                                              .member_tls = store_.member_tls,
                                                              .deadline = began + k_poll_timeout,
                                                              .is_repeated = true});
    poll->memory.replicas = last_polls_[id].replicas;
    poll->memory.response_timeout = response_timeout(&cluster, patroni::wall_now());
    patroni::Census census = cluster.census(has_unreadable_keys());
    census.source = to_string(store_.seeds.kind);
    ++active_;
    last_polls_[id].started = began;
    // The requests of `poll` keep it alive.
    poll->members.start(poll, std::move(census),
                        [this, alive = std::weak_ptr(alive_), id, began,
                         &poll = *poll](const std::optional<patroni::Error>&) {
                            if (alive.expired()) {
                                return;
                            }
                            --active_;
                            finish({.id = id,
                                    .began = began,
                                    .targets = std::move(poll.members.discovery()),
                                    .responses = std::move(poll.members.observations()),
                                    .replicas = std::move(poll.memory.replicas)});
                        });
}

void ClusterPolls::finish(Poll poll) {
    count_responses(poll);
    WatchedCluster* cluster = store_.clusters.find(poll.id);
    if (cluster == nullptr || poll.began < last_polls_[poll.id].ended) {
        return;
    }
    check_for_absence();
    if (was_interrupted(poll.began)) {
        return store_.schedule.set_now(poll.id);
    }
    last_polls_[poll.id].ended = poll.began;
    last_polls_[poll.id].replicas = std::move(poll.replicas);
    const auto now = patroni::wall_now();
    cluster->leadership().expire_change(cluster->status(), now);
    const bool is_running =
        !cluster->has_lost_keys() || cluster->is_running(poll.targets, poll.responses, now);
    if (!store_.outage.is_isolated() && cluster->is_removed(now)) {
        last_polls_.erase(poll.id);
        store_.outage.on_removed(poll.id);
        return store_.clusters.remove(poll.id);
    }
    if (!store_.outage.on_poll(*cluster, poll.responses) && is_running) {
        apply(poll, *cluster, now);
    }
    store_.clusters.report_leader_changes(*cluster);
    // Only the latest poll has a successor. Otherwise each overlap would add load.
    if (poll.began >= last_polls_[poll.id].started) {
        schedule_next(poll, *cluster, is_running, now);
    }
}

void ClusterPolls::check_for_absence() {
    const auto now = patroni::wall_now();
    const auto absence = absences_.check(steady_clock::now(), now);
    if (!absence) {
        return;
    }
    resumed_at_ = steady_clock::now();
    for (const auto& [id, cluster] : store_.clusters.all()) {
        if (absence->is_clock_set_back) {
            cluster->leadership().on_clock_set_back(now);
        } else {
            cluster->leadership().on_absence(absence->since);
        }
    }
    if (store_.clusters.is_current()) {
        store_.schedule.advance_all();
    }
}

void ClusterPolls::count_responses(const Poll& poll) {
    for (std::size_t index = 0; index < poll.responses.size(); ++index) {
        const Observation& response = poll.responses[index];
        if (poll.targets.members[index].api) {
            store_.counts.response_times.add(
                std::chrono::duration<double>(response.round_trip).count());
            ++store_.counts.responses[response.answer
                                          ? "ok"
                                          : std::string(to_string(response.answer.error().kind))];
        }
    }
}

void ClusterPolls::apply(Poll& poll, WatchedCluster& cluster, patroni::WallTime now) {
    const std::string before = visible_state(cluster);
    const auto compare = [&](patroni::ClusterStatus& status) { compare_(cluster, status); };
    if (poll.status) {
        cluster.on_status(*std::move(poll.status), now, has_unreadable_keys(), compare);
    } else {
        poll.targets.alarm = alarm_;
        cluster.on_poll(std::move(poll.targets), poll.responses, now, has_unreadable_keys(),
                        compare);
    }
    if (visible_state(cluster) != before) {
        store_.clusters.report_change(&cluster);
    }
}

void ClusterPolls::schedule_next(const Poll& poll, const WatchedCluster& cluster, bool is_running,
                                 patroni::WallTime now) {
    const StoreCondition condition{.has_error = store_.outage.has_error() || works_without_dcs_,
                                   .clusters = store_.clusters.all().size(),
                                   .is_watched = store_.seeds.kind != patroni::Seeds::Kind::api};
    // While writes are down, a member that does not respond must not reduce the precision.
    const auto from = cluster.leadership().down_since() ? poll.began : steady_clock::now();
    store_.schedule.set_after_poll(poll.id,
                                   from + poll_interval(cluster, is_running, condition, now));
}

}  // namespace console
