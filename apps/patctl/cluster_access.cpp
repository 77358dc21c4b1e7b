#include "patctl/cluster_access.hpp"

#include "advice/candidate_choice.hpp"
#include "base/text.hpp"
#include "config/known_members.hpp"
#include "patctl/failure.hpp"
#include "patctl/member_choice.hpp"
#include "patctl/render/status_output.hpp"
#include "patctl/render/words.hpp"
#include "patctl/status_client.hpp"

#include <algorithm>
#include <thread>
#include <utility>

namespace patctl {
namespace {

using patroni::ClusterStatus;
using patroni::Error;
using patroni::ErrorKind;
using patroni::Result;
using std::chrono::milliseconds;
using std::chrono::steady_clock;

constexpr milliseconds k_interval{1000};
constexpr milliseconds k_max_status_timeout{20'000};
/// How long replicas may take to stream from a new leader.
constexpr milliseconds k_reconnect_time{15'000};
/// With less time, slow members would seem to be down.
constexpr milliseconds k_min_status_time{500};

/// If the member of a URL is down, members found earlier become the source.
void replace_dead_seed(ResolvedSource& source, milliseconds timeout) {
    try {
        const auto report = patroni::Client(source.seeds, source.client).status(timeout);
        patroni::Seeds members;
        members.kind = patroni::Seeds::Kind::members;
        for (const auto& cluster : report.clusters) {
            for (const auto& member : cluster.members) {
                if (member.discovered.api && !member.error && member.role != patroni::Role::gone) {
                    members.endpoints.push_back(*member.discovered.api);
                }
            }
        }
        if (report.is_remembered && !members.endpoints.empty()) {
            source.seeds = std::move(members);
        }
    } catch (const patroni::Failure&) {
        return;  // The change itself reports the error.
    }
}

/// Returns the cluster of that name. If two have it, it is the one whose leader has the lock.
Result<ClusterStatus> select_cluster(std::vector<ClusterStatus> clusters, const std::string& name) {
    std::erase_if(clusters, [&](const ClusterStatus& one) {
        return !name.empty() && one.scope != name && !one.scope.starts_with(name + "/");
    });
    const auto has_no_lock = [](const ClusterStatus& one) { return !one.lock_holder; };
    const bool have_one_name = std::ranges::all_of(
        clusters, [&](const ClusterStatus& one) { return one.scope == clusters.front().scope; });
    if (have_one_name && std::ranges::count_if(clusters, has_no_lock) + 1 == std::ssize(clusters)) {
        std::erase_if(clusters, has_no_lock);
    }
    if (clusters.size() > 1) {
        return misuse("several clusters match; name one: " +
                      patroni::joined(clusters, ", ", [](const ClusterStatus& one) {
                          return render::safe(one.scope);
                      }));
    }
    if (clusters.empty()) {
        return Error{.kind = ErrorKind::not_found,
                     .message = "there is no cluster " + render::safe(name)};
    }
    return std::move(clusters.front());
}

/// True if the error remains until an option, the configuration or a certificate is corrected.
bool is_permanent(const Error& error) {
    return error.kind == ErrorKind::config || error.kind == ErrorKind::tls ||
           error.kind == ErrorKind::unauthorized || error.http_status == 401 ||
           error.kind == ErrorKind::unsupported;
}

/// True if the source may only have needed more time.
bool is_late(const Result<ClusterStatus>& status) {
    return status ? std::ranges::count(status->problems, std::string("store_silent"),
                                       &patroni::ClusterProblem::kind) > 0
                  : status.error().kind == ErrorKind::timeout;
}

}  // namespace

Result<void> ClusterAccess::open() {
    auto source = resolve_source(options_, terminal_);
    if (!source) {
        return std::move(source).error();
    }
    auto member_options = patctl::member_options(*source, options_, terminal_);
    if (!member_options) {
        return std::move(member_options).error();
    }
    source_ = *std::move(source);
    // The user may have to log in, which is not part of the time limit.
    if (!source_.seeds.kubernetes.token_command.empty()) {
        try {
            login_.emplace(loop_.runtime(), source_.seeds);
        } catch (const patroni::Failure& failure) {
            return failure.error();
        }
    }
    member_options_ = *std::move(member_options);
    loop_.restart_limit();
    return {};
}

/// Like `patctl status`, uses the API server of Kubernetes if only that reaches the pods.
void ClusterAccess::choose_route(const std::string& scope) {
    const bool is_in_pod = terminal_.environment.set("KUBERNETES_SERVICE_HOST").has_value();
    if (source_.seeds.kind != patroni::Seeds::Kind::kubernetes ||
        source_.seeds.kubernetes.through_api_server || is_in_pod || options_.api_user) {
        return;
    }
    const auto query = [&] {
        client_.reset();
        return loop_.run<patroni::StatusReport>([&](auto done) {
            return client_for(scope).start_status(
                options_.has_timeout ? options_.timeout / 3 : k_status_timeout, std::move(done));
        });
    };
    // The command itself reports an error of the source.
    if (const auto direct = query(); direct && are_pods_unreachable(source_.seeds, *direct)) {
        source_.seeds.kubernetes.through_api_server = true;
        const auto through = query();
        source_.seeds.kubernetes.through_api_server = through && !has_no_response(*through);
    }
    client_.reset();
}

Result<std::string> ClusterAccess::open_all() {
    if (auto opened = open(); !opened) {
        return std::move(opened).error();
    }
    choose_route(source_.seeds.scope);
    if (!is_store(source_.seeds.kind) || source_.seeds.scope.empty()) {
        return std::string();
    }
    std::string named = std::exchange(source_.seeds.scope, "");
    source_.client.known = load_known_members(source_.seeds, terminal_.environment);
    return named;
}

Result<std::string> ClusterAccess::only_cluster() {
    auto found = loop_.run<patroni::Discovery>([&](auto done) {
        return client_for("").start_discover(k_status_timeout, std::move(done));
    });
    if (!found) {
        return std::move(found).error();
    }
    std::vector<std::string> names;
    for (const auto& [name, cluster] : found->clusters) {
        const std::string scope = name.substr(0, name.find('/'));  // Without the group of Citus.
        if (names.empty() || names.back() != scope) {
            names.push_back(scope);
        }
    }
    if (names.size() == 1) {
        return names.front();
    }
    constexpr std::size_t k_max_names = 10;
    const bool is_short = names.size() <= k_max_names;
    return misuse("the cluster name (SCOPE) is missing. " +
                  (is_short ? "Choose one of: " + render::safe(patroni::joined(names))
                            : "To list the clusters:  patctl discover" + source_.described));
}

Result<std::string> ClusterAccess::open_cluster(bool must_be_named) {
    if (auto opened = open(); !opened) {
        return std::move(opened).error();
    }
    std::string scope = options_.scope.value_or(source_.seeds.scope);
    if (scope.empty() && is_store(source_.seeds.kind)) {
        auto only = must_be_named ? misuse("the cluster name (SCOPE) is missing") : only_cluster();
        if (!only) {
            return only;
        }
        scope = *std::move(only);
    }
    choose_route(scope);
    return options_.group ? scope + "/" + std::to_string(*options_.group) : scope;
}

Result<void> ClusterAccess::use_member_names() {
    source_.client.uses_member_names = true;
    if (source_.seeds.kind == patroni::Seeds::Kind::api) {
        replace_dead_seed(source_, options_.timeout);
    }
    forget_overview();
    return {};
}

void ClusterAccess::forget_overview() {
    if (!is_store(source_.seeds.kind)) {
        client_.reset();
    }
}

patroni::Client& ClusterAccess::client_for(const std::string& scope) {
    if (!client_ || scope != client_seeds_.scope) {
        client_seeds_ = source_.seeds;
        client_seeds_.scope = scope;
        auto options = source_.client;
        if (auto known = load_known_members(client_seeds_, terminal_.environment);
            !known.members.empty()) {
            options.known = std::move(known);
        }
        client_.emplace(loop_.runtime(), client_seeds_, std::move(options));
    }
    return *client_;
}

Result<ClusterStatus> ClusterAccess::status(const std::string& cluster, milliseconds limit,
                                            const patroni::Cluster* published) {
    if (loop_.is_cancelled()) {
        limit = std::min(limit, k_min_status_time);
    } else if (options_.has_timeout) {
        // The rest of the time is for an answer that says what was seen.
        const auto left = (loop_.deadline() - steady_clock::now()) * 19 / 20;
        limit = std::clamp(std::chrono::floor<milliseconds>(left), milliseconds(1), limit);
    }
    patroni::Client& client = client_for(cluster.substr(0, cluster.find('/')));
    // The other groups of a Citus cluster would seem to have vanished.
    const bool is_complete =
        published != nullptr && is_store(source_.seeds.kind) && !published->group;
    auto report = loop_.run<patroni::StatusReport>([&](auto done) {
        return is_complete ? client.start_status(*published, limit, std::move(done))
                           : client.start_status(limit, std::move(done));
    });
    if (!report) {
        return std::move(report).error();
    }
    // The cache of a registrator has the names of containers.
    if (!source_.client.uses_member_names ||
        source_.seeds.kind != patroni::Seeds::Kind::registrator) {
        save_known_members(client_seeds_, *report, terminal_.environment);
    }
    if (report->is_remembered) {
        const patroni::Problem& problem = report->problems.front();
        warn_of_unresponsive_source(problem.where + ": " + problem.message);
    }
    auto found = select_cluster(std::move(report->clusters), cluster);
    // A member whose certificate is refused is reachable.
    if (found &&
        std::ranges::count(found->problems, std::string("nobody_answered"),
                           &patroni::ClusterProblem::kind) > 0 &&
        std::ranges::none_of(found->members, [](const patroni::MemberHealth& member) {
            return member.error && member.error->kind == ErrorKind::tls;
        })) {
        suggest_api_server();
    }
    return found;
}

Result<ClusterStatus> ClusterAccess::await(const std::string& cluster, const Missing& missing) {
    const auto begun = steady_clock::now();
    auto next_progress = begun + Reporter::k_progress_interval;
    std::string last;  // The last status that was read.
    std::optional<Error> read_error;
    milliseconds limit = k_status_timeout;
    while (true) {
        auto now = status(cluster, limit);
        const auto what = now ? missing(*now) : std::string();
        if (!what || (!now && is_permanent(now.error()))) {
            return now;
        }
        limit = is_late(now) ? std::min(2 * limit, k_max_status_timeout) : limit;
        const bool is_first_error = !now && !read_error;
        last = now ? to_line(*now) + (what->empty() ? "" : "; " + *what) : last;
        if (!now && (!read_error || now.error().kind != ErrorKind::cancelled)) {
            read_error = now.error();
        }
        const auto left = std::chrono::ceil<milliseconds>(loop_.deadline() - steady_clock::now());
        if (loop_.is_cancelled() || left <= k_min_status_time) {
            const char* why =
                left <= k_min_status_time ? "the time limit has passed" : "interrupted";
            return last.empty() ? *std::move(read_error)
                                : refused(std::string(why) + "; now: " + last);
        }
        if (is_first_error || steady_clock::now() >= next_progress) {
            next_progress = steady_clock::now() + Reporter::k_progress_interval;
            reporter_.progress(
                begun, "waiting: " + (now ? what->empty() ? last : *what : to_line(now.error())));
        }
        // The loop runs, because a watch of the DCS may print events.
        const auto delay = std::max(k_interval, client_->status_delay());
        const auto next = steady_clock::now() + std::min(left - k_min_status_time, delay);
        loop_.runtime().run_for(std::chrono::ceil<milliseconds>(next - steady_clock::now()));
        std::this_thread::sleep_until(next);
    }
}

Result<ClusterStatus> ClusterAccess::settle(const std::string& cluster, const Missing& missing) {
    const auto end = steady_clock::now() + k_reconnect_time;
    return await(cluster, [&](const ClusterStatus& seen) {
        return steady_clock::now() < end ? missing(seen) : std::nullopt;
    });
}

Result<patroni::MemberHealth> ClusterAccess::await_candidate(
    const std::string& cluster, const patroni::advice::MemberFilter& filter) {
    const auto now = settle(cluster, [&](const ClusterStatus& seen) {
        const auto candidate = patroni::advice::choose_candidate(seen, filter);
        const bool is_expected = std::ranges::any_of(seen.members, [&](const auto& member) {
            return member.can_take_over.value_or(false) && (!filter || filter(member));
        });
        return !candidate && is_expected ? std::optional(candidate.error().message) : std::nullopt;
    });
    return now ? patroni::advice::choose_candidate(*now, filter)
               : Result<patroni::MemberHealth>(now.error());
}

std::string ClusterAccess::command_line(std::string_view command,
                                        const std::string& cluster) const {
    std::string line = render::command_text(command, source_.described, cluster);
    if (options_.api_user) {
        line += " --api-user " + patroni::shell_word(*options_.api_user);
    }
    if (options_.api_password_file) {
        line += " --api-password-file " + patroni::shell_word(*options_.api_password_file);
    }
    return line;
}

void ClusterAccess::suggest_api_server() {
    if (source_.seeds.kind == patroni::Seeds::Kind::kubernetes &&
        !source_.seeds.kubernetes.through_api_server &&
        !std::exchange(has_suggested_api_server_, true)) {
        terminal_.err(
            "patctl: no pod responds at its address, which is usually unreachable from outside "
            "Kubernetes: use --through-api-server\n");
    }
}

void ClusterAccess::warn_of_unresponsive_source(const std::string& reason) {
    if (!std::exchange(has_warned_of_source_, true)) {
        print_warning(terminal_, render::safe(reason));
    }
}

}  // namespace patctl
