#include "patctl/source/cluster_access.hpp"

#include "advice/words.hpp"
#include "base/cluster_name.hpp"
#include "base/text.hpp"
#include "client_config/known_members.hpp"
#include "client_config/known_partners.hpp"
#include "entry_points/cluster_reader.hpp"
#include "observe/cluster_choice.hpp"
#include "patctl/failure.hpp"
#include "patctl/render/words.hpp"
#include "patctl/source/member_choice.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace patctl {
namespace {

using patroni::k_status_timeout;
using patroni::Result;
using std::chrono::milliseconds;

}  // namespace

ClusterAccess::ClusterAccess(const Options& options, Terminal& terminal)
    : options_(options), terminal_(terminal), reporter_(options, terminal) {}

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
            login_.emplace(source_.seeds);
        } catch (const patroni::Failure& failure) {
            return failure.error();
        }
    }
    member_options_ = *std::move(member_options);
    restart_limit();
    return {};
}

Result<void> ClusterAccess::open_all() {
    if (auto opened = open(); !opened) {
        return opened;
    }
    if (is_store(source_.seeds.kind) && !source_.seeds.scope.empty()) {
        patroni::Seeds all = source_.seeds;
        all.scope.clear();
        source_.client.known = load_known_members(all, terminal_.environment);
    }
    return {};
}

Result<std::string> ClusterAccess::only_cluster() {
    auto found = discover("");
    if (!found) {
        return std::move(found).error();
    }
    return found->clusters.empty() ? misuse("the cluster name (SCOPE) is missing")
                                   : patroni::observe::only_scope(found->clusters);
}

Result<std::string> ClusterAccess::open_cluster(bool must_be_named) {
    if (auto opened = open(); !opened) {
        return std::move(opened).error();
    }
    std::string scope =
        source_.pod ? source_.seeds.scope : options_.scope.value_or(source_.seeds.scope);
    const bool has_keys =
        is_store(source_.seeds.kind) || source_.seeds.kind == patroni::Seeds::Kind::registrator;
    if (scope.empty() && must_be_named && has_keys) {
        return misuse("the cluster name (SCOPE) is missing");
    }
    if (scope.empty() && is_store(source_.seeds.kind)) {
        auto only = only_cluster();
        if (!only) {
            return only;
        }
        scope = *std::move(only);
    }
    const auto name = patroni::ClusterName::parse(scope);
    if (name.group && options_.group && name.group != options_.group) {
        return misuse("--group differs from the group in " + render::safe(scope) +
                      ". Give only one");
    }
    return patroni::ClusterName{name.scope, name.group ? name.group : options_.group}.text();
}

patroni::Client ClusterAccess::client_of(const patroni::Seeds& seeds) const {
    auto options = source_.client;
    if (auto known = known_members(seeds, options_, terminal_); !known.empty()) {
        options.known = std::move(known);
    }
    return patroni::Client(seeds, std::move(options));
}

Result<patroni::Discovery> ClusterAccess::discover(const std::string& scope) {
    patroni::Seeds seeds = source_.seeds;
    seeds.scope = scope;
    try {
        return client_of(seeds).discover(
            std::min(k_status_timeout, time_left().value_or(k_status_timeout)));
    } catch (const patroni::Failure& failure) {
        return failure.error();
    }
}

Result<patroni::ClusterStatus> ClusterAccess::status(const std::string& cluster,
                                                     milliseconds limit) {
    patroni::Seeds seeds = source_.seeds;
    seeds.scope = patroni::ClusterName::parse(cluster).scope;
    try {
        patroni::Client client = client_of(seeds);
        auto report = client.status(std::min(limit, time_left().value_or(limit)));
        remember_members(seeds, client.known(), terminal_);
        on_status(report);
        return patroni::observe::select_cluster(report.clusters, cluster);
    } catch (const patroni::Failure& failure) {
        return failure.error();
    }
}

Result<patroni::OperationPlan> ClusterAccess::read_config(const std::string& cluster) {
    return preview(cluster, patroni::ChangeConfig{});
}

