// Each command here makes an Action from its options.
#include "patctl/change/change_run.hpp"
#include "patctl/change/config_edit.hpp"
#include "patctl/commands/commands.hpp"
#include "patctl/failure.hpp"

#include <utility>

namespace patctl {

int run_switchover(const Options& options, Terminal& terminal) {
    if (options.announced && options.switchover.at) {
        return report_failure(misuse("use either --scheduled or --announce"), terminal);
    }
    return run_change("switchover", options.switchover, options, terminal);
}

int run_failover(const Options& options, Terminal& terminal) {
    patroni::Failover action = options.failover;
    action.requires_catch_up = !options.anyway;
    return run_change("failover", action, options, terminal);
}

int run_reinit(const Options& options, Terminal& terminal) {
    patroni::ReinitializeMembers action{.which = selected_members(options), .how = options.reinit};
    action.how.force = options.anyway;
    return run_change("reinit", action, options, terminal);
}

int run_reload(const Options& options, Terminal& terminal) {
    return run_change("reload", patroni::ReloadMembers{.which = selected_members(options)}, options,
                      terminal);
}

int run_pause(const Options& options, Terminal& terminal) {
    return run_change("pause", patroni::SetPause{.on = true}, options, terminal);
}

int run_resume(const Options& options, Terminal& terminal) {
    return run_change("resume", patroni::SetPause{.on = false}, options, terminal);
}

int run_edit_config(const Options& options, Terminal& terminal) {
    if (!options.explained.empty()) {
        return options.settings.empty() && !options.apply_file && !options.replace_file
                   ? run_explain_settings(options, terminal)
                   : report_failure(misuse("--explain changes nothing: use it without new values"),
                                    terminal);
    }
    return run_change("edit-config", patroni::ChangeConfig{}, options, terminal,
                      [&](const patroni::Cluster& seen, const patroni::postgres::ServerLogin& login,
                          const Preview& preview) -> patroni::Result<patroni::Action> {
                          auto change = edit_config(seen, login, preview, options, terminal);
                          if (!change) {
                              return std::move(change).error();
                          }
                          return patroni::Action(*std::move(change));
                      });
}

int run_flush(const Options& options, Terminal& terminal) {
    if (options.words[0] == "switchover") {
        if (!options.members_named.empty() || options.role) {
            return report_failure(
                misuse("flush switchover is for the whole cluster: omit the member and the role"),
                terminal);
        }
        return run_change("flush", patroni::CancelScheduledSwitchover{}, options, terminal);
    }
    return run_change("flush", patroni::CancelRestarts{.which = selected_members(options)}, options,
                      terminal);
}

int run_remove(const Options& options, Terminal& terminal) {
    return run_change("remove", patroni::RemoveCluster{.waits_for_expiry = false}, options,
                      terminal);
}

int run_demote_cluster(const Options& options, Terminal& terminal) {
    const patroni::DemoteCluster action{.source = options.standby_source};
    return run_change("demote-cluster", action, options, terminal);
}

int run_promote_cluster(const Options& options, Terminal& terminal) {
    return run_change("promote-cluster", patroni::PromoteCluster{}, options, terminal);
}

}  // namespace patctl
