#include "patctl/commands/commands.hpp"
#include "patctl/exit_code.hpp"
#include "patctl/failure.hpp"
#include "patctl/options/option_values.hpp"
#include "patctl/render/words.hpp"
#include "patctl/source/console_client.hpp"

namespace patctl {

int run_silence(const Options& options, Terminal& terminal) {
    const auto length = parse_timeout(options.words.at(0)).value();
    auto members = options.members_named;
    if (members.empty()) {
        members.emplace_back();
    }
    for (const std::string& member : members) {
        const auto until = silence(options, terminal, options.token_file.value_or(""),
                                   *options.scope, member, length);
        if (!until) {
            return report_failure(until.error(), terminal);
        }
        terminal.out(render::safe(*options.scope) + (member.empty() ? "" : " ") +
                     render::safe(member));
        if (length <= std::chrono::seconds(1)) {
            terminal.out(": any silence has ended\n");
            continue;
        }
        terminal.out(
            ": alerts are suppressed until " + render::safe(*until) +
            (member.empty() ? ", except for split brain\n" : ", except for critical ones\n"));
    }
    return exit_done;
}

}  // namespace patctl
