#pragma once

#include "patctl/options/options.hpp"
#include "patctl/terminal.hpp"

#include <span>
#include <string_view>

namespace patctl {

/// To add a command, write command_NAME.cpp and a row in commands.cpp. Its group and its exit codes
/// are in options/help_texts.cpp.
struct CommandRow {
    std::string_view name;
    std::string_view arguments;
    std::string_view summary;
    std::string_view description;
    /// One command line per line. tests/help_examples.cpp runs them.
    std::string_view examples;
    /// Returns the exit code.
    int (*run)(const Options& options, Terminal& terminal);
};

std::span<const CommandRow> command_rows();

int run_api(const Options& options, Terminal& terminal);
int run_discover(const Options& options, Terminal& terminal);
int run_dcs_dump(const Options& options, Terminal& terminal);
int run_watch(const Options& options, Terminal& terminal);
/// `status --all`.
int run_fleet(const Options& options, Terminal& terminal);
int run_health(const Options& options, Terminal& terminal);
int run_status(const Options& options, Terminal& terminal);
int run_explain(const Options& options, Terminal& terminal);
int run_wait(const Options& options, Terminal& terminal);
int run_dsn(const Options& options, Terminal& terminal);
int run_psql(const Options& options, Terminal& terminal);
int run_logs(const Options& options, Terminal& terminal);
int run_doctor(const Options& options, Terminal& terminal);
int run_postmortem(const Options& options, Terminal& terminal);
int run_switchover(const Options& options, Terminal& terminal);
int run_failover(const Options& options, Terminal& terminal);
int run_drain(const Options& options, Terminal& terminal);
int run_restart(const Options& options, Terminal& terminal);
int run_reinit(const Options& options, Terminal& terminal);
int run_reload(const Options& options, Terminal& terminal);
int run_pause(const Options& options, Terminal& terminal);
int run_resume(const Options& options, Terminal& terminal);
int run_edit_config(const Options& options, Terminal& terminal);
/// `edit-config --explain`.
int run_explain_settings(const Options& options, Terminal& terminal);
int run_flush(const Options& options, Terminal& terminal);
int run_silence(const Options& options, Terminal& terminal);
int run_remove(const Options& options, Terminal& terminal);
int run_demote_cluster(const Options& options, Terminal& terminal);
int run_promote_cluster(const Options& options, Terminal& terminal);

}  // namespace patctl
