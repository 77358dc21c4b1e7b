#include "console/watch/watched_store.hpp"

#include "base/certificate_expiry.hpp"
#include "base/logging.hpp"
#include "base/wall_now.hpp"
#include "console/watch/poll_pace.hpp"
#include "dcs/backend.hpp"
#include "entry_points/runtime_impl.hpp"
#include "report/analysis/cluster_problems.hpp"
#include "status/member_poll.hpp"

#include <algorithm>

namespace console {

using patroni::Error;
using patroni::StoreEvent;
using patroni::topology::Observation;
using std::chrono::milliseconds;
using std::chrono::steady_clock;

namespace {

constexpr milliseconds k_poll_tick{100};
/// A user who opens a page gets data that is hardly older.
constexpr std::chrono::seconds k_min_poll_age{2};
/// Clusters that are polled at the same time. Members usually respond within milliseconds.
constexpr std::size_t k_max_polls = 150;
constexpr milliseconds k_spread{2};
constexpr std::chrono::seconds k_watch_retry{10};
/// Shorter outages of a DCS are not reported.
constexpr std::chrono::seconds k_outage_delay{10};
/// A DCS that refuses watches can usually be read, which a new watch does first.
constexpr std::chrono::seconds k_reread_delay{5};
/// So many clusters do not fail together while their keys are renewed.
constexpr std::size_t k_min_unresponsive = 10;
constexpr std::chrono::minutes k_certificate_interval{5};
constexpr std::chrono::seconds k_certificate_timeout{10};
constexpr std::chrono::seconds k_alarm_interval{10};
/// A probe of the watch waits for this request.
constexpr std::chrono::seconds k_alarm_timeout{1};

/// Differs if the pages look different, except for positions and times.
auto visible_state(const WatchedCluster& cluster) {
    std::string text(to_string(cluster.status().verdict));
    text += cluster.leadership().down_since() ? " down" : "";
    for (const TimedProblem& problem : cluster.problems()) {
        text +=
            " " + problem.what.kind + "/" + problem.what.member + (problem.is_open() ? "!" : "");
    }
    for (const auto& member : cluster.status().members) {
        text += " " + member.name + std::string(to_string(member.role)) + member.state;
    }
    return text;
}

constexpr auto is_polled = [](const auto& entry) { return entry.second->checked_at().has_value(); };

/// Polls of one cluster can overlap, so each has its own memory.
struct RunningPoll {
    RunningPoll(patroni::monitoring::Dispatcher& dispatcher, patroni::discovery::Request request)
        : members(dispatcher, std::move(request), memory) {}

