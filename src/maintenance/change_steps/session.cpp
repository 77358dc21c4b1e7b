#include "change_steps/session.hpp"

#include "base/logging.hpp"
#include "change_rules/planned_candidate.hpp"
#include "cluster_settings/member_tags.hpp"
#include "discovery/missing_cluster.hpp"
#include "observe/published_addresses.hpp"
#include "report/commit_path.hpp"
#include "rest/member_trust.hpp"
#include "roster/merge.hpp"

#include <algorithm>
#include <functional>
#include <utility>

namespace patroni::change_steps {
namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

constexpr milliseconds k_max_status_timeout{20'000};
/// With less time, slow members would seem to be down.
constexpr milliseconds k_min_status_time{500};

/// True if the error remains until an option, the configuration or a certificate is corrected.
bool is_permanent(const Error& error) {
    return error.kind == ErrorKind::config || error.kind == ErrorKind::tls ||
           error.kind == ErrorKind::unauthorized || error.http_status == 401 ||
           error.kind == ErrorKind::unsupported;
}

/// True if the source may only have needed more time.
bool is_late(const Result<ClusterStatus>& status) {
    return status ? status->has_problem(problem_kind::store_silent)
                  : status.error().kind == ErrorKind::timeout;
}

/// `last` describes the last status; empty: none was read.
Error interrupted(const std::string& last) {
    return Error{.kind = ErrorKind::cancelled,
                 .message = last.empty() ? "interrupted" : "interrupted; now: " + last};
}

/// The Error of an expired wait that has never read a status. A source that cannot be read keeps
/// its own.
Error without_status(Error error) {
    if (error.kind == ErrorKind::not_found) {
        error.kind = ErrorKind::timeout;
        error.message.insert(0, "the cluster has not appeared in time: ");
        error.delivery = Delivery::not_sent;
    }
    return error;
}

ClusterReader::Options reading_of(const MaintenanceOptions& options, bool accepts_published,
                                  PartnerOptions partners) {
    return {.client = {.member_tls = options.member.tls,
                       .known = options.known,
                       .log = options.member.log,
                       .accepts_published = accepts_published,
                       .partners = std::move(partners)},
            .load_known = options.load_known,
            .on_report = options.on_status,
            .save_known = options.save_known};
}

/// Makes the statuses of a task use and update `containers`.
void share_containers(const std::shared_ptr<TaskContainers>& containers, const Seeds& source,
                      ClusterReader::Options& reading) {
    if (reading.save_known) {
        containers->save = std::bind_front(reading.save_known, source);
    }
    reading.load_known = [containers, load = std::move(reading.load_known)](const Seeds& seeds) {
        if (!load) {
            return containers->known;
        }
        return to_known(
            roster::merge(to_roster_state(containers->known), to_roster_state(load(seeds))));
    };
    reading.save_known = [containers, save = std::move(reading.save_known)](const Seeds& seeds,
                                                                            const Known& known) {
        // `known` lacks the missing containers of the task's other clusters.
        *containers = {.known = to_known(roster::merge(to_roster_state(known),
                                                       to_roster_state(containers->known)))};
        if (save) {
            save(seeds, known);
        }
    };
}

bool has_eligible(const ClusterStatus& cluster, const advice::MemberFilter& filter) {
    return std::ranges::any_of(cluster.members, [&](const MemberHealth& member) {
        return member.can_take_over == true && (!filter || filter(member));
    });
}

/// True if there is no candidate only because Patroni has not chosen its synchronous standby yet,
/// as after the restart of that standby.
bool awaits_synchronous(const ClusterStatus& cluster, const advice::MemberFilter& filter) {
    const bool is_synchronous = cluster.sync || report::commit_path(cluster).is_synchronous_mode();
    if (!is_synchronous || !cluster.primary || cluster.heir() != nullptr) {
        return false;
    }
    return std::ranges::any_of(cluster.members, [&](const MemberHealth& member) {
        return member.healthy && member.role == Role::replica &&
               cluster_settings::allows_promotion(member.tags) &&
               cluster_settings::allows_synchronous(member.tags) && (!filter || filter(member));
    });
}

}  // namespace

Error expired_wait(const std::string& last) {
    return Error{.kind = ErrorKind::timeout,
                 .message = "the time limit has passed; now: " + last,
                 .delivery = Delivery::answered};
}

Session::Session(const Seeds& seeds, Options options)
    : loop_(std::move(options.run), std::move(options.runtime)),
      given_seeds_(seeds),
      seeds_(seeds),
      options_(std::move(options.maintenance)),
      containers_(std::make_shared<TaskContainers>(options_.known)),
      reading_(reading_of(options_, options.accepts_published, std::move(options.partners))) {
    if (const auto timeout = loop_.options().timeout) {
        limits_.store_timeout = std::min(*timeout, limits_.store_timeout);
        limits_.member_timeout = *timeout;
    }
    if (seeds_.kind == Seeds::Kind::registrator) {
        share_containers(containers_, seeds_, reading_);
    }
    reader_.emplace(loop_.runtime(), seeds_, reading_);
}

Requests& Session::requests() {
    if (!requests_) {
        use_member_names();
        requests_.emplace(loop_, seeds_, options_.member, limits_, containers_);
    }
    return *requests_;
}

ServerLogin Session::login(const std::string& cluster) const {
    if (!options_.checks_server_files) {
        return {};
    }
    return postgres::choose_login(
        {.user = options_.postgres_user, .password = options_.postgres_password},
        client_config::Environment::of_process(), options_.superuser, cluster);
}

milliseconds Session::request_timeout() const {
    return loop_.options().timeout.value_or(k_status_timeout);
}

void Session::use_member_names() {
    if (std::exchange(reading_.client.uses_member_names, true) || has_dcs()) {
        return;
    }
    if (seeds_.kind == Seeds::Kind::api && !options_.known.empty()) {
        replace_dead_seed();
    }
    reader_.emplace(loop_.runtime(), seeds_, reading_);
}

Result<void> Session::check_trust(const OperationPlan& plan) const {
    for (const PlannedRequest& request : plan.requests) {
        if (auto trusted = rest::check_trust(given_seeds_, options_.member.user, request.api);
            !trusted) {
            return trusted;
        }
    }
    return {};
}

std::string Session::missing_cluster_hint(const std::string& scope) const {
    if (!has_dcs() || scope.empty()) {
        return {};
    }
    Seeds all = seeds_;
    all.scope.clear();
    try {
        return discovery::missing_cluster_hint(
            scope, Client(std::move(all), reading_.client).discover(k_status_timeout));
    } catch (const Failure& failure) {
        const bool is_empty = failure.error().kind == ErrorKind::not_found;
        return is_empty ? discovery::missing_cluster_hint(scope, {}) : std::string();
    }
}

void Session::replace_dead_seed() {
    try {
        const auto report = Client(seeds_, reading_.client).status(request_timeout());
        Seeds members;
        members.kind = Seeds::Kind::members;
        members.addresses = seeds_.addresses;
        for (const auto& cluster : report.clusters) {
            for (const auto& member : cluster.members) {
                if (member.discovered.api && !member.error && member.role != Role::gone &&
                    !is_through_seed(member.discovered.api)) {
                    members.endpoints.push_back(*member.discovered.api);
                }
            }
        }
        if (report.is_remembered && !members.endpoints.empty()) {
            seeds_ = std::move(members);
        }
    } catch (const Failure&) {
        return;  // The change itself reports the error.
    }
}

milliseconds Session::status_limit(milliseconds limit) const {
    if (loop_.is_cancelled()) {
        return std::min(limit, k_min_status_time);
    }
    // The rest of the time is for an answer that says what was seen.
    return loop_.options().timeout ? std::clamp(loop_.time_left() * 19 / 20, milliseconds(1), limit)
                                   : limit;
}

Result<ClusterStatus> Session::status(const std::string& cluster, milliseconds limit,
                                      const Cluster* published) {
    if (loop_.has_timed_out()) {
        return Error{.kind = ErrorKind::timeout,
                     .message = "the time limit passed before the state of the cluster was known"};
    }
    const auto read = [&](auto done) {
        return reader_->status(cluster, status_limit(limit), published, std::move(done));
    };
    if (loop_.is_stopped()) {
        return loop_.run_despite_stop<ClusterStatus>(read);
    }
    auto now = loop_.run<ClusterStatus>(read);
    if (loop_.is_stopped()) {
        return interrupted("");  // Members that had no time to respond would seem to be down.
    }
    if (now) {
        address_advice_ = observe::address_advice(*now);
    }
    return now;
}

Result<ClusterStatus> Session::await(const std::string& cluster, const Missing& missing) {
    return await(cluster, missing, status(cluster));
}

/// `now` is the first status.
Result<ClusterStatus> Session::await(const std::string& cluster, const Missing& missing,
                                     Result<ClusterStatus> now) {
    const auto begun = steady_clock::now();
    auto next_progress = begun + StepLoop::k_progress_interval;
    std::string last;  // The last status that was read.
    std::optional<Error> read_error;
    milliseconds limit = k_status_timeout;
    while (true) {
        const auto what = now ? missing(*now) : std::string();
        if (!what || (!now && is_permanent(now.error()))) {
            return now;
        }
        if (is_late(now)) {
            limit = std::min(2 * limit, k_max_status_timeout);
        }
        const bool is_first_error = !now && !read_error;
        if (now) {
            last = to_line(*now) + (what->empty() ? "" : "; " + *what);
        } else if (!last.empty() && now.error().kind == ErrorKind::not_found) {
            read_error = now.error();
            last = to_line(*read_error);  // The cluster was deleted in the meantime.
        } else if (!read_error || now.error().kind != ErrorKind::cancelled) {
            read_error = now.error();
        }
        const milliseconds left = loop_.time_left() - k_min_status_time;
        if (loop_.is_stopped()) {
            return interrupted(last);
        }
        if (loop_.is_cancelled() || left.count() <= 0) {
            return last.empty() ? without_status(*std::move(read_error)) : expired_wait(last);
        }
        if (is_first_error || steady_clock::now() >= next_progress) {
            next_progress = steady_clock::now() + StepLoop::k_progress_interval;
            const std::string& state = what->empty() ? last : *what;
            loop_.report_state("waiting: " + (now ? state : to_line(now.error())), begun);
        }
        loop_.sleep(std::min(left, reader_->delay(cluster)));
        reader_->reload_known(cluster);
        now = status(cluster, limit);
    }
}

Result<ClusterStatus> Session::settle(const std::string& cluster, const Missing& missing,
                                      milliseconds limit) {
    const auto end = steady_clock::now() + limit;
    // Unlike `await`, it does not wait for a cluster to appear: its name is probably wrong.
    auto first = status(cluster);
    if (!first && (first.error().kind == ErrorKind::not_found || loop_.is_stopped())) {
        return first;
    }
    const auto missing_for_now = [&](const ClusterStatus& seen) {
        return steady_clock::now() < end ? missing(seen) : std::nullopt;
    };
    return await(cluster, missing_for_now, std::move(first));
}

Result<MemberHealth> Session::await_candidate(const std::string& cluster,
                                              const advice::MemberFilter& filter) {
    const auto missing = [&](const ClusterStatus& seen) -> std::optional<std::string> {
        const auto candidate = advice::choose_candidate(seen, filter);
        if (candidate || !(has_eligible(seen, filter) || awaits_synchronous(seen, filter))) {
            return std::nullopt;
        }
        return candidate.error().message;
    };
    auto now = settle(cluster, missing);
    if (now && awaits_synchronous(*now, filter)) {
        now = settle(cluster, missing, now->ttl);  // It takes up to two HA loops.
    }
    return now ? change_rules::planned_candidate(*now, filter) : Result<MemberHealth>(now.error());
}

}  // namespace patroni::change_steps