Result<patroni::OperationPlan> ClusterAccess::preview(const std::string& cluster,
                                                      patroni::ChangeConfig change) {
    auto report = run_with(std::move(change), {.scope = cluster,
                                               .timeout = time_left(),
                                               .accept = {.failed_checks = options_.anyway},
                                               .dry_run = true,
                                               .stop = stop_token()});
    if (!report) {
        return std::move(report).error();
    }
    return std::move(report->plan);
}

void ClusterAccess::use_cache_of_status() {
    if (source_.seeds.scope.empty()) {
        cached_source_ = source_.seeds;
    }
}

patroni::Maintenance ClusterAccess::maintenance() {
    const auto load_known = [this](const patroni::Seeds& seeds) {
        return known_members(cached_source_.value_or(seeds), options_, terminal_);
    };
    const auto save_known = [this](const patroni::Seeds& seeds, const patroni::Known& known) {
        remember_members(cached_source_.value_or(seeds), known, terminal_);
    };
    const auto check_source = [this](const patroni::Seeds&, const patroni::StatusReport& report) {
        on_status(report);
    };
    const auto remember_partner = [this](const patroni::Partnership& partnership) {
        save_partnerships({partnership}, terminal_.environment);
    };
    return patroni::Maintenance(source_.seeds,
                                {.member = member_options_,
                                 .superuser = source_.superuser(),
                                 .known = source_.client.known,
                                 .load_known = load_known,
                                 .save_known = save_known,
                                 .on_status = check_source,
                                 .known_partners = load_partnerships(terminal_.environment),
                                 .on_partner = remember_partner});
}

patroni::Error ClusterAccess::error_of_task(patroni::Error error) {
    const bool is_expired_wait = error.kind == patroni::ErrorKind::timeout &&
                                 error.delivery == patroni::Delivery::answered &&
                                 error.endpoint.empty();
    if (is_expired_wait) {
        error.kind = patroni::ErrorKind::conflict;
    }
    return error;
}

patroni::RunOptions ClusterAccess::run_options(std::string scope, patroni::AcceptedRisks accept,
                                               OnStep on_step) {
    patroni::RunOptions options{.scope = std::move(scope),
                                .timeout = time_left(),
                                .accept = accept,
                                .dry_run = options_.dry_run,
                                .waits = !options_.no_wait,
                                .announce = options_.announced,
                                .approved_plans = options_.approved_plans,
                                .stop = stop_token()};
    if (!on_step && !reporter_.shows_progress()) {
        return options;  // That saves a watch of the DCS.
    }
    options.on_progress = [this, on_step = std::move(on_step)](const patroni::Progress& progress) {
        if (progress.kind == patroni::Progress::Kind::state) {
            reporter_.progress(progress.elapsed, progress.message);
        } else if (on_step) {
            on_step(progress);
        }
    };
    return options;
}

std::optional<milliseconds> ClusterAccess::time_left() const {
    if (!options_.has_timeout) {
        return std::nullopt;
    }
    const auto used = std::chrono::floor<milliseconds>(std::chrono::steady_clock::now() - begun_);
    return std::max(milliseconds(1), options_.timeout - used);
}

void ClusterAccess::on_status(const patroni::StatusReport& report) {
    if (report.is_remembered) {
        const patroni::Problem& problem = report.problems.front();
        warn_of_unresponsive_source(problem.where + ": " + problem.message);
    }
}

void ClusterAccess::catch_signals() {
    if (!signals_ && !terminal_.stop) {
        signals_.emplace([this] { stop_.request_stop(); }, k_grace_of_change,
                         StopSignals::Hangup::stops);
    }
}

std::string ClusterAccess::command_line(std::string_view command,
                                        const std::string& cluster) const {
    const std::size_t end = std::min(command.find(' '), command.size());
    std::string line =
        patroni::advice::command_text(command.substr(0, end), source_.described, cluster);
    if (options_.api_user) {
        line += " --api-user " + patroni::shell_word(*options_.api_user);
    }
    if (options_.api_password_file) {
        line += " --api-password-file " + patroni::shell_word(*options_.api_password_file);
    }
    return line + std::string(command.substr(end));
}

void ClusterAccess::warn_of_unresponsive_source(const std::string& reason) {
    if (!std::exchange(has_warned_of_source_, true)) {
        print_warning(terminal_, render::safe(reason));
    }
}

}  // namespace patctl
