#include "patctl/commands/commands.hpp"
#include "patctl/exit_code.hpp"
#include "patctl/failure.hpp"
#include "patctl/source/cluster_access.hpp"

namespace patctl {
namespace {

using patroni::WaitFor;

WaitFor wait_task(const Options& options) {
    constexpr std::string_view k_member = "member=";
    const std::string& awaited = options.awaited;  // The parser has checked it.
    WaitFor task{.members = options.min_members.value_or(0),
                 .accepts_published = options.accepts_published};
    if (awaited == "ok") {
        task.state = WaitFor::State::healthy;
    } else if (awaited == "config-applied") {
        task.state = WaitFor::State::config_applied;
    } else if (awaited.starts_with(k_member)) {
        const std::size_t colon = awaited.rfind(':');
        task.state = WaitFor::State::member_state;
        task.member = awaited.substr(k_member.size(), colon - k_member.size());
        task.member_state = awaited.substr(colon + 1);
    }
    return task;
}

}  // namespace

int run_wait(const Options& options, Terminal& terminal) {
    if (options.format && is_document(*options.format)) {
        return report_failure(misuse("this command prints one line: it has no JSON or YAML output"),
                              terminal);
    }
    ClusterAccess access(options, terminal);
    const auto name = access.open_cluster();
    if (!name) {
        return report_failure(name.error(), terminal);
    }
    access.use_cache_of_status();
    const auto cluster = access.run(wait_task(options), *name);
    if (!cluster) {
        return report_failure(cluster.error(), terminal, access.source().advice());
    }
    terminal.out(to_line(*cluster) + "\n");
    return exit_done;
}

}  // namespace patctl
