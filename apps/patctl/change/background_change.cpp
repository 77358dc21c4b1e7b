#include "patctl/change/background_change.hpp"

#include "base/start_thread.hpp"
#include "base/text.hpp"
#include "patctl/commands/commands.hpp"
#include "patctl/failure.hpp"
#include "patctl/options/options.hpp"
#include "patctl/terminal.hpp"

#include <algorithm>
#include <exception>
#include <optional>
#include <utility>

namespace patctl {
namespace {

int parse_and_run(const std::vector<std::string>& arguments,
                  const BackgroundChange::Context& context, Terminal& terminal) {
    const std::string& command = arguments.front();
    auto options = parse_options(command, {arguments.begin() + 1, arguments.end()});
    if (!options) {
        return report_failure(misuse(command + ": " + options.error().message), terminal);
    }
    if (options->help) {
        return report_failure(misuse("--help changes nothing: run patctl " + command + " -h"),
                              terminal);
    }
    options->format = Format::json;  // Then warnings and refusals are part of the reports.
    options->credentials = context.credentials;
    options->is_for_program = context.is_for_program;
    const auto rows = command_rows();
    return std::ranges::find(rows, command, &CommandRow::name)->run(*options, terminal);
}

CommandResult run_without_user(const std::vector<std::string>& arguments,
                               const BackgroundChange::Context& context,
                               const std::stop_token& stop,
                               std::function<void(std::string_view)> on_text) {
    const Terminal unguarded{.out = [](std::string_view) {},
                             .err = std::move(on_text),
                             .ask_secret = [](std::string_view) { return std::nullopt; },
                             .stop = stop,
                             .environment = context.environment};
    Terminal terminal = unguarded.guarded();
    CommandResult result;
    try {
        result.exit_code = parse_and_run(arguments, context, terminal);
    } catch (const patroni::Failure& failure) {
        result.exit_code = report_failure(failure.error(), terminal);
    } catch (const std::exception& failure) {
        result.exit_code = exit_unknown;
        terminal.last_message = std::string("internal: ") + failure.what() + ". Check the cluster";
    }
    result.steps = std::move(terminal.reports);
    result.error = std::move(terminal.last_error);
    for (const std::string& warning : terminal.warnings) {
        result.notices.push_back(patroni::without_userinfo(warning));
    }
    result.message = patroni::escape_lines(patroni::without_userinfo(terminal.last_message));
    return result;
}

}  // namespace

bool is_change(std::string_view command) {
    const auto options = option_rows();
    const auto dry_run = std::ranges::find(options, "dry-run", &OptionSpec::key);
    return std::ranges::count(command_rows(), command, &CommandRow::name) > 0 &&
           has_option(command, *dry_run);
}

BackgroundChange::BackgroundChange(patroni::Runtime& runtime, std::vector<std::string> arguments,
                                   Context context, Callbacks callbacks)
    : callbacks_(std::make_shared<Callbacks>(std::move(callbacks))) {
    const std::weak_ptr<Callbacks> weak = callbacks_;
    const auto post_text = [&runtime, weak](std::string_view text) {
        runtime.post([weak, copy = std::string(text)] {
            if (const auto user = weak.lock(); user && user->on_text) {
                user->on_text(copy);
            }
        });
    };
    thread_ = patroni::start_thread([&runtime, weak, post_text, arguments = std::move(arguments),
                                     context = std::move(context), stop = stop_.get_token()] {
        runtime.post([weak, result = run_without_user(arguments, context, stop, post_text)] {
            if (const auto user = weak.lock()) {
                user->on_end(result);
            }
        });
    });
}

BackgroundChange::~BackgroundChange() {
    stop();
    thread_.join();
}

}  // namespace patctl
