#include "patctl/commands/commands.hpp"
#include "patctl/exit_code.hpp"
#include "patctl/failure.hpp"
#include "patctl/render/command_output.hpp"
#include "patctl/render/words.hpp"
#include "patctl/reporter.hpp"
#include "patctl/source/source.hpp"

#include <algorithm>
#include <map>

namespace patctl {
namespace {

/// True if the list has all members that this user may see, despite the problem.
bool is_remark(const patroni::Problem& problem) {
    return problem.kind == "seed_without_cluster" || problem.kind == "stale_entry" ||
           problem.kind == "partial_view";
}

int exit_code(const patroni::Discovery& discovery) {
    if (discovery.members.empty()) {
        return exit_nothing;
    }
    return std::all_of(discovery.problems.begin(), discovery.problems.end(), is_remark)
               ? exit_done
               : exit_partly;
}

/// Only the containers themselves know their cluster. Sets the scope of each.
void keep_placed_containers(patroni::Discovery& discovery, const patroni::StatusReport& report) {
    std::map<std::optional<patroni::Origin>, std::string> scopes;
    for (const patroni::ClusterStatus& cluster : report.clusters) {
        for (const patroni::MemberHealth& member : cluster.members) {
            scopes.emplace(member.discovered.api, cluster.scope);
        }
    }
    std::erase_if(discovery.members,
                  [&](const auto& member) { return !scopes.contains(member.api); });
    for (patroni::DiscoveredMember& member : discovery.members) {
        if (const std::string& scope = scopes.at(member.api); !scope.empty()) {
            member.scope = scope;
        }
    }
    discovery.problems = report.problems;
    std::erase_if(discovery.problems, [](const patroni::Problem& problem) {
        return problem.kind == patroni::problem_kind::two_system_identifiers;
    });
}

/// The report is empty if there is no such cluster.
patroni::StatusReport status_of_scope(patroni::Client& client, const Options& options) {
    try {
        return client.status(options.timeout);
    } catch (const patroni::Failure& failure) {
        if (failure.error().kind != patroni::ErrorKind::not_found) {
            throw;
        }
        return {};
    }
}

}  // namespace

int run_discover(const Options& options, Terminal& terminal) {
    auto source = resolve_source(options, terminal);
    if (!source) {
        return report_failure(source.error(), terminal);
    }
    const auto format = options.format_for(terminal.out_is_terminal);
    const std::string kind(to_string(source->seeds.kind));
    try {
        patroni::Client client(source->seeds, std::move(source->client));
        auto discovery = client.discover(options.timeout);
        if (source->seeds.kind == patroni::Seeds::Kind::registrator &&
            (options.scope || !source->seeds.registrator_options.system_identifier.empty())) {
            keep_placed_containers(discovery, status_of_scope(client, options));
        }
        // A source that is no DCS can list several clusters.
        std::erase_if(discovery.members, [&](const patroni::DiscoveredMember& member) {
            return !is_wanted(member.scope.value_or(""), options);
        });
        terminal.out(render::discovery_text(discovery, format));
        if (format == Format::tsv) {
            for (const auto& problem : discovery.problems) {
                print_problem(terminal, problem.where, problem.message);
            }
        }
        return exit_code(discovery);
    } catch (const patroni::Failure& failure) {
        if (is_document(format)) {
            patroni::Discovery nothing;
            nothing.source = kind;
            nothing.problems.push_back(problem_of(failure.error()));
            terminal.out(render::discovery_text(nothing, format));
        }
        return report_read_failure(failure.error(), options, terminal, source->advice());
    }
}

}  // namespace patctl
