#include "patctl/commands/commands.hpp"
#include "patctl/exit_code.hpp"
#include "patctl/failure.hpp"
#include "patctl/render/command_output.hpp"
#include "patctl/source/cluster_access.hpp"

namespace patctl {

int run_explain(const Options& options, Terminal& terminal) {
    ClusterAccess access(options, terminal);
    const auto name = access.open_cluster();
    if (!name) {
        return report_failure(name.error(), terminal);
    }
    const auto cluster = access.status(*name, options.timeout);
    if (!cluster) {
        return report_failure(cluster.error(), terminal, access.source().advice());
    }
    terminal.out(
        render::explanation(*cluster, access.source().described, access.reporter().format()));
    return exit_done;
}

}  // namespace patctl
