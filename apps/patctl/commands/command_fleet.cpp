#include "patctl/commands/commands.hpp"
#include "patctl/exit_code.hpp"
#include "patctl/failure.hpp"
#include "patctl/render/command_output.hpp"
#include "patctl/render/words.hpp"
#include "patctl/reporter.hpp"
#include "patctl/source/source.hpp"

#include <patroni/store.hpp>
#include <patroni/types/problem_kind.hpp>

#include <algorithm>

namespace patctl {

int run_fleet(const Options& options, Terminal& terminal) {
    auto source = resolve_store(options, terminal, "--all reads");
    if (!source) {
        return report_read_failure(source.error(), options, terminal);
    }
    if (options.repeat && terminal.show_fleet && terminal.out_is_terminal) {
        return terminal.show_fleet(options, terminal);
    }
    const auto format = options.format_for(terminal.out_is_terminal);
    if (options.scope) {
        return report_read_failure(misuse("use either SCOPE or --all"), options, terminal);
    }
    const std::string kind(to_string(source->seeds.kind));
    try {
        patroni::Store store(std::move(source->seeds), {.log = source->client.log});
        const auto fleet = store.fleet(options.timeout);
        terminal.out(render::fleet_text(fleet, kind, format));
        if (!is_document(format)) {
            for (const patroni::Problem& problem : fleet.problems) {
                print_problem(terminal, problem.where, problem.message);
            }
        }
        if (fleet.clusters.empty()) {
            return options.check ? int{check_unknown} : int{exit_nothing};
        }
        const auto is_read_only = [](const patroni::FleetCluster& cluster) {
            return std::ranges::count(cluster.reasons, patroni::problem_kind::read_only) > 0;
        };
        if (options.check && std::ranges::any_of(fleet.clusters, is_read_only)) {
            return check_no_leader;
        }
        // The worst cluster is first.
        const auto worst = patroni::advice::check_result(fleet.clusters.front().verdict);
        return options.check ? check_code(worst) : int{exit_done};
    } catch (const patroni::Failure& failure) {
        return report_read_failure(failure.error(), options, terminal, source->advice());
    }
}

}  // namespace patctl
