#include "base/text.hpp"
#include "patctl/commands/commands.hpp"
#include "patctl/exit_code.hpp"
#include "patctl/failure.hpp"
#include "patctl/render/command_output.hpp"
#include "patctl/source/host_access.hpp"
#include "patctl/source/source.hpp"
#include "postmortem/postmortem.hpp"

namespace patctl {

int run_postmortem(const Options& options, Terminal& terminal) {
    std::optional<patroni::doctor::Request> cluster;
    // Files can be from another cluster than the one that this host has configured.
    if (options.logs.empty() || names_source(options) || options.scope) {
        const auto source = resolve_source(options, terminal);
        if (!source) {
            return report_failure(source.error(), terminal);
        }
        cluster = host_access(*source, options, terminal);
    }
    const auto report =
        patroni::postmortem::run(options.logs, cluster,
                                 {options.since.value_or(patroni::WallTime::min()),
                                  options.until.value_or(patroni::WallTime::max())});
    if (!report) {
        return report_failure(report.error(), terminal);
    }
    const Format format =
        options.markdown ? Format::pretty : options.format_for(terminal.out_is_terminal);
    terminal.out(options.markdown ? render::postmortem_markdown(*report)
                                  : render::postmortem_text(*report, format));
    if (format == Format::tsv) {
        for (const patroni::Incident& incident : report->incidents) {
            if (!incident.missing.empty()) {
                terminal.err("patctl: the cause at " + patroni::to_iso(incident.began) +
                             " is not certain. " + patroni::joined(incident.missing, " ") + "\n");
            }
        }
        for (const std::string& reason : report->unread) {
            terminal.err("patctl: not read: " + reason + "\n");
        }
    }
    if (report->members.empty() && report->incidents.empty()) {
        return exit_nothing;
    }
    return report->unread.empty() ? exit_done : exit_partly;
}

}  // namespace patctl
