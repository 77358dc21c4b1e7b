#include "patctl/source/cluster_access.hpp"

#include "advice/words.hpp"
#include "base/text.hpp"
#include "config/known_members.hpp"
#include "patctl/failure.hpp"
#include "patctl/render/words.hpp"
#include "patctl/source/member_choice.hpp"

#include <algorithm>
#include <utility>

namespace patctl {
namespace {

using patroni::k_status_timeout;
using patroni::Result;

}  // namespace

ClusterAccess::ClusterAccess(const Options& options, Terminal& terminal,
                             std::function<void(const patroni::Progress&)> on_step)
    : options_(options),
      terminal_(terminal),
      reporter_(options, terminal),
      loop_(
          {.timeout = options.has_timeout ? std::optional(options.timeout) : std::nullopt,
           .dry_run = options.dry_run,
           .waits = !options.no_wait,
           .announce = options.announced,
           .anyway = options.anyway,
           .approved_plans = options.approved_plans,
           .stop = stop_.get_token(),
           .on_progress = [this, on_step = std::move(on_step)](const patroni::Progress& progress) {
               if (progress.kind == patroni::Progress::Kind::state) {
                   reporter_.progress(progress.elapsed, progress.message);
               } else if (on_step) {
                   on_step(progress);
               }
           }}) {}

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

Result<std::string> ClusterAccess::open_all() {
    if (auto opened = open(); !opened) {
        return std::move(opened).error();
    }
    if (!is_store(source_.seeds.kind) || source_.seeds.scope.empty()) {
        return std::string();
    }
    std::string named = std::exchange(source_.seeds.scope, "");
    source_.client.known = load_known_members(source_.seeds, terminal_.environment);
    return named;
}

Result<std::string> ClusterAccess::only_cluster() {
    auto found = discover("");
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
    std::string scope =
        source_.pod ? source_.seeds.scope : options_.scope.value_or(source_.seeds.scope);
    if (scope.empty() && is_store(source_.seeds.kind)) {
        auto only = must_be_named ? misuse("the cluster name (SCOPE) is missing") : only_cluster();
        if (!only) {
            return only;
        }
        scope = *std::move(only);
    }
    return options_.group ? scope + "/" + std::to_string(*options_.group) : scope;
}

Result<patroni::Discovery> ClusterAccess::discover(const std::string& scope) {
    patroni::Seeds seeds = source_.seeds;
    seeds.scope = scope;
    auto options = source_.client;
    if (auto known = load_known_members(seeds, terminal_.environment); !known.members.empty()) {
        options.known = std::move(known);
    }
    patroni::Client client(loop_.runtime(), std::move(seeds), std::move(options));
    return loop_.run<patroni::Discovery>(
        [&](auto done) { return client.start_discover(k_status_timeout, std::move(done)); });
}

patroni::maintenance::Session& ClusterAccess::session() {
    if (!session_) {
        patroni::ClusterReader::Options reading{
            .client = source_.client,
            .load_known =
                [this](const patroni::Seeds& seeds) {
                    return load_known_members(seeds, terminal_.environment);
                },
            .on_report = std::bind_front(&ClusterAccess::on_report, this)};
        session_.emplace(
            loop_, source_.seeds,
            patroni::maintenance::Session::Options{
                std::move(reading), member_options_, {.environment = terminal_.environment}});
    }
    return *session_;
}

void ClusterAccess::on_report(const patroni::Seeds& seeds, const patroni::StatusReport& report) {
    // The cache of a registrator has the names of containers.
    if (!session_->options().reading.client.uses_member_names ||
        seeds.kind != patroni::Seeds::Kind::registrator) {
        save_known_members(seeds, report, terminal_.environment);
    }
    if (report.is_remembered) {
        const patroni::Problem& problem = report.problems.front();
        warn_of_unresponsive_source(problem.where + ": " + problem.message);
    }
}

void ClusterAccess::catch_signals() {
    if (!signals_) {
        signals_.emplace([this] { stop_.request_stop(); }, k_grace_of_change);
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