    patroni::PollMemory memory{.checks_health = true};
    patroni::MemberPoll members;
};

}  // namespace

WatchedStore::WatchedStore(patroni::Runtime& runtime, std::string name, patroni::Seeds seeds,
                           patroni::ClientOptions client_options, Changed changed, Restore restore,
                           Compare compare)
    : name_(std::move(name)),
      seeds_(std::move(seeds)),
      changed_(std::move(changed)),
      restore_(std::move(restore)),
      compare_(std::move(compare)),
      member_tls_(
          std::make_shared<const patroni::TlsSettings>(std::move(client_options.member_tls))),
      loop_(&runtime, {.log = patroni::log_of(client_options)}),
      sql_(loop_, std::move(client_options.sql), std::bind_front(&WatchedStore::on_evidence, this)),
      poll_timer_(runtime.impl().context),
      retry_timer_(runtime.impl().context),
      outage_timer_(runtime.impl().context),
      certificate_timer_(runtime.impl().context),
      alarm_timer_(runtime.impl().context) {
    if (seeds_.kind == patroni::Seeds::Kind::api) {
        status_source_ = std::make_shared<StatusSource>(seeds_, member_tls_);
        return;
    }
    backend_ = patroni::dcs::make_backend(loop_.http(), seeds_).value();
    if (runtime.impl().awaits_logins) {
        backend_->await_login().value();
    }
}

void WatchedStore::start() {
    if (backend_) {
        watch();
    } else {
        read_status(nullptr);
    }
    poll_due_clusters();
}

void WatchedStore::stop() {
    status_source_.reset();
    poll_timer_.stop();
    retry_timer_.stop();
    outage_timer_.stop();
    certificate_timer_.stop();
    alarm_timer_.stop();
    if (watch_) {
        watch_->cancel();
    }
}

void WatchedStore::poll_soon(const WatchedCluster& cluster) {
    const auto next = next_polls_.find({cluster.scope(), cluster.group()});
    if (next != next_polls_.end() && cluster.checked_at() &&
        patroni::wall_now() - *cluster.checked_at() > k_min_poll_age) {
        next->second = std::min(next->second, steady_clock::now());
    }
}

std::unique_ptr<WatchedCluster> WatchedStore::make_cluster(const Name& name) const {
    auto cluster = std::make_unique<WatchedCluster>(
        name.first, name.second,
        status_source_ ? status_source_->roster() : std::make_shared<patroni::roster::Roster>());
    cluster->leadership().set_sees_requests(backend_ != nullptr);
    if (sql_.is_enabled()) {
        cluster->expect_evidence();
    }
    restore_(*this, *cluster);
    return cluster;
}

void WatchedStore::add_remembered(const Name& name) {
    auto cluster = make_cluster(name);
    if (cluster->is_remembered() && clusters_.try_emplace(name, std::move(cluster)).second) {
        next_polls_[name] = steady_clock::time_point::max();
    }
}

void WatchedStore::forget(const WatchedCluster& cluster, const std::string& member) {
    const Name name{cluster.scope(), cluster.group()};
    clusters_.at(name)->forget(member, patroni::wall_now());
    next_polls_[name] = steady_clock::now();
    changed_(*this, &cluster, nullptr);
}

void WatchedStore::watch() {
    listed_.clear();
    is_listed_ = false;
    watch_alive_ = std::make_shared<const char>();
    if (watch_) {
        watch_->cancel();
    }
    watch_ = std::make_shared<patroni::StoreWatcher>(
        loop_.http().context(), watch_alive_,
        patroni::discovery::ClusterMirror(seeds_.name_space, seeds_.scope, false,
                                          backend_->removal_hold()),
        patroni::close_watch_silence(seeds_.kind),
        [weak = weak_from_this()](const StoreEvent& event) {
            if (const auto self = weak.lock()) {
                self->on_event(event);
            }
        });
    watch_->start(*backend_);
}

void WatchedStore::on_event(const StoreEvent& event) {
    check_for_absence();
    const bool is_snapshot =
        event.kind == StoreEvent::Kind::gap || event.kind == StoreEvent::Kind::current;
    if (is_snapshot && event.revision < counts_.revision) {
        is_store_reset_ = true;  // Revisions restart in an empty store, and in a restored one.
        counts_.revision = event.revision;
    }
    counts_.revision = std::max(counts_.revision, event.revision);
    switch (event.kind) {
        case StoreEvent::Kind::cluster:
            ++counts_.changes;
            return on_cluster(event);
        case StoreEvent::Kind::current:
            read_problems_ = event.problems;
            return on_current();
        case StoreEvent::Kind::connected:
            retry_timer_.stop();
            return is_current_ ? set_error(std::nullopt) : void();
        case StoreEvent::Kind::lost:
            // Until it is listed, it is being read, which must not start again and again.
            if (is_listed_) {
                retry_timer_.start(k_reread_delay, [this] { watch(); });
            }
            return set_error(event.error);
        case StoreEvent::Kind::gap:
            ++counts_.gaps;
            return;
        case StoreEvent::Kind::ended:
            // The DCS has unreadable data, which a user may repair.
            is_current_ = false;
            set_error(event.error);
            return retry_timer_.start(k_watch_retry, [this] { watch(); });
        case StoreEvent::Kind::keys:
            return;
    }
}

void WatchedStore::on_current() {
    if (backend_ && !is_current_ && std::ranges::any_of(seeds_.endpoints, &patroni::Origin::tls)) {
        check_certificate();
    }
    const bool was_current = is_current_;
    is_current_ = is_listed_ = true;
    for (const auto& [name, cluster] : clusters_) {
        if (!listed_.contains(name)) {
            on_keys_lost(name);
        }
    }
    is_store_reset_ = false;
    set_error(std::nullopt);
    if (!was_current && backend_ && backend_->has_alarms()) {
        read_alarm();
    }
}

void WatchedStore::on_cluster(const StoreEvent& event) {
    const Name name{event.scope, event.group};
    if (!event.cluster) {
        listed_.erase(name);
        return on_keys_lost(name);
    }
    const bool is_new = !clusters_.contains(name) || clusters_.at(name)->is_remembered();
    WatchedCluster& cluster = list_cluster(name);
    const bool is_relevant = cluster.on_published(event.cluster, patroni::wall_now());
    const auto now = steady_clock::now();
    if (is_new && !is_current_) {
        next_polls_[name] = now + k_spread * listed_.size();
    } else if (is_relevant) {
        next_polls_[name] = now;  // Also during a poll, which may have been too early.
    }
    report_leader_changes(cluster);
}

WatchedCluster& WatchedStore::list_cluster(const Name& name) {
    listed_.insert(name);
    auto& cluster = clusters_[name];
    if (cluster == nullptr) {
        cluster = make_cluster(name);
    }
    return *cluster;
}

/// Only the members know whether the cluster was removed. A DCS can lose the keys of thousands of
/// clusters, so they are polled by the timer.
void WatchedStore::on_keys_lost(const Name& name) {
    const auto cluster = clusters_.find(name);
    if (cluster == clusters_.end() || cluster->second->has_lost_keys()) {
        return;
    }
    cluster->second->on_keys_lost(patroni::wall_now(), is_store_reset_);
    next_polls_[name] = steady_clock::now();
}

void WatchedStore::remove_cluster(const Name& name) {
    next_polls_.erase(name);
    last_polls_.erase(name);
    unresponsive_.erase(name);
    clusters_.erase(name);
    changed_(*this, nullptr, nullptr);
}

void WatchedStore::report_leader_changes(WatchedCluster& cluster) {
    for (const LeaderChange& change : cluster.leadership().pop_finished_changes()) {
        changed_(*this, &cluster, &change);
    }
}

void WatchedStore::set_error(std::optional<Error> error) {
    const bool had_error = error_.has_value();
    error_ = std::move(error);
    if (!error_) {
        outage_timer_.stop();
        publish_outage();
    } else if (!had_error) {
        const auto previous = std::exchange(outage_since_, patroni::wall_now());
        outage_timer_.start(k_outage_delay, [this] { publish_outage(); });
        // The DCS may have failed together with the hosts of primaries.
        if (outage_since_ - previous >= k_problem_poll_interval) {
            poll_all();
        }
    }
}

void WatchedStore::poll_all() {
    for (auto& [name, time] : next_polls_) {
        time = std::min(time, steady_clock::now());
    }
}

void WatchedStore::check_for_absence() {
    const auto now = patroni::wall_now();
    const auto absence = absences_.check(steady_clock::now(), now);
    if (!absence) {
        return;
    }
    resumed_at_ = steady_clock::now();
    for (const auto& [name, cluster] : clusters_) {
        if (absence->is_clock_set_back) {
            cluster->leadership().on_clock_set_back(now);
        } else {
            cluster->leadership().on_absence(absence->since);
        }
    }
    if (is_current_) {
        poll_all();
    }
}

void WatchedStore::publish_outage() {
    outage_.reset();
    if (error_) {
        outage_ = "The DCS " + name_ + " cannot be read: " + to_line(*error_);
        poll_all();  // Primaries may demote themselves now, which only the members report.
    } else if (is_isolated_) {
        outage_ = "The members of many clusters of " + name_ +
                  " do not respond to this host, but still have their member keys: " +
                  (seeds_.kind == patroni::Seeds::Kind::kubernetes
                       ? "run patctl serve inside Kubernetes, or allow it to get pods/proxy"
                       : "check the network of this host");
    }
    changed_(*this, nullptr, nullptr);
}

/// True if no cluster responds, but one has a leader: outside of Kubernetes, pod addresses are
/// usually unreachable.
bool WatchedStore::are_pods_unreachable() const {
    return seeds_.kind == patroni::Seeds::Kind::kubernetes &&
           !seeds_.kubernetes.through_api_server && unresponsive_.size() == clusters_.size() &&
           std::ranges::any_of(clusters_, [](const auto& cluster) {
               return cluster.second->published().leader.has_value();
           });
}

/// Returns true if the poll must be ignored, because this host cannot reach the members.
bool WatchedStore::detect_isolation(const Poll& poll) {
    // Members without keys are down, not unreachable.
    const WatchedCluster& cluster = *clusters_.at(poll.name);
    const bool is_unresponsive =
        !poll.responses.empty() && !cluster.has_lost_keys() &&
        !cluster.published().members.empty() &&
        std::ranges::none_of(poll.responses, [](const auto& one) {
            return one.answer || one.answer.error().kind == patroni::ErrorKind::tls;
        });
    is_unresponsive ? void(unresponsive_.insert(poll.name)) : void(unresponsive_.erase(poll.name));
    const bool was_isolated = is_isolated_;
    is_isolated_ = (unresponsive_.size() >= k_min_unresponsive &&
                    unresponsive_.size() * 5 >= clusters_.size()) ||
                   are_pods_unreachable();
    if (is_isolated_ != was_isolated && !error_) {
        outage_since_ = patroni::wall_now();
        publish_outage();
    }
    return is_unresponsive && is_isolated_;
}

bool WatchedStore::is_complete() const {
    return is_current_ && std::ranges::all_of(clusters_, is_polled);
}

bool WatchedStore::is_checked() const {
    return (is_current_ || error_) && !quorum_.is_starting() &&
           std::ranges::all_of(clusters_, is_polled);
}

std::vector<TimedProblem> WatchedStore::warnings() const {
    std::vector<TimedProblem> all;
    if (!certificate_warning_.empty()) {
        all.push_back({{patroni::problem_kind::certificate_expires, "DCS", certificate_warning_}});
    }
    if (quorum_.warning()) {
        all.push_back(*quorum_.warning());
    }
    if (alarm_ != patroni::StoreAlarm::none) {
        patroni::ClusterProblem problem = patroni::topology::alarm_problem(alarm_);
        problem.message.insert(0, name_ + ": ");
        all.push_back({std::move(problem)});
    }
    return all;
}

/// One request serves all clusters. A missing response neither begins nor ends an alarm.
void WatchedStore::read_alarm() {
    alarm_timer_.start(k_alarm_interval, [this] { read_alarm(); });
    if (!is_current()) {
        return;
    }
    backend_->start_read_alarm(
        steady_clock::now() + k_alarm_timeout,
        [weak = weak_from_this()](const patroni::Result<patroni::StoreAlarm>& alarm) {
            if (const auto self = weak.lock(); self && alarm) {
                self->set_alarm(*alarm);
            }
        });
}

void WatchedStore::set_alarm(patroni::StoreAlarm alarm) {
    if (std::exchange(alarm_, alarm) != alarm) {
        poll_all();
        changed_(*this, nullptr, nullptr);
    }
}

/// A watch can keep its connection for months, so a small read gets the current certificate.
void WatchedStore::check_certificate() {
    certificate_timer_.start(k_certificate_interval, [this] { check_certificate(); });
    if (clusters_.empty()) {
        return;
    }
    backend_->start_read(
        clusters_.begin()->second->published().path, steady_clock::now() + k_certificate_timeout,
        [weak = weak_from_this()](const patroni::Result<patroni::dcs::Snapshot>& read) {
            const auto self = weak.lock();
            if (self && read && read->certificate) {
                const std::string expiry = expiry_warning(*read->certificate, patroni::wall_now());
                self->certificate_warning_ =
                    expiry.empty() ? ""
                                   : "The certificate of the DCS " + self->name_ + " at " +
                                         read->endpoint + " " + expiry + ". Renew it";
            }
        });
}

void WatchedStore::poll_due_clusters() {
    check_for_absence();
    const auto now = steady_clock::now();
    std::vector<std::pair<steady_clock::time_point, Name>> due;
    for (const auto& [name, time] : next_polls_) {
        if (time <= now) {
            due.emplace_back(time, name);
        }
    }
    // The longest waiting first, so that unresponsive members do not delay others for long.
    std::ranges::sort(due);
    for (const auto& [time, name] : due) {
        if (active_polls_ == k_max_polls || (status_source_ && status_source_->is_reading())) {
            break;
        }
        next_polls_.erase(name);
        if (const auto cluster = clusters_.find(name); cluster != clusters_.end()) {
            if (status_source_ && !cluster->second->has_lost_keys()) {
                read_status(cluster->second.get());
            } else {
                poll_members(name, *cluster->second);
            }
        }
    }
    sql_.update(clusters_);
    poll_timer_.start(k_poll_tick, [this] { poll_due_clusters(); });
}

void WatchedStore::poll_members(const Name& name, const WatchedCluster& cluster) {
    const auto began = steady_clock::now();
    const auto poll = std::make_shared<RunningPoll>(
        loop_.dispatcher(), patroni::discovery::Request{.seeds = seeds_,
                                                        .member_tls = member_tls_,
                                                        .deadline = began + k_poll_timeout,
                                                        .is_repeated = true});
    poll->memory.replicas = last_polls_[name].replicas;
    poll->memory.response_timeout = response_timeout(&cluster, patroni::wall_now());
    patroni::Census census = cluster.census(has_unreadable_keys());
    census.source = source();
    ++active_polls_;
    last_polls_[name].started = began;
    // The requests of `poll` keep it alive.
    poll->members.start(
        poll, std::move(census),
        [weak = weak_from_this(), name, began, &poll = *poll](const std::optional<Error>&) {
            if (const auto self = weak.lock()) {
                --self->active_polls_;
                self->finish_poll({.name = name,
                                   .began = began,
                                   .targets = std::move(poll.members.discovery()),
                                   .responses = std::move(poll.members.observations()),
                                   .replicas = std::move(poll.memory.replicas)});
            }
        });
}

/// `cluster` is nullptr before it is known.
void WatchedStore::read_status(const WatchedCluster* cluster) {
    status_source_->read(loop_.dispatcher(), response_timeout(cluster, patroni::wall_now()),
                         [weak = weak_from_this(), began = steady_clock::now()](
                             patroni::Result<StatusSource::Reading> reading) {
                             if (const auto self = weak.lock(); self && self->status_source_) {
                                 self->on_reading(began, std::move(reading));
                             }
                         });
}

void WatchedStore::on_reading(steady_clock::time_point began,
                              patroni::Result<StatusSource::Reading> reading) {
    check_for_absence();
    if (began < resumed_at_) {
        return read_status(nullptr);
    }
    works_without_dcs_ = reading && reading->works_without_dcs;
    if (!reading) {
        set_error(reading.error());
        return poll_without_status();
    }
    const Name name{reading->status.scope, std::nullopt};
    update_keys(name, *reading);
    if (!clusters_.contains(name)) {
        return poll_without_status();
    }
    next_polls_.erase(name);
    finish_poll({.name = name,
                 .began = began,
                 .targets = std::move(reading->targets),
                 .responses = std::move(reading->responses),
                 .status = std::move(reading->status)});
}

void WatchedStore::update_keys(const Name& name, const StatusSource::Reading& reading) {
    if (!reading.dcs_error) {
        ++counts_.changes;
        list_cluster(name).on_listed(reading.published, patroni::wall_now());
        return on_current();
    }
    if (clusters_.empty() && !name.first.empty()) {
        auto cluster = make_cluster(name);
        cluster->start_without_keys(reading.published);
        clusters_.emplace(name, std::move(cluster));
    }
    set_error(reading.dcs_error);
}

/// A status has no report after an error such as an expired certificate, but the pages must still
/// show the state of each member.
void WatchedStore::poll_without_status() {
    if (clusters_.empty()) {
        retry_timer_.start(k_unwatched_poll_interval, [this] { read_status(nullptr); });
    }
    for (const auto& [name, cluster] : clusters_) {
        next_polls_.erase(name);
        poll_members(name, *cluster);
    }
}

void WatchedStore::count_responses(const Poll& poll) {
    for (std::size_t index = 0; index < poll.responses.size(); ++index) {
        const Observation& response = poll.responses[index];
        if (poll.targets.members[index].api) {
            counts_.response_times.add(std::chrono::duration<double>(response.round_trip).count());
            ++counts_.responses[response.answer
                                    ? "ok"
                                    : std::string(to_string(response.answer.error().kind))];
        }
    }
}

void WatchedStore::on_evidence(const Name& name, const patroni::sql::Evidence& evidence) {
    const auto cluster = clusters_.find(name);
    if (cluster != clusters_.end() && cluster->second->on_evidence(evidence)) {
        next_polls_[name] = steady_clock::now();
    }
}

void WatchedStore::apply(Poll& poll, WatchedCluster& cluster, patroni::WallTime now) {
    const std::string before = visible_state(cluster);
    const auto compare = [&](patroni::ClusterStatus& status) { compare_(*this, cluster, status); };
    if (poll.status) {
        cluster.on_status(*std::move(poll.status), now, has_unreadable_keys(), compare);
    } else {
        poll.targets.alarm = alarm_;
        cluster.on_poll(std::move(poll.targets), poll.responses, now, has_unreadable_keys(),
                        compare);
    }
    if (visible_state(cluster) != before) {
        changed_(*this, &cluster, nullptr);
    }
}

void WatchedStore::finish_poll(Poll poll) {
    count_responses(poll);
    const auto found = clusters_.find(poll.name);
    if (found == clusters_.end() || poll.began < last_polls_[poll.name].ended) {
        return;
    }
    check_for_absence();
    if (poll.began < resumed_at_) {
        next_polls_[poll.name] = steady_clock::now();
        return;
    }
    last_polls_[poll.name].ended = poll.began;
    last_polls_[poll.name].replicas = std::move(poll.replicas);
    WatchedCluster& cluster = *found->second;
    const auto now = patroni::wall_now();
    cluster.leadership().expire_change(cluster.status(), now);
    const bool is_running =
        !cluster.has_lost_keys() || cluster.is_running(poll.targets, poll.responses, now);
    if (!is_isolated_ && cluster.is_removed(now)) {
        return remove_cluster(poll.name);
    }
    if (!detect_isolation(poll) && is_running) {
        apply(poll, cluster, now);
    }
    report_leader_changes(cluster);
    if (poll.began < last_polls_[poll.name].started) {
        return;  // Only the latest poll has a successor. Otherwise each overlap would add load.
    }
    const StoreCondition store{.has_error = error_ || works_without_dcs_,
                               .clusters = clusters_.size(),
                               .is_watched = backend_ != nullptr};
    // While writes are down, a member that does not respond must not reduce the precision.
    const auto from = cluster.leadership().down_since() ? poll.began : steady_clock::now();
    // An event of the DCS may have set an earlier time.
    next_polls_.try_emplace(poll.name, from + poll_interval(cluster, is_running, store, now));
}

}  // namespace console
