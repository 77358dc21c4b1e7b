#include "maintenance/session.hpp"

#include "base/refused.hpp"
#include "discovery/missing_cluster.hpp"

#include <algorithm>
#include <utility>

namespace patroni::maintenance {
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

}  // namespace

Session::Session(StepLoop& loop, const Seeds& seeds, Options options)
    : loop_(loop), given_seeds_(seeds), seeds_(seeds), options_(std::move(options)) {
    reader_.emplace(loop_.runtime(), seeds_, options_.reading);
}

milliseconds Session::request_timeout() const {
    return loop_.options().timeout.value_or(k_status_timeout);
}

void Session::use_member_names() {
    if (std::exchange(options_.reading.client.uses_member_names, true) || has_dcs()) {
        return;
    }
    if (seeds_.kind == Seeds::Kind::api) {
        replace_dead_seed();
    }
    reader_.emplace(loop_.runtime(), seeds_, options_.reading);
}

std::string Session::missing_cluster_hint(const std::string& scope) const {
    if (!has_dcs() || scope.empty()) {
        return {};
    }
    Seeds all = seeds_;
    all.scope.clear();
    try {
        return discovery::missing_cluster_hint(
            scope, Client(std::move(all), options_.reading.client).discover(k_status_timeout));
    } catch (const Failure& failure) {
        const bool is_empty = failure.error().kind == ErrorKind::not_found;
        return is_empty ? discovery::missing_cluster_hint(scope, {}) : std::string();
    }
}

void Session::replace_dead_seed() {
    try {
        const auto report = Client(seeds_, options_.reading.client).status(request_timeout());
        Seeds members;
        members.kind = Seeds::Kind::members;
        for (const auto& cluster : report.clusters) {
            for (const auto& member : cluster.members) {
                if (member.discovered.api && !member.error && member.role != Role::gone) {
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
    return now;
}

Result<ClusterStatus> Session::await(const std::string& cluster, const Missing& missing) {
    const auto begun = steady_clock::now();
    auto next_progress = begun + StepLoop::k_progress_interval;
    std::string last;  // The last status that was read.
    std::optional<Error> read_error;
    milliseconds limit = k_status_timeout;
    while (true) {
        auto now = status(cluster, limit);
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
        } else if (!read_error || now.error().kind != ErrorKind::cancelled) {
            read_error = now.error();
        }
        const milliseconds left = loop_.time_left() - k_min_status_time;
        if (loop_.is_stopped()) {
            return interrupted(last);
        }
        if (loop_.is_cancelled() || left.count() <= 0) {
            return last.empty() ? *std::move(read_error)
                                : refused("the time limit has passed; now: " + last);
        }
        if (is_first_error || steady_clock::now() >= next_progress) {
            next_progress = steady_clock::now() + StepLoop::k_progress_interval;
            const std::string& state = what->empty() ? last : *what;
            loop_.report_state("waiting: " + (now ? state : to_line(now.error())), begun);
        }
        loop_.sleep(std::min(left, reader_->delay(cluster)));
    }
}

Result<ClusterStatus> Session::settle(const std::string& cluster, const Missing& missing) {
    const auto end = steady_clock::now() + k_reconnect_time;
    // Unlike `await`, it does not wait for a cluster to appear: its name is probably wrong.
    auto first = status(cluster);
    if (!first && (first.error().kind == ErrorKind::not_found || loop_.is_stopped())) {
        return first;
    }
    if (first && !missing(*first)) {
        return first;
    }
    return await(cluster, [&](const ClusterStatus& seen) {
        return steady_clock::now() < end ? missing(seen) : std::nullopt;
    });
}

Result<MemberHealth> Session::await_candidate(const std::string& cluster,
                                              const advice::MemberFilter& filter) {
    const auto now = settle(cluster, [&](const ClusterStatus& seen) {
        const auto candidate = advice::choose_candidate(seen, filter);
        const bool is_expected = std::ranges::any_of(seen.members, [&](const auto& member) {
            return member.can_take_over.value_or(false) && (!filter || filter(member));
        });
        return !candidate && is_expected ? std::optional(candidate.error().message) : std::nullopt;
    });
    return now ? advice::choose_candidate(*now, filter) : Result<MemberHealth>(now.error());
}

}  // namespace patroni::maintenance
