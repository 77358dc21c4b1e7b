#include "patctl/commands/background_command.hpp"

#include "base/start_thread.hpp"
#include "base/text.hpp"
#include "patctl/commands/commands.hpp"
#include "patctl/failure.hpp"
#include "patctl/terminal.hpp"

#include <algorithm>
#include <exception>
#include <optional>
#include <utility>

namespace patctl {
namespace {

CommandResult run_without_user(const std::function<int(Terminal&)>& run,
                               const patroni::client_config::Environment& environment,
                               const std::stop_token& stop,
                               std::function<void(std::string_view)> on_text) {
    CommandResult result;
    const Terminal unguarded{.out = [&result](std::string_view text) { result.output += text; },
                             .err = std::move(on_text),
                             .ask_secret = [](std::string_view) { return std::nullopt; },
                             .stop = stop,
                             .environment = environment};
    Terminal terminal = unguarded.guarded();
    try {
        result.exit_code = run(terminal);
    } catch (const patroni::Failure& failure) {
        result.exit_code = report_failure(failure.error(), terminal);
    } catch (const std::exception& failure) {
        result.exit_code = exit_unknown;
        terminal.last_message = std::string("internal: ") + failure.what() + ". Check the cluster";
    }
    result.steps = std::move(terminal.reports);
    result.call = std::move(terminal.call);
    result.error = std::move(terminal.last_error);
    for (const std::string& warning : terminal.warnings) {
        result.notices.push_back(patroni::without_userinfo(warning));
    }
    result.message = patroni::escape_lines(patroni::without_userinfo(terminal.last_message));
    return result;
}

int run_task(CommandTask task, Terminal& terminal) {
    if (is_change(task.command)) {
        task.options.format = Format::json;  // Then warnings and refusals are part of the reports.
    }
    const auto rows = command_rows();
    return std::ranges::find(rows, task.command, &CommandRow::name)->run(task.options, terminal);
}

}  // namespace

CommandTask::CommandTask(std::string_view command_name, const Options& program)
    : command(command_name) {
    static_cast<SourceOptions&>(options) = static_cast<const SourceOptions&>(program);
    static_cast<ConnectionOptions&>(options) = static_cast<const ConnectionOptions&>(program);
    options.scope.reset();
    options.timeout = ConnectionOptions().timeout;
    options.has_timeout = false;
    options.ssh = false;
    set_kubernetes_options(command, options);
}

CommandResult result_of(const patroni::Error& error) {
    const auto report = [&](Terminal& terminal) { return report_failure(error, terminal); };
    return run_without_user(report, patroni::client_config::Environment::of_process(), {},
                            [](std::string_view) {});
}

BackgroundCommand::BackgroundCommand(patroni::Runtime& runtime, CommandTask task,
                                     patroni::client_config::Environment environment,
                                     Callbacks callbacks)
    : callbacks_(std::make_shared<Callbacks>(std::move(callbacks))) {
    const std::weak_ptr<Callbacks> weak = callbacks_;
    const auto post_text = [&runtime, weak](std::string_view text) {
        runtime.post([weak, copy = std::string(text)] {
            if (const auto user = weak.lock(); user && user->on_text) {
                user->on_text(copy);
            }
        });
    };
    thread_ = patroni::start_thread(
        [&runtime, weak, post_text, run = std::bind_front(run_task, std::move(task)),
         environment = std::move(environment), stop = stop_.get_token()] {
            runtime.post([weak, result = run_without_user(run, environment, stop, post_text)] {
                if (const auto user = weak.lock()) {
                    user->on_end(result);
                }
            });
        });
}

BackgroundCommand::~BackgroundCommand() {
    stop();
    thread_.join();
}

}  // namespace patctl
