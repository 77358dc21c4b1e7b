#include "follow/read_commands.hpp"

#include "base/cluster_name.hpp"
#include "codec/json.hpp"

#include <utility>

namespace follow {
namespace {

using patctl::CommandResult;
using patroni::Error;
using patroni::ErrorKind;
using patroni::Operation;
using patroni::Result;
using patroni::Value;

constexpr std::size_t k_max_commands = 100;

Error error_of(const CommandResult& command) {
    return command.error.value_or(Error{.kind = ErrorKind::internal, .message = command.message});
}

Result<Value> discover_answer(const CommandResult& command) {
    if (command.error || command.output.empty()) {
        return error_of(command);
    }
    return patroni::codec::parse_json(command.output);
}

/// The document of `patctl api` would have the line ends of the body escaped.
Result<Value> get_answer(const CommandResult& command) {
    if (!command.call) {
        return error_of(command);
    }
    const auto& reply = command.call->reply;
    return Value::object({{"status", reply.status}, {"text", reply.body}});
}

Result<Value> wait_answer(const CommandResult& command) {
    if (command.exit_code == patctl::exit_done) {
        return Value::object();
    }
    Error error = error_of(command);
    if (error.kind == ErrorKind::conflict) {
        error.kind = ErrorKind::timeout;  // As for a "select" whose time has passed.
    }
    return error;
}

}  // namespace

ReadCommands::ReadCommands(patroni::Runtime& runtime, patctl::Options program,
                           patroni::client_config::Environment environment)
    : runtime_(runtime), program_(std::move(program)), environment_(std::move(environment)) {}

ReadCommands::~ReadCommands() {
    for (auto& [number, command] : running_) {
        command.stop();  // All of them, before the first one is awaited.
    }
}

Operation ReadCommands::start(const Discover& discover, Done done) {
    auto task = task_for("discover", discover.scope, std::nullopt);
    task.options.format = patctl::Format::json;
    return run(task, discover_answer, std::move(done));
}

Operation ReadCommands::start(const Get& get, Done done) {
    auto task = task_for("api", get.scope, get.group);
    task.options.words = {"GET", get.path};
    task.options.members_named = {get.member};
    return run(task, get_answer, std::move(done));
}

Operation ReadCommands::start(const Wait& wait, Done done) {
    auto task = task_for("wait", wait.scope, wait.group);
    task.options.min_members = wait.min_members;
    task.options.timeout = wait.wait;
    task.options.has_timeout = true;
    return run(task, wait_answer, std::move(done));
}

patctl::CommandTask ReadCommands::task_for(std::string_view command, const std::string& scope,
                                           std::optional<int> group) const {
    patctl::CommandTask task(command, program_);
    if (!scope.empty()) {
        task.options.scope = patroni::ClusterName{scope, group}.text();
    }
    task.options.group = group;
    task.options.scope_may_be_pod = false;
    return task;
}

Operation ReadCommands::run(const patctl::CommandTask& task, ReadAnswer read_answer, Done done) {
    if (running_.size() >= k_max_commands) {
        throw patroni::Failure(
            Error{.kind = ErrorKind::limit,
                  .message = "too many discover, get and wait questions are open"});
    }
    const std::uint64_t number = ++last_number_;
    auto on_end = [this, number, read_answer, done = std::move(done)](const CommandResult& result) {
        running_.erase(number);
        done(read_answer(result));
    };
    running_.try_emplace(number, runtime_, task, environment_,
                         patctl::BackgroundCommand::Callbacks{nullptr, std::move(on_end)});
    return Operation([this, number] {
        if (const auto found = running_.find(number); found != running_.end()) {
            found->second.stop();
        }
    });
}

}  // namespace follow
